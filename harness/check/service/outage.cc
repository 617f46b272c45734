#include "harness/check/service/outage.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "harness/check/noise/standstill.h"
#include "harness/check/service/kinds.h"

namespace chamber {
namespace {

// Each operation of the load by intended start, and whether it failed or waited in a standstill.
struct Attempt {
  const Operation* operation = nullptr;
  bool failed = false;
  bool held_up = false;
};

std::vector<Attempt> attempts_of(const History& history, const OutageOptions& options,
                                 std::vector<const Operation*> operations) {
  // A shorter standstill is latency.
  constexpr Duration kLeast = std::chrono::milliseconds(100);
  constexpr Duration kMost = std::chrono::milliseconds(500);
  const Duration still_for = options.still_for.value_or(std::clamp(options.at_most.value_or(kMost), kLeast, kMost));
  // Final reads come long after the load.
  std::erase_if(operations, [](const Operation* operation) { return operation->final; });
  std::ranges::stable_sort(operations, {}, &Operation::intended);
  const std::vector<Window> still = standstills(history, operations, still_for);
  auto stands = still.begin();
  std::vector<Attempt> attempts;
  attempts.reserve(operations.size());
  for (const Operation* operation : operations) {
    while (stands != still.end() && stands->to <= operation->intended) ++stands;
    const bool has_failed = !served(history, *operation);
    attempts.push_back(
        {operation, has_failed, !has_failed && stands != still.end() && operation->intended >= stands->from});
  }
  return attempts;
}

Outage join(const Outage& earlier, const Outage& later) {
  // Two that overlap or touch share operations, so the counts are those of the longer one.
  Outage both = later.length() > earlier.length() ? later : earlier;
  if (later.from > earlier.to) {
    both.failed = earlier.failed + later.failed;
    both.held_up = earlier.held_up + later.held_up;
    if (earlier.kind != later.kind) both.kind.reset();
  }
  both.from = earlier.from;
  both.to = std::max(earlier.to, later.to);
  both.end = std::max(earlier.end, later.end);
  return both;
}

bool covers(const std::vector<Outage>& outages, Instant at) {
  const auto next = std::ranges::lower_bound(outages, at, {}, &Outage::to);
  return next != outages.end() && next->from <= at;
}

// An attempt is explained if both the other kinds and the whole service were down. The first alone is not enough: a few
// failures of a rare kind make a long outage of that kind, which is not counted anywhere.
void add_outages_of_kind(const std::string& kind, const std::vector<Attempt>& attempts, Duration sustained_for,
                         const std::vector<Outage>& of_others, const std::vector<Outage>& of_all,
                         std::vector<Outage>& found) {
  constexpr std::uint64_t kLeastUnexplained = 3;
  Outage run;
  std::uint64_t unexplained = 0;
  Instant served_since = kNever;
  bool recovered = true;  // from this kind's last outage
  const auto end_run = [&] {
    if (unexplained >= kLeastUnexplained) {
      run.is_relapse = !std::exchange(recovered, false);
      found.push_back(run);
    }
    run = {};
    unexplained = 0;
  };
  for (const Attempt& attempt : attempts) {
    const Instant at = attempt.operation->intended;
    if (!attempt.failed && !attempt.held_up) {
      end_run();
      served_since = std::min(served_since, at);
      continue;
    }
    recovered = recovered || served_since <= at - sustained_for;
    served_since = kNever;
    if (run.failed++ == 0) run.from = at;
    run.to = at;
    run.kind = kind;
    run.held_up += attempt.held_up ? 1 : 0;
    if (!covers(of_others, at) || !covers(of_all, at)) ++unexplained;
  }
  run.end = Outage::End::kStillDown;
  end_run();
}

class OutageFinder {
 public:
  OutageFinder(const History& history, const OutageOptions& options) : history_(history), options_(options) {}

  std::vector<Outage> find(std::vector<const Operation*> operations) {
    for (const auto& [operation, has_failed, held_up] : attempts_of(history_, options_, std::move(operations))) {
      last_answer_ = std::max(last_answer_, operation->end == kNever ? operation->start : operation->end);
      if (has_failed || held_up) {
        failure(*operation);
        open_->held_up += held_up ? 1 : 0;
      } else if (open_) {
        success(*operation);
      }
    }
    if (open_) {
      // The load may end before a longer sustained_for is reached. The successes until then are no downtime.
      open_->end = is_sustained(kSustainedFor) ? Outage::End::kUnconfirmed : Outage::End::kStillDown;
      open_->to = std::max(open_->end == Outage::End::kUnconfirmed ? first_success_->start : last_answer_, open_->from);
      outages_.push_back(*open_);
    }
    return std::move(outages_);
  }

