// The kinds of events. A new one needs its struct and its place in EventData, and a line in event_text.cc if the
// timeline shall show it. Programs decide by fields; they only quote the sentences among them.
//
// The names of kinds, fields and enumerators are stored in histories, so they never change. A field may be added: in
// an earlier history it has its default.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "harness/base/clock.h"
#include "harness/history/event.h"
#include "harness/history/fault_events.h"
#include "harness/history/step_events.h"

namespace chamber {

// Loads

struct LoadStart {
  std::string workload = {};
  std::string schedule = {};
  CHAMBER_EVENT("load_start", workload, schedule)
};

struct LoadEnd {
  std::string workload = {};
  std::uint64_t dropped = 0;  // operations that could not be started in time
  CHAMBER_EVENT("load_end", workload, dropped)
};

// A component that a load needs, although the load is not named after it.
struct LoadComponent {
  std::string workload = {};
  std::string component = {};
  CHAMBER_EVENT("load_component", workload, component)
};

// Of each class of errors. It has the time of the operation's start.
struct FirstFailure {
  std::string workload = {};
  std::string error = {};
  std::vector<std::string> exchange = {};  // a request and its answer in turn, redacted
  CHAMBER_EVENT("first_failure", workload, error, exchange)
};

// A team's driver did not keep to the protocol.
struct DriverOffence {
  std::string workload = {};
  // It died or printed something wrong, so the operations may not be what the system did. Otherwise it only hung: the
  // history is true, and a stuck pool may well be the defect that a check finds.
  bool is_broken = false;
  std::string what = {};
  CHAMBER_EVENT("driver_offence", workload, is_broken, what)
};

// The final reads came from the driver process that ran the load.
struct OwnFinalReads {
  std::string workload = {};
  CHAMBER_EVENT("own_final_reads", workload)
};

// None of the workload's servers ran at the end.
struct ServersGone {
  std::string workload = {};
  CHAMBER_EVENT("servers_gone", workload)
};

// More and more clients connected on the load's path, until one was not served.
struct ClientLimit {
  enum class Next : std::uint8_t { kRefused, kWaited, kNotTried };
  std::uint64_t clients = 0;  // served at the same time, beside the load's
  Next next = Next::kNotTried;
  bool in_transaction = false;  // each had one open; otherwise they were idle
  // The limit that fits the number, if one does: "PgBouncer", "default_pool_size", 20.
  std::string server = {};
  std::string key = {};
  std::uint64_t value = 0;
  std::string file = {};   // the team's for that server, if it has one
  std::uint64_t line = 0;  // 0: the file lacks the key
  CHAMBER_EVENT("client_limit", clients, next, in_transaction, server, key, value, file, line)
};
constexpr auto stored_names(ClientLimit::Next /*any*/) {
  return std::array{"refused", "waited", "not_tried"};
}

// Nodes

struct RoleChange {
  std::string role = {};                  // "vault.leader"
  std::vector<std::string> holders = {};  // from now on
  CHAMBER_EVENT("role_change", role, holders)

  [[nodiscard]] bool is_of_leader() const { return role.ends_with(".leader") || role.ends_with(".primary"); }
};

// No node claims the role, but these did not answer. Without any, that is over.
struct UnansweredPoll {
  std::string role = {};
  std::vector<std::string> silent = {};
  CHAMBER_EVENT("unanswered_poll", role, silent)
};

// One of the vocabulary's events, such as vault.elected.
struct LoggedEvent {
  std::string name = {};
  std::string node = {};
  CHAMBER_EVENT("logged_event", name, node)
};

// During an outage.
struct NodeStateSeen {
  std::string node = {};
  std::string state = {};  // Component::state_of()
  bool is_sealed = false;
  CHAMBER_EVENT("node_state", node, state, is_sealed)
};

// After the load.
struct NodeExamined {
  enum class Health : std::uint8_t { kHealthy, kUnhealthy, kUnknown, kRemoved };
  std::string node = {};
  Health health = Health::kUnknown;
  std::string seen = {};
  CHAMBER_EVENT("node_examined", node, health, seen)
};
constexpr auto stored_names(NodeExamined::Health /*any*/) {
  return std::array{"healthy", "unhealthy", "unknown", "removed"};
}

// Its server exited by itself and was restarted.
struct NodeRestarted {
  std::string node = {};
  std::string what = {};
  CHAMBER_EVENT("node_restarted", node, what)
};

// From here on each crash is recorded.
struct CrashesWatched {
  std::size_t nodes = 0;
  CHAMBER_EVENT("crashes_watched", nodes)
};

// The kubelet's times are in whole seconds.
inline constexpr Duration kRestartUncertainty = std::chrono::seconds(2);

struct ServerCrash {
  std::string node = {};
  std::string what = {};      // "vault ended with exit code 1"
  bool is_exit = false;       // nothing shows a defect, and a server may exit by design when it loses a dependency
  Duration uncertainty = {};  // it happened up to this long before the time of its event
  CHAMBER_EVENT("server_crash", node, what, is_exit, uncertainty)

