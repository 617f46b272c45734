// What happened over a run, small enough for a page: operations in time bins that lose no extreme, faults, roles,
// marks.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/shape.h"
#include "harness/history/operation.h"

namespace chamber {

enum class OutagePhase : std::uint8_t {
  kFault,
  kDetection,
  kRestart,
  kElection,
  kLease,
  kFailover,
  kRouting,
  kClient,
  kShutdown,
  kSetup,
  kDependency,
  kMaintenance,
  kSealed,
  kStep,
  kUnattributed
};
[[nodiscard]] std::string_view to_string(OutagePhase phase);
// In a sentence: "client recovery".
[[nodiscard]] std::string_view phase_label(OutagePhase phase);

struct OutagePart {
  OutagePhase phase = OutagePhase::kUnattributed;
  double start_s = 0;  // on the run's clock
  double end_s = 0;
  std::string evidence = {};
  std::string setting = {};                // that governs its length; may be empty
  std::string value = {};                  // of that setting; may be empty
  std::vector<std::string> warnings = {};  // 'vault-0 logged "…"', the most telling first; only without a setting
  std::string next = {};                   // see OutageAdvice
  std::vector<std::string> overrides = {};
  bool lacked_api = false;  // a known effect of a Kubernetes API outage: api_waits.h
  std::string step = {};    // the name of a kStep
  std::string cause = {};   // a sentence, where the servers were in a state that explains it

  [[nodiscard]] double length_s() const { return end_s - start_s; }
};

// All times are seconds on the run's clock, the one that evidence speaks in.
struct ErrorCount {
  std::string error;  // its class; "" when the client named none
  Outcome outcome = Outcome::kUnknown;
  std::uint64_t count = 0;
  double first_s = 0;  // by intended start
  double last_s = 0;
};

struct LatencySummary {  // milliseconds, from the intended start, of what was ok
  double least = 0;
  double p50 = 0;
  double p99 = 0;
  double p999 = 0;
  double greatest = 0;
};

// One bin: what was intended to start in it.
struct TimelineBin {
  std::uint64_t ok = 0;
  std::uint64_t fail = 0;
  std::uint64_t unknown = 0;
  std::optional<double> greatest_ms;     // latency of what was ok; none: nothing was
  std::optional<double> wait_ms;         // the longest that an operation which was not ok took to end
  std::optional<double> failing_from_s;  // the first intended start of such an operation
};

struct OutageSpan {
  double start_s = 0;
  double end_s = 0;
  bool recovered = true;  // false: the load ended first
  std::string only;       // the one kind of operation that was down for the whole time; often empty
  std::vector<OutagePart> parts;
  std::uint64_t requests = 0;         // of the load, that were due during it
  std::uint64_t succeeded = 0;        // of those, late or in time
  bool only_slow = false;             // every request and probe was served
  std::string at_least_because = {};  // why it would last longer on the user's platform; usually empty
  // Both only if some new connections were served in it: the longest time without any, and how much of the rest failed.
  std::optional<double> complete_s = {};
  std::optional<double> partial_share = {};

  [[nodiscard]] double length_s() const { return end_s - start_s; }
};

struct WorkloadTimeline {
  std::string name;
  double first_s = 0;  // start of bins[0]
  double bin_s = 0;    // width of each but the last …
  double until_s = 0;  // … which ends here
  std::vector<TimelineBin> bins;
  // The same time in bins wide enough for quantiles to mean something: as many bins each; none: nothing was ok.
  std::size_t bins_per_quantile = 1;
  std::vector<std::optional<LatencySummary>> quantiles;

  std::uint64_t ok = 0;
  std::uint64_t fail = 0;
  std::uint64_t unknown = 0;
  std::uint64_t final_operations = 0;     // made after the load, to see what was left; in no bin and in no total
  std::uint64_t probes = 0;               // likewise
  std::optional<LatencySummary> latency;  // over the whole load
  std::vector<ErrorCount> errors;         // most frequent first
  std::vector<OutageSpan> outages;        // by start; see add_outage_spans()
  std::string not_started;                // what the load could not start in time, in its own words; often empty
  bool has_outages = true;                // false: the result is from before they were recorded

  [[nodiscard]] std::uint64_t operations() const { return ok + fail + unknown; }
  // Of any outage, because that one might have been the longest.
  [[nodiscard]] std::string at_least_because() const {
    for (const OutageSpan& outage : outages) {
      if (!outage.at_least_because.empty()) return outage.at_least_because;
    }
    return "";
  }
  [[nodiscard]] bool was_only_slow() const {
    return !outages.empty() && std::ranges::all_of(outages, &OutageSpan::only_slow);
  }
};

struct FaultSpan {
  std::string name;  // "kill vault-0"
  double start_s = 0;
  std::optional<double> end_s;  // none: never undone in this history
  std::optional<bool> proved;   // none: nothing was said
  std::string proof;
  std::string kind = {};  // "kill"
  std::vector<std::string> nodes = {};

  // The name without the kind: " vault-0 (zone)".
  [[nodiscard]] std::string rest_of_name() const { return name.starts_with(kind) ? name.substr(kind.size()) : ""; }
};

struct RoleSpan {
  std::string role;    // "vault.leader"
  std::string holder;  // "vault-0"; "" for nobody
  double start_s = 0;
  double end_s = 0;
};

struct Mark {
  double at_s = 0;
  std::string text;
};

// The replication lag of one component's nodes.
struct LagTimeline {
  struct Point {
    double at_s = 0;
    std::optional<double> lag_s;  // none: the node leads, or its lag is unknown
  };
  std::string component;
  std::optional<double> limit_s = {};
  std::map<std::string, std::vector<Point>> nodes = {};
};

struct Timeline {
  std::string origin_wall;  // zero of the run's clock, RFC 3339
  double from_s = 0;        // what charts show
  double until_s = 0;
  std::vector<WorkloadTimeline> workloads;  // as their loads started, then by name
  std::vector<FaultSpan> faults;            // by start
  std::vector<RoleSpan> roles;              // by role, then start
  std::vector<Mark> marks;                  // by time: phases and notes
  bool complete = true;
  std::string incomplete_reason;
  std::vector<LagTimeline> lags = {};
};

// The part that result.json has: no bins, marks or lags.
[[nodiscard]] document::Shape<Timeline> observed_shape();

}  // namespace chamber
