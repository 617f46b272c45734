#include "harness/check/service/passes.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "harness/check/evidence.h"
#include "harness/check/exemptions.h"
#include "harness/check/violations.h"

namespace chamber {
namespace {

constexpr std::array<std::string_view, 3> kRoundStages = {"first", "repeated", "last"};

RecordedRound round_in(const Event& event) {
  const nlohmann::json note = nlohmann::json::parse(event.detail);
  RecordedRound round;
  round.start = event.at;
  for (const auto stage : {TestRound::Stage::kFirst, TestRound::Stage::kLast}) {
    if (note.at("stage").get<std::string>() == kRoundStages.at(static_cast<std::size_t>(stage))) round.stage = stage;
  }
  for (const Judgement judgement : {Judgement::kPass, Judgement::kFail}) {
    if (note.at("result").get<std::string>() == to_string(judgement)) round.judgement = judgement;
  }
  round.took = Duration(note.at("took_ns").get<std::int64_t>());
  round.summary = note.at("summary").get<std::string>();
  if (note.contains("cases")) round.cases = note["cases"].get<std::uint64_t>();
  if (note.contains("value")) round.value = note["value"].get<double>();
  round.failures = note.value("failures", std::vector<std::string>());
  return round;
}

// A round that began before the fault may have done all its work by then. So may one that began before the proof,
// unless it lasted to the fault's removal: the proof of a step comes only when the step ends.
bool began_during(const RecordedRound& round, const FaultRecord& fault) {
  return fault.proof != nullptr && round.start >= fault.from && round.start <= fault.removal() &&
         (round.start >= fault.proof->at || round.end() >= fault.removal());
}

class RoundJudge {
 public:
  RoundJudge(const History& history, const PassesOptions& options)
      : history_(history),
        options_(options),
        when_(options.when),
        faults_(options.when == When::kNoFault ? disturbing_faults(history) : fault_windows(history)),
        rounds_(rounds_of(history, options.test)) {
    for (Window& fault : faults_) fault.to += kRecoveryMargin;
    // Recordings up to 0.5.0 call such a round passed.
    for (RecordedRound& round : rounds_) {
      if (round.judgement != Judgement::kPass || round.cases >= rounds_.front().cases) continue;
      round.judgement = Judgement::kInconclusive;
      round.summary += "; fewer cases ran than in the first round";
    }
  }

  CheckResult judge() {
    const auto early =
        select([&](const auto& round) { return is_early(round) && round.judgement != Judgement::kPass; });
    if (!early.empty() && (!options_.is_command || when_ != When::kDuringFault)) {
      const char* const what = options_.is_command ? "it is false" : "the test does not pass";
      return conclude(Judgement::kInconclusive, fmt::format("{} before any fault: {}", what, early.front()->summary),
                      early);
    }
    const auto counted = select([&](const auto& round) { return counts(round); });
    for (const Judgement judgement : {Judgement::kFail, Judgement::kInconclusive}) {
      const auto found = select([&](const auto& round) { return counts(round) && round.judgement == judgement; });
      if (found.empty()) continue;
      if (options_.only_last) return conclude(judgement, "at the end: " + found.front()->summary, found);
      const char* const how = judgement == Judgement::kFail ? "failed" : "had no result";
      return conclude(judgement,
                      fmt::format("{} of {} rounds {}: {}", found.size(), counted.size(), how, found.front()->summary),
                      found);
    }
    if (const std::string_view gap = what_is_missing(); !gap.empty())
      return conclude(Judgement::kInconclusive, std::string(gap), {});
    if (options_.is_command) {
      if (counted.empty()) return conclude(Judgement::kInconclusive, "no round counts", {});
      const std::string which =
          options_.only_last ? "at the end" : fmt::format("{} rounds passed; the last", counted.size());
      return conclude(Judgement::kPass, fmt::format("{}: {}", which, counted.back()->summary), {});
    }
    std::uint64_t cases = 0;
    for (const RecordedRound* round : counted) cases += round->cases.value_or(0);
    const std::string basis =
        cases == 0 ? "by their exit codes; there is no JUnit report" : fmt::format("with {} test cases", cases);
    return conclude(Judgement::kPass, fmt::format("{} rounds passed, {}", counted.size(), basis), {});
  }

