#include "harness/check/allowed_loss/rpo.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "harness/check/exemptions.h"
#include "harness/check/violations.h"

namespace chamber {
namespace {

// A failover or a restart interrupts the writes for longer than this.
constexpr Duration kInterruption = std::chrono::milliseconds(750);

struct DataLossSpan {
  const FaultRecord* fault = nullptr;
  Instant oldest;
  Instant newest;

  [[nodiscard]] Instant disaster() const { return std::max(fault->from, newest); }
  [[nodiscard]] Duration length() const { return disaster() - oldest; }
};

class AcceptedLoss {
 public:
  AcceptedLoss(const History& history, const RpoOptions& options, const CheckRun& check)
      : history_(history), options_(options), check_(check), faults_(disturbing_records(history)) {
    for (const Operation* const one : operations_of(history, options.rules.workload)) {
      if (one->outcome == Outcome::kOk && !one->final && is(*one, Which::kWrites)) acknowledged_.push_back(one->end);
    }
    std::ranges::sort(acknowledged_);
  }

  [[nodiscard]] CheckResult judge(CheckResult whole) const {
    const std::vector<WriteLife> lives = write_lives(history_, options_.rules.workload);
    if (lives.empty()) return judge_unmeasured(std::move(whole));
    const std::vector<MeasuredLoss> measured = measure_losses(history_, lives, options_.rules);
    std::vector<DataLossSpan> losses;
    for (const MeasuredLoss& loss : measured) {
      if (!loss.cause || !interrupts_after(losses.emplace_back(&*loss.cause, loss.oldest(), loss.newest())))
        return whole;
    }
    if (losses.empty()) return whole;
    const Duration longest = std::ranges::max(losses, {}, &DataLossSpan::length).length();
    if (std::ranges::all_of(losses, [this](const DataLossSpan& loss) { return is_allowed(loss); })) {
      // A register shows its lost writes as stale reads.
      if (whole.kind().has(CheckKind::kRulesOutLoss) && whole.violation(ViolationClass::kLost) == nullptr) {
        for (const WriteLife& life : lives) {
          if (life.is_lost()) add_violation(whole, ViolationClass::kLost, history_, life.write.end, life.write.end);
        }
      }
      return accepting(whole, around(losses, /*are_measured=*/true),
                       fmt::format("the data loss of {} is within the stated RPO", human(longest)));
    }
    // Indented, so that it is not counted as a finding.
    whole.evidence.push_back(fmt::format("  the data loss (RPO) was {}", human(longest)));
    whole.to_accept = line_for(longest);
    return whole;
  }

 private:
  [[nodiscard]] std::string line_for(Duration loss) const {
    return fmt::format("`stack: {{{}: {{rpo: {}}}}}`", options_.component, rpo_for(loss));
  }

  [[nodiscard]] std::optional<Duration> allowed_for(const FaultRecord& fault) const {
    return options_.accepts ? options_.rules.allowed(fault) : std::nullopt;
  }

  [[nodiscard]] bool is_allowed(const DataLossSpan& loss) const {
    const std::optional<Duration> allowed = allowed_for(*loss.fault);
    return allowed && loss.length() <= *allowed;
  }

  // A service that loses writes and goes on serving has had no disaster.
  [[nodiscard]] bool interrupts_after(const DataLossSpan& loss) const {
    if (loss.newest - kLossAftermath > loss.fault->to) return false;
    const Window pause = longest_pause(loss.disaster(), *loss.fault);
    return pause.to - pause.from >= kInterruption;
  }

  // The longest time without an acknowledged write, from `from` until the fault is over. It separates the history that
  // was lost from the one that replaced it.
  [[nodiscard]] Window longest_pause(Instant from, const FaultRecord& fault) const {
    Window longest{from, from, fault.what};
    auto next = std::ranges::upper_bound(acknowledged_, from);
    for (Instant last = next == acknowledged_.begin() ? from : *std::prev(next); last - kLossAftermath <= fault.to;) {
      const Instant until = next == acknowledged_.end() ? std::max(last, fault.to) : *next;
      if (until - last > longest.to - longest.from) longest = {last, until, fault.what};
      if (next == acknowledged_.end()) break;
      last = *next++;
    }
    return longest;
  }

