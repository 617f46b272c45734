#include <algorithm>
#include <optional>

#include "harness/cell/target_list.h"
#include "harness/check/service/errors.h"
#include "harness/history/events.h"
#include "scenarios/language/load_steps.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/mutants/mutator.h"
#include "scenarios/words/words.h"

namespace chamber::mutants {
namespace {

using language::CheckEntry;
using language::FaultEntry;
using language::LoadEntry;
using language::Plan;

constexpr Duration kSecond = std::chrono::seconds(1);
constexpr Duration kOutageWithoutLimit = 10 * kSecond;

// Operations of one load that are intended in a stretch of time.
struct Selection {
  std::string load;
  Instant from = Instant::min();
  Instant to = kNever;
  std::optional<Function> kind = {};
  bool with_final_reads = false;
};

bool for_each_selected(History& history, const Selection& selection, const std::function<void(Operation&)>& edit) {
  const auto workload = history.find_name(selection.load);
  bool any = false;
  for (Operation& operation : history.operations) {
    if (operation.workload != workload || (operation.final && !selection.with_final_reads)) continue;
    if (operation.intended < selection.from || operation.intended > selection.to) continue;
    if (selection.kind.value_or(operation.function) != operation.function) continue;
    edit(operation);
    any = true;
  }
  return any;
}

// A write keeps its effect and gets an unknown outcome, so that the data stays correct and only the service is wrong.
void leave_unanswered(Operation& operation, std::uint16_t error) {
  if (operation.outcome == Outcome::kOk) {
    operation.outcome = is(operation, Which::kReads) ? Outcome::kFail : Outcome::kUnknown;
  }
  if (operation.function == Function::kRead) {
    operation.value.reset();
    operation.payload_size = 0;
  }
  operation.error = error;
}

bool refuse(History& history, const Selection& selection) {
  const std::uint16_t error = history.intern("unavailable");
  return for_each_selected(history, selection, [&](Operation& operation) { leave_unanswered(operation, error); });
}

// Operations are answered at the end of the stretch, unless their clients have given up by then.
bool stall(History& history, const Selection& selection, Duration timeout) {
  const std::uint16_t error = history.intern(kTimedOut);
  return for_each_selected(history, selection, [&](Operation& operation) {
    operation.end = std::clamp(selection.to, operation.end, operation.start + timeout);
    if (operation.end < selection.to) leave_unanswered(operation, error);
  });
}

Duration beyond(Duration limit) {
  return limit + limit / 4 + kSecond;
}

// The downtime that each check of a load allows.
struct Allowance {
  std::vector<Duration> at_once;
  std::vector<Duration> in_total;
  std::optional<Duration> outage;  // the tightest limit of an `outage` check
};

// Faults that start within 2 s of each other cause one outage.
std::int64_t count_incidents(const Plan& plan) {
  std::vector<Duration> starts;
  for (const FaultEntry& fault : plan.faults) starts.push_back(*fault.at);
  std::ranges::sort(starts);
  std::int64_t incidents = 1;
  for (std::size_t i = 1; i < starts.size(); ++i) incidents += starts[i] - starts[i - 1] > 2 * kSecond ? 1 : 0;
  return incidents;
}

Result<Allowance> allowance_of(const HealthyRun& run, const std::string& load, Duration trouble_at) {
  const Plan& plan = run.plan;
  Duration under_faults{};
  for (const FaultEntry& fault : plan.faults) under_faults = std::max(under_faults, fault.end() - trouble_at);
  Allowance allowance;
  for (const CheckEntry& check : plan.checks) {
    if (*check.subject != load) continue;
    const auto limit = [&](const char* name) { return language::limit_of({check, plan, run.budgets, {}}, name); };
    if (check.kind == "outage") {
      const Duration longest = CHAMBER_TRY(limit("at_most")).at_most;
      const bool has_total = check.parameters.find("total") != nullptr;
      allowance.at_once.push_back(longest);
      allowance.outage = std::min(allowance.outage.value_or(longest), longest);
      allowance.in_total.push_back(has_total ? CHAMBER_TRY(limit("total")).at_most : longest * count_incidents(plan));
      continue;
    }
    if (check.kind == "recovery" || check.kind == "served_again") {
      allowance.at_once.push_back(under_faults +
                                  CHAMBER_TRY(limit(check.kind == "recovery" ? "at_most" : "within")).at_most);
    } else if (check.kind == "availability") {
      const double share = 1 - CHAMBER_TRY(check.parameters.get<document::Percentage>("at_least")).fraction();
      allowance.at_once.push_back(std::chrono::duration_cast<Duration>((*plan.duration + kLongestTail) * share));
    } else {
      continue;
    }
    allowance.in_total.push_back(allowance.at_once.back());
  }
  return allowance;
}

// How long the checks let a role stay after a fault starts. Zero when they set no `within`.
Result<Duration> failover_limit(const HealthyRun& run, const std::string& role) {
  Duration longest{};
  for (const CheckEntry& check : run.plan.checks) {
    if (check.kind != "roles_changed" || *check.subject != role || check.parameters.find("within") == nullptr) continue;
    longest = std::max(longest, CHAMBER_TRY(language::limit_of({check, run.plan, run.budgets, {}}, "within")).at_most);
  }
  return longest;
}

// The end of a stretch whose operations span `length` and are enough to be noticed, even of a rare kind. It leaves the
// last 2 s of the load, so that service does return.
Instant end_of_outage(const std::vector<const Operation*>& operations, Instant from, Duration length,
                      Instant load_end) {
  constexpr int kLeastOperations = 10;
  const Instant latest = load_end - 2 * kSecond;
  std::optional<Instant> first;
  int count = 0;
  for (const Operation* operation : operations) {
    if (operation->intended < from) continue;
    first = first.value_or(operation->intended);
    if (++count >= kLeastOperations && operation->intended - *first >= length)
      return std::min(operation->intended, latest);
  }
  return latest;
}

Mutator not_applied(std::string name, std::string subject, std::string reason) {
  return {std::move(name), std::move(subject), "", "", {}, std::move(reason)};
}

// Whether the fault disables a node that the load uses, and leaves others that could serve instead.
bool calls_for_failover(const Plan& plan, const FaultEntry& fault, const LoadEntry& load) {
  const language::FaultSpec& spec = *language::standard_vocabulary().fault(*fault.kind);
  const bool exhausts = std::ranges::any_of(spec.requirements, [](const Requirement& needed) {
    return needed.capability == Capability::kMemoryLimits || needed.capability == Capability::kDiskFaults;
  });
  if (!fault.length || !fault.target || fault.parameters.find("to") != nullptr ||
      fault.parameters.find("port") != nullptr || !(spec.stops_service || exhausts))
    return false;
  const std::string& target = **fault.target;
  const std::string component = component_named_by(target);
  const bool expects_none = std::ranges::any_of(plan.checks, [&](const CheckEntry& check) {
    return (check.kind == "roles_kept" && *check.subject == target) ||
           (check.kind == "refused" && *check.subject == *load.name());
  });
  if (expects_none || plan.stack.nodes(component) < 2 || target.ends_with(".all") || target.ends_with(".majority"))
    return false;
  const language::WorkloadSpec& workload = *language::standard_vocabulary().workload(*load.workload);
  const std::vector<std::string>& needs = language::standard_vocabulary().component(workload.component)->needs;
  return spec.takes_kubernetes_node || component == workload.component || component == workload.stores_in ||
         component == workload.through || std::ranges::contains(needs, component);
}

// The clients do not fail over, whatever the servers do. Service returns with the node.
Mutator down_for_whole_fault(const HealthyRun& run, const FaultEntry& fault, const std::string& load,
                             const Allowance& allowance) {
  const char* const name = "down for the whole fault";
  if (!allowance.outage)
    return not_applied(name, load, "the load has no `outage` check, so a missing failover is not measured");
  if (**fault.length < *allowance.outage + kSecond) {
    return not_applied(name, load,
                       fmt::format("{} lasts {} and `outage` allows {}, so clients that do not fail over can pass; "
                                   "make the fault at least 1s longer than the limit",
                                   fault.name(), human(**fault.length), human(*allowance.outage)));
  }
  const Selection down{load, run.history.origin + *fault.at, run.history.origin + fault.end()};
  return {name, load, fmt::format("service is down until {} ends", fault.name()),
          "lengthen the fault, or raise the rate of a slow load",
          [down](History& history) { return refuse(history, down); }};
}

Mutator flapping(const LoadEntry& load, const Allowance& allowance, Instant from, Instant until) {
  const auto gap = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(1 / load.rate->per_second()));
  const Duration shortest = allowance.at_once.empty() ? kOutageWithoutLimit : std::ranges::min(allowance.at_once);
  const Duration down = std::max(std::min(shortest / 2, 3 * kSecond), std::max(2 * gap, kSecond / 4));
  const Duration up = std::max(kSecond, 6 * gap);
  const std::int64_t times = (until - from) / (down + up);
  const Duration allowed = allowance.in_total.empty() ? Duration{} : std::ranges::min(allowance.in_total);
  const std::string name = *load.name();
  if (times < 2 || down * times <= beyond(allowed)) {
    return not_applied(
        "flaps", name,
        fmt::format("the load has room for {} of short outages, which is not clearly more than the {} allowed in total",
                    human(down * times), human(allowed)));
  }
  return Mutator{"flaps", name, fmt::format("service is down {} times for {}", times, human(down)),
                 "add `total` to {outage: " + name + "}", [=](History& history) {
                   for (std::int64_t i = 0; i < times; ++i) {
                     refuse(history, {name, from + (down + up) * i, from + (down + up) * i + down});
                   }
                   return true;
                 }};
}

}  // namespace