  // Kubernetes reported it. Then the exit may be a fault's own kill, or the kubelet's after a failed probe.
  [[nodiscard]] bool is_restart() const { return is_exit && uncertainty >= kRestartUncertainty; }
};

struct DiskReading {
  std::uint64_t bytes = 0;
  std::string most_in = {};      // the folder that takes the most of it, and …
  std::uint64_t most_bytes = 0;  // … how much
  std::string node = {};
  CHAMBER_EVENT("disk_reading", bytes, most_in, most_bytes, node)
};

struct LogPosition {
  bool leads = false;
  std::uint64_t applied = 0;  // a Raft index, or a position in the WAL
  CHAMBER_FIELDS(leads, applied)
};

struct ReplicaPosition {
  std::string component = {};
  std::string node = {};
  std::optional<LogPosition> position = {};
  std::string error = {};  // without a position: why the node has stopped answering
  CHAMBER_EVENT("replica_position", component, node, position, error)
};

using ReplicaValue = std::optional<std::int64_t>;  // none: the key does not exist

struct ComparedKey {
  std::string name = {};
  ReplicaValue before = {};
  ReplicaValue after = {};                          // the same as `before` if it was not changed
  std::optional<Duration> changed_at = {};          // since the run's origin
  std::map<std::string, ReplicaValue> values = {};  // by node
  std::map<std::string, std::string> errors = {};   // of the other nodes
  CHAMBER_FIELDS(name, before, after, changed_at, values, errors)
};

// The last reads of the same keys on each node.
struct ReplicaComparison {
  std::string subject = {};  // a component or a workload
  std::vector<ComparedKey> keys = {};
  Duration waited = {};                    // since the nodes were found healthy
  std::vector<std::string> left_out = {};  // each skipped comparison, with its reason
  CHAMBER_EVENT("replica_comparison", subject, keys, waited, left_out)
};

// In the units of kResourceKinds. None: it was not measured.
struct ResourceAmounts {
  std::optional<double> cpu = {};
  std::optional<double> memory = {};
  std::optional<double> open_files = {};
  std::optional<double> log_lines = {};
  CHAMBER_FIELDS(cpu, memory, open_files, log_lines)
};

// It has the time of the sample's end.
struct ResourceReading {
  Duration length = {};
  double cpus = 1;                                    // of the machine
  std::map<std::string, ResourceAmounts> users = {};  // by name
  CHAMBER_EVENT("resource_reading", length, cpus, users)
};

struct LogsGrew {
  std::map<std::string, std::uint64_t> sizes = {};  // by file name, of the logs whose size has changed
  CHAMBER_EVENT("log_sizes", sizes)
};

// Alerts

struct AlertChange {
  std::string name = {};
  std::vector<std::string> about = {};  // the nodes for which it fires now; "" stands for the whole platform
  CHAMBER_EVENT("alert_change", name, about)
};

// The first poll of the alerts that failed, or the next one that succeeded.
struct AlertsReadable {
  bool is_readable = false;
  CHAMBER_EVENT("alerts_readable", is_readable)
};

// After the last poll.
struct AlertsWatched {
  CHAMBER_EVENT("alerts_watched")
};

// One of a team's own alert rules, whenever its state changes and at the end of the run.
struct AlertRuleNote {
  std::size_t number = 0;  // among the rules, whose names need not differ
  std::string name = {};
  std::string expression = {};
  std::string state = {};  // "inactive", "pending" or "firing"; "unknown" while Prometheus does not answer
  std::vector<std::string> missing = {};  // at the end: the series in it that never existed
  CHAMBER_EVENT("alert_rule", number, name, expression, state, missing)
};

// Prometheus has no metrics of a team's component before the first fault.
struct Unscraped {
  std::string component = {};
  std::string why = {};
  bool is_test_limit = false;  // the team's own Prometheus may have them
  CHAMBER_EVENT("unscraped", component, why, is_test_limit)
};

// The machine

// A stretch in which "harness", "cell" or "machine" got too little CPU time begins or ends.
struct Starvation {
  std::string who = {};
  std::optional<std::string> measured = {};  // at its end
  CHAMBER_EVENT("starvation", who, measured)
};

// From its time on, servers under test used up the CPUs themselves.
struct ServersBusy {
  double threads_per_cpu = 0;  // of these servers, running or ready to run, on average
  Duration length = {};
  CHAMBER_EVENT("servers_busy", threads_per_cpu, length)
};

struct ProcessorShares {
  std::vector<double> threads = {};  // ready for each processor, at least 1, in each kShareSlice from its time on
  CHAMBER_EVENT("processor_shares", threads)
};

struct CpuSteal {
  double share = 0;  // what a hypervisor took of the whole run's CPU time
  CHAMBER_EVENT("cpu_steal", share)
};

struct ClockJump {
  Duration moved = {};  // the run's clock against the machine's
  CHAMBER_EVENT("clock_jump", moved)
};

// The run

struct PhaseReached {
  std::string phase = {};
  CHAMBER_EVENT("phase", phase)
};

struct StoppedEarly {
  std::string why = {};
  CHAMBER_EVENT("stopped_early", why)
};

// A sentence that the answer repeats.
struct RunRemark {
  std::string text = {};
  CHAMBER_EVENT("remark", text)
};

// For the timeline only. No program reads it.
struct FreeNote {
  std::string subject = {};
  std::string detail = {};
  CHAMBER_EVENT("note", subject, detail)
};

struct EventData {
  template <typename Kind>
  explicit EventData(Kind what) : value(std::in_place_type<Kind>, std::move(what)) {}
  ~EventData();  // compiled only once

