#include "harness/check/run_checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <exception>
#include <optional>
#include <utility>

#include "harness/check/baseline/early_outage.h"
#include "harness/check/noise/free_clients.h"
#include "harness/check/noise/injected_delay.h"
#include "harness/check/noise/no_server.h"
#include "harness/check/noise/prompt_answers.h"
#include "harness/check/noise/prompt_errors.h"
#include "harness/check/noise/shared_processors.h"
#include "harness/check/noise/starvation.h"
#include "harness/check/run_facts.h"
#include "harness/check/service/kinds.h"

namespace chamber {
namespace {

CheckResult run_one(const History& history, const Check& check) {
  const Instant started = now();
  CheckResult result;
  try {
    result = check.run(history);
  } catch (const std::exception& error) {
    result = {};
    result.summary = fmt::format("the check itself failed: {}", error.what());
  } catch (...) {
    result = {};
    result.summary = "the check itself failed with an unknown exception";
  }
  result.check = check.name;
  result.took = now() - started;
  return result;
}

// Keeps the finding, but takes it out of the verdict.
void set_aside(const std::string& reason, CheckResult& result) {
  result.unenforced_judgement = result.judgement;
  if (result.would_fail()) result.summary = "would fail: " + result.summary;
  result.judgement = Judgement::kPass;
  result.not_enforced = reason;
  result.budget.reset();
}

// Whatever was found was found by times that are wrong.
void doubt(CheckResult& result) {
  if (result.judgement != Judgement::kFail) return;
  result.judgement = Judgement::kInconclusive;
  result.undecided = Undecided::kClockJumped;
  result.summary = fmt::format("would fail, but the harness's clock jumped: {}", result.summary);
}

// Judges what failed again without what the harness, or the machine, did to it.
class Excuses {
 public:
  Excuses(const History& history, const std::vector<Window>& early)
      : history_(history),
        starved_(starved_windows(history)),
        stalls_(starved_windows(history, "harness")),
        shared_(shared_processors(history)),
        crowded_(crowded_time(history)),
        no_server_(history),
        overloads_(outages_of_overload(early, starved_, crowded_)) {}

  void consider(const Check& check, CheckResult& result) {
    if (!check.judges_time || result.judgement != Judgement::kFail) return;
    if (check.judges_latency && fails_by_injected_delay(check, result)) return;
    if (!free_) free_ = with_free_clients(history_);
    if (free_->waited > 0 && excuses(check, result, free_->history, kClients)) {
      result.summary += "; but the cause may be the harness, which had too few clients";
      return;
    }
    if (machine_explains(check, result, starved_, stalls_, kMachine)) {
      result.summary += "; but the cause may be the machine, which was starved of CPU";
      return;
    }
    if (!shared_.empty() && check.judges_latency &&
        excuses(check, result, with_own_processors(free_->history, shared_), kProcessors)) {
      result.summary += "; but the cause may be the machine, whose CPUs the servers had to share";
      return;
    }
    if (machine_explains(check, result, crowded_, {}, kCrowd)) {
      result.summary += "; but the cause may be the machine, which has too few CPUs for this stack";
      return;
    }
    if (overload_explains(check, result))
      result.summary += "; but the cause may be the machine, whose lack of CPU began an outage before the first fault";
  }

  [[nodiscard]] CheckResult facts() const {
    CheckResult result = starvation_facts(history_, starved_);
    if (lacked_cpu_) result.summary = "the cell needs more CPU" + (starved_.empty() ? "" : "; " + result.summary);
    if (!shared_.empty()) {
      Duration sum{};
      for (const SlowStretch& stretch : shared_) sum += stretch.to - stretch.from;
      result.summary += fmt::format("; servers competed for CPUs for {}", human(sum));
    }
    if (free_ && free_->waited > 0) {
      result.summary +=
          fmt::format("; {} operations had to wait for a client while others were answered", free_->waited);
    }
    if (excused_.empty()) return result;
    result.judgement = Judgement::kInconclusive;
    result.undecided = lacked_cpu_ ? Undecided::kMachineBusy : Undecided::kTooFewClients;
    result.summary +=
        fmt::format("; this makes {} check{} inconclusive", excused_.size(), excused_.size() == 1 ? "" : "s");
    for (const std::string& check : excused_) result.evidence.push_back("inconclusive because of it: " + check);
    return result;
  }

 private:
  static constexpr std::string_view kClients = "without waiting for a client";
  static constexpr std::string_view kProcessors = "with a CPU for each runnable thread";
  static constexpr std::string_view kCrowd = "without the time in which a server had less than a quarter of a CPU";
  static constexpr std::string_view kMachine = "without the time in which the machine was starved of CPU";
  static constexpr std::string_view kOverload = "without the outage that lack of CPU began before the first fault";

  // Such an outage is the machine's as a whole, with the prompt errors and the elections that follow from it.
  bool overload_explains(const Check& check, CheckResult& result) {
    std::vector<Window> blamed = outages_of_subject(history_, overloads_, result);
    if (!free_ || blamed.empty() || check.at_fixed_times) return false;
    blamed = cut_out(std::move(blamed), prompt_answer_periods(history_, result.subject()));
    blamed.append_range(blamable(check, result, starved_, stalls_).blamed);
    blamed.append_range(blamable(check, result, crowded_, {}).blamed);
    blamed = merged_windows(std::move(blamed));
    return can_explain(blamed, check, result) &&
           excuses(check, result, without_starved_time(free_->history, blamed, check.error_of_time), kOverload);
  }