Result<std::vector<Mutator>> service_mutators(const HealthyRun& run, const LoadEntry& load) {
  const Plan& plan = run.plan;
  const std::string name = *load.name();
  Duration trouble_at = plan.faults.empty() ? *plan.duration / 3 : *plan.duration;
  for (const FaultEntry& fault : plan.faults) trouble_at = std::min(trouble_at, *fault.at);
  const Instant from = run.history.origin + trouble_at;
  const Instant load_end = run.history.origin + *plan.duration + kLongestTail;
  const Allowance allowance = CHAMBER_TRY(allowance_of(run, name, trouble_at));
  const Duration length = allowance.at_once.empty() ? kOutageWithoutLimit : beyond(std::ranges::max(allowance.at_once));
  std::vector<const Operation*> operations = operations_of(run.history, name);
  std::erase_if(operations, [](const Operation* operation) { return operation->final; });

  const std::string add_limit = "add or tighten {outage: " + name + ", at_most: …}";
  const std::string keep_restored = "do not skip `service restored`, and raise the rate of a slow load";
  // Commands take no time in a simulation. Real ones can wait for the service, and the load goes on meanwhile.
  const auto can_wait = [](const FaultEntry& fault) { return fault.follows_steps() && *fault.kind == language::kStep; };
  const bool outlasts_steps = std::ranges::any_of(plan.faults, can_wait) && from + length > load_end;
  const auto too_long = [&](Mutator mutator) {
    if (!outlasts_steps) return mutator;
    return not_applied(
        mutator.name, name,
        fmt::format("it needs an outage of {}, but the simulated run ends sooner, because its steps take no time",
                    human(length)));
  };
  std::vector<Mutator> mutators;
  for (const auto& [kind, of_kind] : by_kind(operations)) {
    const Selection stalled{name, from, end_of_outage(of_kind, from, length, load_end), kind};
    mutators.push_back(too_long(
        {fmt::format("{} stalled", to_string(kind)), name,
         fmt::format("no {} operation is answered for {}", to_string(kind), human(stalled.to - from)), add_limit,
         [stalled, timeout = *load.timeout](History& history) { return stall(history, stalled, timeout); }}));
    const Selection refused{.load = name, .kind = kind};
    mutators.push_back({fmt::format("{} always refused", to_string(kind)), name,
                        fmt::format("no {} operation ever succeeds", to_string(kind)), keep_restored,
                        [refused](History& history) { return refuse(history, refused); }});
  }
  const Selection late{name, from, end_of_outage(operations, from, length, load_end)};
  mutators.push_back(too_long({"returns late", name, fmt::format("service is down for {}", human(late.to - from)),
                               add_limit, [late](History& history) { return refuse(history, late); }}));
  mutators.push_back(flapping(load, allowance, from, run.history.origin + *plan.duration));
  for (const FaultEntry& fault : plan.faults) {
    if (calls_for_failover(plan, fault, load)) mutators.push_back(down_for_whole_fault(run, fault, name, allowance));
  }
  const Selection never{.load = name, .from = from, .with_final_reads = true};
  mutators.push_back({"never returns", name, "service stays down", keep_restored,
                      [never](History& history) { return refuse(history, never); }});
  return mutators;
}