 private:
  void failure(const Operation& operation) {
    if (!open_) open_ = Outage{.from = operation.intended, .to = operation.intended};
    ++open_->failed;
    successes_ = 0;
  }

  void success(const Operation& operation) {
    if (successes_++ == 0) first_success_ = &operation;
    succeeded_for_ = operation.intended - first_success_->intended;
    if (!is_sustained(options_.sustained_for)) return;
    open_->to = std::max(open_->from, first_success_->start);
    outages_.push_back(*open_);
    open_.reset();
  }

  [[nodiscard]] bool is_sustained(Duration at_least) const {
    return successes_ > 0 && successes_ >= options_.sustained_operations && succeeded_for_ >= at_least;
  }

  const History& history_;
  const OutageOptions& options_;
  std::vector<Outage> outages_;
  std::optional<Outage> open_;
  const Operation* first_success_ = nullptr;
  std::uint64_t successes_ = 0;
  Duration succeeded_for_{};
  Instant last_answer_;
};

// The outages of a single kind of operation, kind by kind: commits that stall while reads are answered. Such an outage
// runs from the first to the last of consecutive operations of that kind that failed or were held up. It needs three of
// them while the other kinds were served, because a rare kind may not have been tried between two outages of the whole
// service.
std::vector<Outage> find_outages_by_kind(const History& history, const OutageOptions& options,
                                         const std::vector<const Operation*>& operations) {
  const std::vector<OperationKind> kinds = kinds_of(history, operations);
  const std::vector<const Operation*> probes = probes_of(history, options.workload);
  if (kinds.size() < 2 && probes.empty()) return {};
  // A longer sustained_for would widen the other kinds' outages until they explain this kind's failures.
  OutageOptions narrow = options;
  narrow.sustained_for = std::min(options.sustained_for, kSustainedFor);
  const std::vector<Outage> of_all = find_outages(history, narrow, operations);
  std::vector<Outage> found;
  for (const OperationKind& kind : kinds) {
    std::vector<const Operation*> others;
    auto own = kind.operations.begin();
    for (const Operation* operation : operations) {
      if (own != kind.operations.end() && *own == operation) {
        ++own;
      } else {
        others.push_back(operation);
      }
    }
    if (others.empty()) continue;
    add_outages_of_kind(kind.name, attempts_of(history, options, kind.operations), options.sustained_for,
                        find_outages(history, narrow, others), of_all, found);
  }
  // A probe reads, so its failure says nothing about writes while the load's reads fail too.
  const std::vector<Outage> of_load = options.which == Which::kWrites
                                          ? find_outages(history, narrow, operations_of(history, options.workload))
                                          : of_all;
  add_outages_of_kind(std::string(to_string(Function::kConnect)), attempts_of(history, options, probes),
                      options.sustained_for, of_load, of_load, found);
  Instant load_end;
  for (const Operation* operation : operations) {
    if (!operation->final) load_end = std::max(load_end, operation->intended);
  }
  for (Outage& outage : found) {
    if (load_end - outage.to < options.sustained_for) outage.end = std::max(outage.end, Outage::End::kUnconfirmed);
  }
  return found;
}

std::vector<const Operation*> judged(const History& history, const OutageOptions& options) {
  std::vector<const Operation*> operations = operations_of(history, options.workload);
  std::erase_if(operations, [&](const Operation* operation) { return !is(*operation, options.which); });
  return operations;
}

// The probes' errors are in no other check's evidence.
void add_probe_evidence(const History& history, const std::string& workload, CheckResult& result) {
  std::map<std::string_view, std::uint64_t> errors;
  for (const Operation* probe : probes_of(history, workload)) {
    if (!served(history, *probe)) ++errors[history.name(probe->error)];
  }
  for (const auto& [error, count] : errors)
    result.evidence.push_back(fmt::format("probes on a new connection: {} failed with \"{}\"", count, error));
}

void add_evidence(const History& history, const std::vector<Outage>& outages, CheckResult& result) {
  for (const Outage& outage : outages) {
    if (result.evidence.size() == kMostEvidence) {
      result.evidence.push_back(fmt::format("… {} outages in all", outages.size()));
      break;
    }
    result.evidence.push_back(fmt::format(
        "{} from {} to {}: {} {}operations failed{}{}", human(outage.length()), history.when(outage.from),
        history.when(outage.to), outage.failed - outage.held_up, outage.kind ? fmt::format("{} ", *outage.kind) : "",
        outage.held_up == 0 ? "" : fmt::format(", {} were answered when it was over", outage.held_up),
        outage.end == Outage::End::kStillDown ? "; service was not back" : ""));
  }
  for (const Window& fault : fault_windows(history)) {
    const auto hit = std::find_if(outages.begin(), outages.end(),
                                  [&](const Outage& outage) { return fault.overlaps(outage.from, outage.to); });
    if (hit == outages.end()) {
      result.evidence.push_back(fmt::format("{} at {}: no outage", fault.what, history.when(fault.from)));
      continue;
    }
    const auto last = std::find_if(outages.rbegin(), outages.rend(),
                                   [&](const Outage& outage) { return fault.overlaps(outage.from, outage.to); });
    result.evidence.push_back(
        fmt::format("{} at {}: first failure {} {} it, service {} {} after it", fault.what, history.when(fault.from),
                    human(std::chrono::abs(hit->from - fault.from)), hit->from < fault.from ? "before" : "after",
                    last->end == Outage::End::kStillDown ? "not recovered" : "back", human(last->to - fault.from)));
  }
}

}  // namespace

std::vector<Outage> find_outages(const History& history, const OutageOptions& options) {
  return find_outages(history, options, judged(history, options));
}

std::vector<Outage> find_outages(const History& history, const OutageOptions& options,
                                 std::vector<const Operation*> operations) {
  return OutageFinder(history, options).find(std::move(operations));
}

std::vector<Outage> find_downtime(const History& history, const OutageOptions& options,
                                  const std::vector<const Operation*>& operations) {
  std::vector<Outage> found = find_outages(history, options, operations);
  for (const Outage& outage : find_outages_by_kind(history, options, operations)) {
    if (outage.is_relapse) {
      found.back() = join(found.back(), outage);
    } else {
      found.push_back(outage);
    }
  }
  std::ranges::stable_sort(found, {}, &Outage::from);
  std::vector<Outage> merged;
  Instant open_until;
  for (const Outage& outage : found) {
    // Between two outages of the whole service, find_outages() has already applied sustained_for.
    const Duration gap = outage.kind ? options.sustained_for : Duration::zero();
    if (merged.empty() || outage.from >= std::max(open_until, merged.back().to + gap)) {
      merged.push_back(outage);
    } else {
      merged.back() = join(merged.back(), outage);
    }
    open_until = std::max(open_until, outage.to + gap);
  }
  return merged;
}

std::string name_of_outage(const OutageOptions& options) {
  std::string name = fmt::format("outage {}", options.workload);
  if (options.which != Which::kAll) name += fmt::format(" {}", to_string(options.which));
  return name;
}

CheckResult check_outage(const History& history, const OutageOptions& options) {
  CheckResult result;
  result.check = name_of_outage(options);
  const std::vector<const Operation*> operations = judged(history, options);
  result.operations = operations.size();
  if (result.operations < options.least_operations) {
    result.summary = fmt::format("{} operations are too few to judge", result.operations);
    return result;
  }
  const std::vector<Outage> outages = find_downtime(history, options, operations);
  add_evidence(history, outages, result);
  add_probe_evidence(history, options.workload, result);
  const auto longest = std::max_element(outages.begin(), outages.end(),
                                        [](const Outage& a, const Outage& b) { return a.length() < b.length(); });
  const Duration observed = longest == outages.end() ? Duration::zero() : longest->length();
  const Outage::End end = outages.empty() ? Outage::End::kRecovered : std::ranges::max(outages, {}, &Outage::end).end;
  const bool back = end == Outage::End::kRecovered;
  result.summary = outages.empty() ? "no outage"
                                   : fmt::format("{} outage{}, the longest {}", outages.size(),
                                                 outages.size() == 1 ? "" : "s", human(observed));
  Duration total{};
  for (const Outage& outage : outages) total += outage.length();
  if (outages.size() > 1) result.summary += fmt::format(", {} in total", human(total));
  if (!back) {
    result.summary += end == Outage::End::kUnconfirmed ? "; the load ended before sustained_for was reached"
                                                       : "; service was not back when the load ended";
  }
  if (!options.at_most) {
    result.judgement = Judgement::kPass;
    return result;
  }
  result.budget = Budget{result.check, seconds(*options.at_most), seconds(observed), "s", options.source, true};
  // What had not ended may have lasted longer than was seen: within the budget so far is no pass.
  if (observed > *options.at_most) {
    result.judgement = Judgement::kFail;
  } else if (options.total && total > *options.total) {
    result.judgement = Judgement::kFail;
    result.budget =
        Budget{result.check + " in total", seconds(*options.total), seconds(total), "s", options.total_source, true};
  } else {
    result.judgement = back ? Judgement::kPass : Judgement::kInconclusive;
  }
  return result;
}

}  // namespace chamber
