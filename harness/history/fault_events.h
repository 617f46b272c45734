// The events of faults and actions. See events.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/clock.h"
#include "harness/history/event.h"
#include "harness/history/judgement.h"

namespace chamber {

// Each event of a fault has this. fault_records() pairs them by name and index.
struct FaultId {
  std::string name = {};  // "kill vault-0"
  std::string kind = {};
  std::vector<std::string> nodes = {};
  std::optional<std::size_t> index = {};  // in the plan; unknown up to version 0.6.0
  std::string step = {};                  // of a step: its `as`, or the start of its command
  CHAMBER_FIELDS(name, kind, nodes, index, step)
};
inline constexpr std::string_view kStepKind = "run";

struct FaultStart {
  FaultId fault = {};
  bool only_observes = false;  // an action that disturbs nothing, such as vault.watch-certificates
  bool was_prevented = false;  // it could not be injected because of the servers
  CHAMBER_EVENT("fault_start", fault, only_observes, was_prevented)
};

struct FaultProved {
  FaultId fault = {};
  std::string measured = {};
  CHAMBER_EVENT("fault_proved", fault, measured)
};

struct FaultNotProved {
  FaultId fault = {};
  std::string why = {};
  bool may_be_done = false;  // the request got no usable answer
  bool has_failed = false;   // of those, a command that has run and may have done a part of its work
  CHAMBER_EVENT("fault_not_proved", fault, why, may_be_done, has_failed)
};

// Its undoing begins: from here on the harm may be gone.
struct FaultUndo {
  FaultId fault = {};
  CHAMBER_EVENT("fault_undo", fault)
};

// It is undone, and its nodes have had their time to recover.
struct FaultEnd {
  FaultId fault = {};
  std::optional<std::string> not_recovered = {};  // why
  std::vector<std::string> down = {};             // the nodes that did not recover
  std::optional<std::string> not_undone = {};     // why chamber could not remove the fault
  std::string remark = {};
  CHAMBER_EVENT("fault_end", fault, not_recovered, down, not_undone, remark)
};

// A fault has stopped all servers of a workload, until its undoing begins.
struct ServersStopped {
  std::string workload = {};
  std::string fault = {};  // its name
  CHAMBER_EVENT("servers_stopped", workload, fault)
};

// What a `delay` added between a load and all of its servers. It has the time of the fault's proof.
struct InjectedDelay {
  std::string workload = {};
  Duration round_trip = {};
  Duration length = {};
  CHAMBER_EVENT("injected_delay", workload, round_trip, length)
};

// At a partition's undo: what the filter dropped between a node and Kubernetes' API, without the packets of the proof.
struct DroppedApiPackets {
  std::string node = {};
  std::uint64_t count = 0;
  CHAMBER_EVENT("dropped_api_packets", node, count)
};

// What a fault's `when` or `until` waited for has come.
struct EventSeen {
  Duration delay = {};      // until the effect
  std::string event = {};   // "vault.elected on vault-1"
  std::string effect = {};  // "kill vault-1 was applied"
  CHAMBER_EVENT("event_seen", delay, event, effect)
};

struct EventMissed {
  std::string trigger = {};  // as the scenario has it
  std::string name = {};     // of the event in it
  std::string rest = {};     // "within 1s to start kill vault-0"
  bool has_come = false;     // but the fault could not follow it in time
  CHAMBER_EVENT("event_missed", trigger, name, rest, has_come)
};

// A fault with `until: {served}` had to be ended without that.
struct NotServed {
  std::string why = {};
  CHAMBER_EVENT("not_served", why)
};

// chamber did at once what takes the user's platform longer, such as entering Vault's key shares.
struct Intervention {
  std::string component = {};
  std::string why = {};  // completes "The downtime is a lower bound, because …"
  CHAMBER_EVENT("intervention", component, why)
};

// chamber gave a sealed node its key shares, as people would.
struct KeySharesEntered {
  std::string node = {};
  bool is_planned = false;    // in an operation that people attend, such as a rolling restart
  bool was_needed = false;    // chamber had held them back, and clients were not served without them
  std::string unsealer = {};  // the part of the platform that should have done it, if there is one
  CHAMBER_EVENT("key_shares_entered", node, is_planned, was_needed, unsealer)
};

// A server exited while it started, as Vault does without its key service, and chamber started it again.
struct StartRetried {
  std::string node = {};
  CHAMBER_EVENT("start_retried", node)
};

// What an action or an observer verified itself.
struct GuaranteeSeen {
  std::string by = {};  // the kind of action, or the name of the observer's check
  Judgement result = Judgement::kInconclusive;
  std::string seen = {};
  std::string guarantee = {};  // empty if `by` has only one
  CHAMBER_EVENT("guarantee", by, result, seen, guarantee)
};

}  // namespace chamber
