#include "harness/check/recovery/service_restored.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

#include "harness/check/windows.h"

namespace chamber {
namespace {

class Restoration {
 public:
  Restoration(const History& history, const std::string& workload) : history_(history) {
    result_.check = fmt::format("{} {}", kServiceRestored, workload);
    for (const Operation* operation : operations_of(history, workload)) {
      (operation->final ? final_reads_ : load_).push_back(operation);
    }
    std::ranges::stable_sort(load_, {}, &Operation::intended);
  }

  CheckResult judge() && {
    result_.operations = load_.size();
    if (load_.empty()) {
      result_.summary = "the load has no operations";
      return std::move(result_);
    }
    result_.judgement = Judgement::kPass;
    for (const auto& [kind, operations] : by_kind(load_)) judge_kind(to_string(kind), operations);
    judge_final_reads();
    if (result_.judgement == Judgement::kPass) result_.summary = "every kind of operation was served at the end";
    return std::move(result_);
  }

 private:
  using Tried = std::vector<const Operation*>;

  // Faults that were never removed count with their start. Without faults it is the start of the load.
  [[nodiscard]] Instant last_fault_removed() const {
    Instant last = load_.front()->intended;
    for (const Event& event : history_.events) {
      if (event.kind == EventKind::kFaultStart || event.kind == EventKind::kFaultUndo) last = std::max(last, event.at);
    }
    return last;
  }

  // Most of the last second's operations were served, and at least five count. The majority tolerates a single key that
  // is still locked; a limit on that is the job of `served_again`. Of a rare kind the last operation is enough.
  [[nodiscard]] bool is_served_at_end(const Tried& operations) const {
    constexpr std::size_t kLeastForMajority = 5;
    const Instant last_second = operations.back()->intended - std::chrono::seconds(1);
    std::size_t tried = 0;
    std::size_t good = 0;
    for (std::size_t i = operations.size(); i-- > 0;) {
      const Operation* const operation = operations[i];
      if (operation->intended < last_second) {
        if (tried >= kLeastForMajority) break;
        if (served(history_, *operations.back())) return true;
      }
      ++tried;
      good += served(history_, *operation) ? 1 : 0;
    }
    return 2 * good > tried;
  }

  void judge_kind(std::string_view kind, const Tried& operations) {
    constexpr std::size_t kLeastTries = 20;
    constexpr std::ptrdiff_t kLeastLateFailures = 3;
    constexpr Duration kTimeToRecover = std::chrono::seconds(5);
    const auto is_ok = [](const Operation* operation) { return operation->outcome == Outcome::kOk; };
    const Operation& last = *operations.back();
    if (operations.size() >= kLeastTries && std::ranges::none_of(operations, is_ok)) {
      report(Judgement::kFail, fmt::format("none of {} {} operations succeeded", operations.size(), kind), last);
      return;
    }
    if (is_served_at_end(operations)) return;
    const Instant removed = last_fault_removed();
    const auto late_failures = std::ranges::count_if(operations, [&](const Operation* operation) {
      return operation->intended >= removed + kTimeToRecover && !served(history_, *operation);
    });
    if (late_failures >= kLeastLateFailures) {
      report(Judgement::kFail,
             fmt::format("{} operations still failed {} after the last fault", kind, human(last.intended - removed)),
             last);
    } else {
      report(Judgement::kInconclusive,
             fmt::format("{} operations still failed when the load ended, too soon after the last fault to tell", kind),
             last);
    }
  }

  void judge_final_reads() {
    std::map<std::uint64_t, bool> answered;
    for (const Operation* read : final_reads_) answered[read->key] |= served(history_, *read);
    for (std::size_t i = final_reads_.size(); i-- > 0;) {
      const Operation* const read = final_reads_[i];
      if (answered[read->key]) continue;
      report(Judgement::kFail, fmt::format("no final read of key {} was answered", history_.key_text(read->key)),
             *read);
      return;
    }
  }

  void report(Judgement judgement, const std::string& finding, const Operation& last) {
    if (result_.judgement != Judgement::kFail) result_.judgement = judgement;
    result_.summary += (result_.summary.empty() ? "" : "; ") + finding;
    result_.evidence.push_back("the last try: " + history_.describe(last));
  }

  const History& history_;
  Tried load_;  // by intended start
  Tried final_reads_;
  CheckResult result_;
};

}  // namespace

CheckResult check_service_restored(const History& history, const std::string& workload) {
  return Restoration(history, workload).judge();
}

Check service_restored_check(const std::string& workload) {
  return {.name = fmt::format("{} {}", kServiceRestored, workload),
          .run = [workload](const History& history) { return check_service_restored(history, workload); },
          .judges_time = true};
}

}  // namespace chamber