 private:
  using Rounds = std::vector<const RecordedRound*>;

  [[nodiscard]] Rounds select(const std::function<bool(const RecordedRound&)>& fits) const {
    Rounds selected;
    for (const RecordedRound& round : rounds_) {
      if (fits(round)) selected.push_back(&round);
    }
    return selected;
  }

  [[nodiscard]] bool is_early(const RecordedRound& round) const {
    return round.stage == TestRound::Stage::kFirst || (!faults_.empty() && round.end() < faults_.front().from);
  }

  // Null when the round ran outside every fault and its recovery.
  [[nodiscard]] const Window* fault_during(const RecordedRound& round) const {
    if (round.stage != TestRound::Stage::kRepeated) return nullptr;
    const auto found =
        std::ranges::find_if(faults_, [&](const Window& fault) { return fault.overlaps(round.start, round.end()); });
    return found == faults_.end() ? nullptr : &*found;
  }

  [[nodiscard]] bool counts(const RecordedRound& round) const {
    return when_ == When::kAlways || (fault_during(round) != nullptr) == (when_ == When::kDuringFault);
  }

  [[nodiscard]] std::string_view what_is_missing() const {
    if (options_.only_last) return rounds_.empty() ? "the round after recovery is missing" : "";
    if (rounds_.empty() || rounds_.front().stage != TestRound::Stage::kFirst) return "the first round is missing";
    if (rounds_.back().stage != TestRound::Stage::kLast) return "the round after recovery is missing";
    if (when_ != When::kDuringFault) return "";
    for (const FaultRecord& fault : fault_records(history_)) {
      if (std::ranges::any_of(rounds_, [&](const RecordedRound& round) { return began_during(round, fault); }))
        return "";
    }
    if (options_.is_command) return "no round began during a proven fault; lengthen the fault, or shorten the command";
    return "no round began during a proven fault; lengthen the fault, or shorten the test or its `every`";
  }

  [[nodiscard]] CheckResult conclude(Judgement judgement, std::string summary, const Rounds& shown) const {
    CheckResult result;
    result.judgement = judgement;
    result.summary = std::move(summary);
    result.operations = select([&](const auto& round) { return counts(round); }).size();
    for (const RecordedRound* round : shown) {
      if (judgement == Judgement::kFail)
        add_violation(result, ViolationClass::kOther, history_, round->start, round->end());
      const Window* const fault = fault_during(*round);
      add_finding(result, fmt::format("the round at {}{} took {}: {}", history_.when(round->start),
                                      fault == nullptr ? "" : ", during " + fault->what + ",", human(round->took),
                                      round->summary));
      for (const std::string& failure : round->failures) add_finding(result, "failed: " + failure);
    }
    return result;
  }

  const History& history_;
  const PassesOptions& options_;
  When when_;
  std::vector<Window> faults_;  // with their recovery
  std::vector<RecordedRound> rounds_;
};

}  // namespace

std::string TestRound::text() const {
  nlohmann::json note{{"stage", kRoundStages.at(static_cast<std::size_t>(stage))},
                      {"result", to_string(judgement)},
                      {"took_ns", took.count()},
                      {"summary", summary}};
  if (cases) note["cases"] = *cases;
  if (value) note["value"] = *value;
  if (!failures.empty()) note["failures"] = failures;
  return note.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::vector<RecordedRound> rounds_of(const History& history, const std::string& test) {
  const std::string subject = std::string(kTestRoundNote) + test;
  std::vector<RecordedRound> rounds;
  for (const Event& event : history.events) {
    if (event.kind == EventKind::kNote && event.subject == subject) rounds.push_back(round_in(event));
  }
  return rounds;
}

CheckResult check_passes(const History& history, const PassesOptions& options) {
  return RoundJudge(history, options).judge();
}

}  // namespace chamber