  struct Blamable {
    std::vector<Window> suspect;  // the servers' answers do not speak against lack of CPU
    std::vector<Window> blamed;   // and there was a server, too
  };
  [[nodiscard]] Blamable blamable(const Check& check, const CheckResult& result, std::vector<Window> stretches,
                                  const std::vector<Window>& stalls) const {
    if (!check.judges_latency) {
      stretches = cut_out(std::move(stretches), cut_out(prompt_answer_periods(history_, result.subject()), stalls));
      if (check.error_of_time.empty())
        stretches = cut_out(std::move(stretches), prompt_error_periods(history_, result.subject()));
    }
    return {stretches, no_server_.blamable(stretches, check.name, stalls)};
  }

  bool machine_explains(const Check& check, CheckResult& result, const std::vector<Window>& stretches,
                        const std::vector<Window>& stalls, std::string_view without) {
    if (!free_ || !can_explain(stretches, check, result) || check.at_fixed_times) return false;
    const auto [suspect, blamed] = blamable(check, result, stretches, stalls);
    return excuses(check, result, without_starved_time(free_->history, blamed, check.error_of_time, suspect), without);
  }

  // A time limit can be exceeded by no more than the stretches lasted, plus Check::added_by_stall for each.
  static bool can_explain(const std::vector<Window>& stretches, const Check& check, CheckResult& result) {
    if (stretches.empty()) return false;
    Duration sum{};
    for (const Window& stretch : stretches) sum += stretch.to - stretch.from;
    const bool is_time_limit = result.budget && result.budget->upper && result.budget->unit == "s";
    const double excess = is_time_limit ? result.budget->observed - result.budget->limit : 0;
    if (excess <= seconds(sum + check.added_by_stall * std::ssize(stretches))) return true;
    result.evidence.push_back(fmt::format(
        "the machine was short of CPU for {}, which does not explain {:.2f}s over the limit", human(sum), excess));
    return false;
  }

  bool fails_by_injected_delay(const Check& check, CheckResult& result) const {
    const std::optional<History> delayed = with_only_injected_delay(history_);
    if (!delayed) return false;
    const CheckResult alone = run_one(*delayed, check);
    if (alone.judgement != Judgement::kFail) return false;
    result.evidence.push_back("the injected delay alone fails it: " + alone.summary);
    return true;
  }

  // Whether the check fails no more on a history that lacks the cause; says so in its evidence.
  bool excuses(const Check& check, CheckResult& result, const History& history, std::string_view without) {
    const CheckResult calm = run_one(history, check);
    const bool fails = calm.judgement == Judgement::kFail;
    // An undecided second evaluation speaks for the cause only if that took up the time or the operations to judge.
    const bool lacks_evidence = calm.judgement == Judgement::kInconclusive && calm.undecided != Undecided::kTooShort &&
                                calm.operations >= result.operations;
    const char* const outcome = fails            ? " it fails too"
                                : lacks_evidence ? " the check cannot be evaluated, so that does not excuse the failure"
                                                 : "";
    result.evidence.push_back(fmt::format("{}{}: {}", without, outcome, calm.summary));
    if (fails || lacks_evidence) return false;
    result.judgement = Judgement::kInconclusive;
    result.undecided = without == kClients ? Undecided::kTooFewClients : Undecided::kMachineBusy;
    excused_.push_back(result.check);
    lacked_cpu_ = lacked_cpu_ || without != kClients;
    return true;
  }

  const History& history_;
  const std::vector<Window> starved_;
  const std::vector<Window> stalls_;
  const std::vector<SlowStretch> shared_;
  const std::vector<Window> crowded_;
  const NoServer no_server_;
  const std::vector<Window> overloads_;
  std::optional<FreeClients> free_;  // once a check of time has failed
  std::vector<std::string> excused_;
  bool lacked_cpu_ = false;
};

}  // namespace

Verdict run_checks(const History& history, std::span<const Check> checks) {
  if (checks.empty()) return Verdict::of({});
  std::vector<CheckResult> results;
  results.push_back(run_one(history, {"history complete", check_history_complete}));
  const CheckResult clock = run_one(history, {"clock steady", check_clock_steady});
  const bool steady = clock.judgement == Judgement::kPass;
  // Said only when there is something to say: a history of another tool has no such notes.
  if (!steady) results.push_back(clock);
  // Checks of data need to see a conflict as what it was.
  const std::optional<History> stuck = with_stuck_conflicts_failed(history);
  const History& of_service = stuck ? *stuck : history;
  const bool judges_time = std::ranges::any_of(checks, &Check::judges_time);
  const std::vector<Window> early = judges_time ? early_outages(of_service) : std::vector<Window>();
  Excuses excuses(of_service, early);
  for (const Check& check : checks) {
    if (check.applies && !check.applies(history)) continue;
    results.push_back(run_one(check.judges_time ? of_service : history, check));
    const std::string reason = check.not_enforced.empty() ? results.back().not_enforced : check.not_enforced;
    if (!reason.empty()) set_aside(reason, results.back());
    if (check.judges_time) doubt_if_failing_before(history, early, results.back());
    excuses.consider(check, results.back());
    if (!steady) doubt(results.back());
  }
  results.insert(results.begin() + 1, excuses.facts());
  Verdict verdict = Verdict::of(std::move(results));
  for (const Check& check : checks) {
    LossList list = check.losses ? check.losses(history, verdict.results) : LossList();
    if (list.rpo_s || !list.losses.empty()) verdict.losses.push_back(std::move(list));
  }
  return verdict;
}

}  // namespace chamber
