// The faults that can be done to any node, by name. What only one component can do is an action of its own
// (harness/cell/action.h).
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/cell/fault.h"
#include "harness/cell/substrate.h"

namespace chamber {

// What `limit_memory` does.
struct MemoryLimit {
  std::uint64_t leaves = 0;  // bytes that can be taken yet
  std::string program = {};  // whom the kernel ends first; empty: whoever takes the most
};

// What `skew_clock` does, and who is asked for the time.
struct WrongTime {
  ClockSkew skew;
  // As the node's server says it, in seconds since 1970.
  std::function<Result<std::int64_t>(const std::string& node)> of = nullptr;
};

// What `upgrade` does, and who knows the server that it does it to.
struct Upgrade {
  std::string to;       // "1.21.1"
  std::string program;  // that has this version, as nodes see it
  bool all_at_once = false;
  bool graceful = true;                             // servers are asked to end, not killed
  bool goes_back = false;                           // at the fault's end
  std::function<Result<void>()> prepare = nullptr;  // before the first node is exchanged; null: nothing is needed
  std::function<Result<std::string>(const std::string& node)> version = nullptr;  // as the server says
  std::function<Result<void>(const std::string& node)> recover = nullptr;         // returns when it does its work again
};

struct FaultRequest {
  std::string kind;                            // a name of fault_kinds()
  std::vector<std::string> targets = {};       // nodes
  std::vector<std::string> others = {};        // link faults: the far ends; empty: every other node of the cell
  std::string direction = "both";              // link faults: both | in (to the targets) | out (from them)
  Duration time_to_live{};                     // the harm ends by itself after this, whatever becomes of us
  LinkRule link = {};                          // delay: what to add; loss: the share; thin: the rate
  Survival survival = {};                      // lose_power
  DiskTrouble disk = {};                       // fill_disk, stall_disk, fail_disk
  NameTrouble names = NameTrouble::kNotFound;  // break_names
  MemoryLimit memory = {};                     // limit_memory
  WrongTime time = {};                         // skew_clock
  Upgrade upgrade = {};                        // upgrade: the targets in this order
  std::string program = {};                    // crash, pause: whom it hurts; empty for pause: every process
  bool is_restarted = false;                   // crash: something outside the targets restarts their server
  std::stop_token stop = {};                   // the run's: it ends the wait for a pod's grace period
};

// A parameter that chaos draws: a whole number with its unit, or one of some words. Written as in a scenario.
struct DrawnParameter {
  std::string name;
  std::string unit = {};  // "ms", "%"
  std::uint64_t least = 0;
  std::uint64_t most = 0;
  std::vector<std::string> choices = {};  // these instead of a number
};

// How chaos draws a fault (draw.h). A kind that has none is never drawn: its promise is not "one node is hurt, and
// within its tolerance the system survives".
struct Drawing {
  Duration shortest{};  // of the fault; both zero: it is done in a moment
  Duration longest{};
  Duration aftermath{};     // after its end the node counts as hurt: until it does its work again, with a margin
  std::uint32_t calm = 0;   // how often it is drawn beside the others; 0: not in that profile
  std::uint32_t rough = 0;  //
  std::vector<std::string> components = {};  // only on nodes of these; empty: of any
  std::vector<DrawnParameter> parameters = {};
  bool takes_disk = false;    // only on nodes that have a disk of ours
  bool takes_memory = false;  // only on nodes whose memory can be limited
};

struct FaultKind {
  std::string name;
  std::string about;
  bool needs_links = false;
  std::optional<Drawing> drawing = {};
};

[[nodiscard]] const std::vector<FaultKind>& fault_kinds();

// kInput for an unknown kind or nonsense in the request; kHarness with the reason when the substrate can't do it.
Result<std::unique_ptr<Fault>> make_fault(const FaultRequest& request, Substrate& substrate);

}  // namespace chamber
