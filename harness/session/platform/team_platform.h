// A team's own platform in a cell's cluster: what is put there, and what was found.
#pragma once

#include <filesystem>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "fixtures/kubernetes/platform_file.h"
#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/cell/found.h"

namespace chamber {

struct TeamPlatform {
  std::string file;
  std::vector<FoundComponent> components;
  std::vector<Clue> remarks;
  std::int64_t kubernetes_nodes = kubernetes::PlatformFile().kubernetes_nodes;
  std::vector<std::string> built_in = {};  // `test_built_in` of the platform file
  bool whole = true;                       // false: only foreseen, and more components or nodes may come
};

// In the folder of a cell with one, for who runs something in it later.
inline constexpr const char* kPlatformFile = "platform.json";
[[nodiscard]] Result<void> remember(const TeamPlatform& platform, const std::filesystem::path& cell);
// Nothing when every component of the cell is ours.
[[nodiscard]] Result<std::optional<TeamPlatform>> platform_in(const std::filesystem::path& cell);

// The message that has the cluster's keeper install it (fixtures/kind/cluster/cluster_keeper.h). kInput when a tool is
// missing. The user's `kubectl` counts; ours, in the folder `tools`, where he has none.
[[nodiscard]] Result<nlohmann::json> install_message(const kubernetes::PlatformFile& platform,
                                                     const std::filesystem::path& kubeconfig,
                                                     const std::filesystem::path& tools);

// Waits until all that is recognised runs. kSystem with what is lacking, and why, when it doesn't by the deadline.
// `meanwhile` is done between two looks.
[[nodiscard]] Result<TeamPlatform> find_platform(const kubernetes::PlatformFile& platform,
                                                 const std::filesystem::path& kubeconfig, Deadline deadline,
                                                 const std::function<Result<void>()>& meanwhile);

}  // namespace chamber
