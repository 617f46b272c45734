// Whether a long run can reach its verdict: its logs and data must fit the machine, and nothing in it may expire.
// The figures for the servers are in fixtures/long_runs.yaml.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/language/plan.h"

namespace chamber {

class Target;

// In bytes.
struct Room {
  double disk = 0;
  double memory = 0;
};

struct RoomEstimate {
  Room needed;
  std::vector<std::string> not_included = {};  // the loads whose data has no figure
};

enum class ServerData : std::uint8_t {
  kInMemory,   // a local cell
  kOnDisk,     // pods, except for those with disks that can lose power
  kElsewhere,  // an attached platform
};

// kInput when the plan lasts longer than a credential or certificate of the cell.
[[nodiscard]] Result<RoomEstimate> estimate_room(const language::Plan& plan, ServerData data);

// On this machine, with the run in `folder`, which need not exist yet.
[[nodiscard]] Result<Room> available_room(const std::filesystem::path& folder);

// kHarness, "not run: …", when the estimate exceeds what is available.
Result<void> require_room(const language::Plan& plan, const Room& needed, const Room& available);

// Both for this machine, with the run in `folder`, which need not exist yet. Returns the estimate as a line for the
// user. It is empty for a run of less than ten minutes, which is always admitted.
[[nodiscard]] Result<std::string> admit_long_run(const language::Plan& plan, const Target& target,
                                                 const std::filesystem::path& folder);

}  // namespace chamber
