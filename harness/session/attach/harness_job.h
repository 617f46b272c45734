// The harness pod from outside: its Job, the conversation of attach_host.h, and removing what a run has left.
#pragma once

#include <filesystem>
#include <string>

#include "harness/session/attach/attached_platform.h"
#include "harness/session/client/cell_client.h"

namespace chamber {

// Creates the Job, sends the request and waits for the answer. Files go to `folder`. The Job stays.
[[nodiscard]] Result<nlohmann::json> ask_harness_job(const AttachedCluster& cluster, const std::string& id,
                                                     nlohmann::json request, const std::filesystem::path& folder,
                                                     const CellEvent& on_event);

// Ends the run's pod. If test data of the run is still recorded, another pod removes all that is recorded.
Result<void> remove_attached_run(const AttachedCluster& cluster, const std::string& id, const CellEvent& on_event);

// For the data of any run, such as a scheduled one. Returns what was recorded.
Result<std::vector<attach::TestData>> reap_attached(const AttachedCluster& cluster, const CellEvent& on_event);

// The entry in a run's ledger. `file` is the run's copy of the attach file.
inline constexpr const char* kAttachedRun = "attached run";
[[nodiscard]] OutsideThing attached_run_entry(const std::string& id, const std::filesystem::path& file);
Result<void> remove_attached_entry(const OutsideThing& entry);

}  // namespace chamber