  [[nodiscard]] CheckResult around(const std::vector<DataLossSpan>& losses, bool are_measured = false) const {
    std::vector<Rollback> rollbacks;
    for (const DataLossSpan& loss : losses) {
      // An older write without an answer may have been read, and then lost too.
      const Duration spare = allowed_for(*loss.fault).value_or(Duration()) - loss.length();
      const Instant back = std::max(loss.newest, longest_pause(loss.disaster(), *loss.fault).to - Duration(1));
      // No read can show a loss before its fault.
      const Instant from = std::max(are_measured ? loss.oldest : loss.newest, std::min(loss.fault->from, back));
      rollbacks.push_back(
          {{from, back, loss.fault->what}, loss.oldest - std::clamp(spare, Duration(), kLossAftermath)});
    }
    return check_outside(history_, std::move(rollbacks), check_);
  }

  // A read does not show which transfer or credential is gone. So the writes before each outage may be.
  [[nodiscard]] std::vector<DataLossSpan> before_outages(std::optional<Duration> rpo) const {
    std::vector<DataLossSpan> losses;
    for (const FaultRecord& fault : faults_) {
      const std::optional<Duration> allowed = rpo ? rpo : allowed_for(fault);
      const Window pause = longest_pause(fault.from, fault);
      if (!allowed || pause.to - pause.from < kInterruption) continue;
      if (!losses.empty() && losses.back().newest == pause.from) continue;
      losses.push_back({&fault, std::max(fault.from, pause.from) - *allowed, pause.from});
    }
    return losses;
  }

  [[nodiscard]] CheckResult judge_unmeasured(CheckResult whole) const {
    if (const std::vector<DataLossSpan> losses = before_outages({}); !losses.empty()) {
      CheckResult rest = around(losses);
      if (rest.judgement != Judgement::kFail)
        return accepting(whole, std::move(rest), "a loss of writes within the stated RPO explains its wrong answers");
    }
    for (const Duration rpo : {std::chrono::seconds(1), std::chrono::seconds(10), std::chrono::seconds(60)}) {
      const std::vector<DataLossSpan> losses = before_outages(rpo);
      if (losses.empty() || around(losses).judgement != Judgement::kPass) continue;
      whole.to_accept = line_for(rpo);
      break;
    }
    return whole;
  }

  static CheckResult accepting(const CheckResult& whole, CheckResult rest, const std::string& remark) {
    rest.summary = rest.judgement == Judgement::kPass ? fmt::format("{}; {}", whole.summary, remark)
                                                      : fmt::format("{}, but {}", remark, rest.summary);
    rest.operations = whole.operations;
    rest.remark = remark;
    if (rest.judgement == Judgement::kPass) rest.evidence = whole.evidence;
    rest.could_miss_loss = true;
    if (const Violation* const lost = whole.violation(ViolationClass::kLost);
        lost != nullptr && rest.violation(ViolationClass::kLost) == nullptr) {
      Violation excused = *lost;
      excused.excused = excused.count;
      merge_violations(rest, {excused});
    }
    return rest;
  }

  const History& history_;
  const RpoOptions& options_;
  const CheckRun& check_;
  std::vector<FaultRecord> faults_;
  std::vector<Instant> acknowledged_;  // the ends of the writes
};

}  // namespace

CheckResult check_within_rpo(const History& history, const RpoOptions& options, const CheckRun& check) {
  CheckResult whole = check(history);
  if (whole.judgement != Judgement::kFail) return whole;
  return AcceptedLoss(history, options, check).judge(std::move(whole));
}

std::string rpo_for(Duration loss) {
  return fmt::format("{}s", std::chrono::floor<std::chrono::seconds>(loss).count() + 1);
}

}  // namespace chamber
