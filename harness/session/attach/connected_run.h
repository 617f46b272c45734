// A run and a clean-up as the harness pod does them. Each holds the Lease, and trusts no check that was made outside.
#pragma once

#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/session/attach/attached_platform.h"
#include "scenarios/language/plan.h"

namespace chamber {

// Every name of a run's test data starts with it: "r1f2e3d4c".
[[nodiscard]] std::string new_attached_run_id();

struct ConnectedWork {
  const AttachedCluster& cluster;
  std::string run_id;
  std::function<void(const nlohmann::json& event)> tell;  // as in cell_host.h; any thread
  std::function<bool()> is_cancelled;
};

struct ConnectedRun {
  const language::Plan& plan;    // adapted to the platform
  std::filesystem::path folder;  // exists
  std::string name;
  std::string started;
  std::string command;
};

struct ConnectedEnd {
  Result<void> ran;
  Result<void> cleaned = {};
  std::vector<Clue> notes = {};  // for the report
  bool was_stopped = false;      // by a stop condition, or it injected none of its faults
};

[[nodiscard]] ConnectedEnd run_connected(const ConnectedWork& work, const ConnectedRun& run);

// Removes all test data that is recorded. It waits for a run that is ending.
Result<void> reap_connected(const ConnectedWork& work);

}  // namespace chamber
