// A team's own platform in a cell's cluster: what was found, and its record in the cell's folder.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "fixtures/kubernetes/platform_file.h"
#include "harness/base/result.h"
#include "harness/cell/found.h"

namespace chamber {

struct TeamPlatform {
  std::string file;
  std::vector<FoundComponent> components;
  std::vector<Clue> remarks;
  std::int64_t kubernetes_nodes = kubernetes::PlatformFile().kubernetes_nodes;
  int kubernetes_zones = 0;
  std::vector<std::string> built_in = {};      // `test_built_in` of the platform file
  bool whole = true;                           // false: only foreseen, and more components or nodes may come
  std::vector<Clue> changes = {};              // how the test cluster differs from what the team deploys
  bool is_attached = false;                    // it already runs in a cluster of the team, where nothing is built in
  bool is_built_in = false;                    // chamber installed it from its own manifests (built_in_operator.h)
  std::vector<Clue> errors = {};               // of a foreseen one: why it cannot start
  std::string path = {};                       // of the file, absolute
  std::string monitoring = {};                 // see Preparation::monitoring
  std::vector<std::string> chart_values = {};  // see Plan
  // Of a foreseen one: its warnings with the team's values and files in them. See reword().
  std::map<std::string, Clue> advice = {};
};

// Only the rendering shows which value and file are behind a warning, so the cluster's warnings take them from the
// foreseen ones. `plain` is the foreseen warning before it was reworded.
void add_advice(const Clue& plain, const Clue& reworded, std::map<std::string, Clue>& advice);
void reword(std::vector<Clue>& warnings, const std::map<std::string, Clue>& advice);

// In the folder of a cell with one, for who runs something in it later.
inline constexpr const char* kPlatformRecord = "platform.json";
[[nodiscard]] Result<void> remember(const TeamPlatform& platform, const std::filesystem::path& cell);
// Nothing when every component of the cell is ours.
[[nodiscard]] Result<std::optional<TeamPlatform>> platform_in(const std::filesystem::path& cell);

}  // namespace chamber