  std::variant<FaultStart, FaultProved, FaultNotProved, FaultUndo, FaultEnd, ServersStopped, InjectedDelay,
               DroppedApiPackets, EventSeen, EventMissed, NotServed, Intervention, GuaranteeSeen, LoadStart, LoadEnd,
               LoadComponent, FirstFailure, DriverOffence, OwnFinalReads, ServersGone, RoleChange, UnansweredPoll,
               LoggedEvent, NodeStateSeen, NodeExamined, NodeRestarted, CrashesWatched, ServerCrash, DiskReading,
               ReplicaPosition, ReplicaComparison, ResourceReading, LogsGrew, AlertChange, AlertsReadable,
               AlertsWatched, AlertRuleNote, Unscraped, StepNote, StepOutput, StepClaim, UnitChange, SkippedSteps,
               EndedAtStep, LostLogin, CommandRefused, TestRound, Starvation, ServersBusy, ProcessorShares, CpuSteal,
               ClockJump, PhaseReached, StoppedEarly, RunRemark, KeySharesEntered, StartRetried, FreeNote, ClientLimit>
      value;
};

template <typename Kind>
Event::Event(Instant when, Kind what) : Event(when, new EventData(std::move(what))) {}

template <typename Kind>
const Kind* Event::as() const {
  return std::get_if<Kind>(&data->value);
}

// Null unless it is one of the five events of a fault.
[[nodiscard]] const FaultId* fault_of(const Event& event);

}  // namespace chamber