Result<std::vector<Mutator>> failover_mutators(const HealthyRun& run) {
  std::vector<Mutator> mutators;
  for (const std::string& role : roles_of(run.plan)) {
    const std::vector<const FaultEntry*> faults = failovers_of(run.plan, role);
    if (faults.empty()) {
      const auto aims_at_it = [&](const FaultEntry& fault) { return fault.target && **fault.target == role; };
      if (run.plan.stack.nodes(component_named_by(role)) > 1 && std::ranges::any_of(run.plan.faults, aims_at_it))
        mutators.push_back(not_applied(
            "no failover", role,
            "the scenario does not require the role to move; if it must, add {roles_changed: " + role + "}"));
      continue;
    }
    const Duration limit = CHAMBER_TRY(failover_limit(run, role));
    const auto apply = [&plan = run.plan, role, faults, limit](History& history) {
      std::erase_if(history.events, [&](const Event& event) {
        return event.is<RoleChange>() && event.as<RoleChange>()->role == role && event.at >= history.origin;
      });
      const std::string component = role.substr(0, role.find('.') + 1);
      for (const FaultEntry* fault : faults) {
        if (!fault->length) continue;
        const Instant end = history.origin + fault->end();
        const Instant late = std::max(end, history.origin + std::min(*fault->at + limit, *plan.duration)) + kSecond;
        history.events.emplace_back(late, RoleChange{role, {"node-late"}});
        for (const LoadEntry& load : plan.load) {
          if (load.workload->starts_with(component)) refuse(history, {*load.name(), history.origin + *fault->at, end});
        }
      }
      history.sort();
      return true;
    };
    const bool has_limit = limit > Duration::zero();
    mutators.push_back(
        {"no failover", role,
         has_limit ? "no other node takes the role in time" : "no other node takes the role while the fault lasts",
         (has_limit ? "tighten `within` of {roles_changed: " : "add {roles_changed: ") + role + "}", apply});
  }
  return mutators;
}

}  // namespace chamber::mutants
