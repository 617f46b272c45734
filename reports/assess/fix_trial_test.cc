#include "reports/assess/fix_trial.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <random>

#include "reports/assess/fix_report.h"
#include "reports/assess/trial_loop.h"

namespace chamber {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class FixTrials : public testing::Test {
 protected:
  using Servers = std::function<FailureOutcome(const TrialRun&)>;

  static FailureOutcome down(double seconds, bool is_bound = false) {
    return {.failure = "", .about = "", .down_s = seconds, .is_lower_bound = is_bound, .lost = 0};
  }
  static FailureOutcome with_finding(AssessFinding::Kind kind, std::uint64_t lost = 0) {
    FailureOutcome run = down(2);
    run.lost = lost;
    run.findings.push_back({kind, "", ""});
    return run;
  }
  // The fix cures the failure "a".
  static Servers curing(const Servers& others) {
    return [others](const TrialRun& run) { return run.failure == "a" ? down(run.fix ? 10 : 30) : others(run); };
  }

  FixTrial tried(const Servers& servers) {
    const auto outcome_of = [&](const TrialRun& run) {
      FailureOutcome outcome = servers(run);
      outcome.about = outcome.failure = run.failure;
      return outcome;
    };
    std::vector<FailureOutcome> assessed;
    for (const std::string& failure : fixes_.front().failures) assessed.push_back(outcome_of({std::nullopt, failure}));
    runs_ = 0;
    const TrialRunner runner = [&](const std::vector<TrialRun>& runs) -> Result<std::vector<FailureOutcome>> {
      std::vector<FailureOutcome> outcomes;
      for (const TrialRun& run : runs) {
        if (++runs_ <= interrupt_after_) outcomes.push_back(outcome_of(run));
      }
      return outcomes;
    };
    return run_trials(fixes_, assessed, runner).value().front();
  }

  static std::string shown(const FixTrial& trial) {
    Assessment all;
    all.trials = {trial};
    Document document;
    add_trials(document, all);
    return to_terminal(document);
  }

  std::vector<FixProposal> fixes_{{.title = "x: 1", .failure = "a", .failures = {"a", "b"}}};
  int runs_ = 0;
  int interrupt_after_ = 1000;
};

TEST_F(FixTrials, RepeatOnlyTheirOwnFailureIfNoOtherDiffersAndShareTheRunsWithout) {
  const Servers servers = curing([](const TrialRun& run) { return down(run.fix ? 12 : 10); });
  EXPECT_EQ(tried(servers).verdict(), FixVerdict::kRecommended);
  EXPECT_EQ(runs_, 4 + 3 + 1);
  fixes_.push_back(fixes_.front());
  tried(servers);
  EXPECT_EQ(runs_, 2 * (4 + 1) + 3);
}

TEST_F(FixTrials, ShowBothFiguresOfATradeOff) {
  const FixTrial trial = tried([](const TrialRun& run) {
    if (run.failure == "b") return down(run.fix ? 35 : 0);
    return run.fix ? down(2) : with_finding(AssessFinding::Kind::kData, 21);
  });
  EXPECT_THAT(shown(trial), ContainsRegex("Trade-off: x: 1.*a +21 writes lost +none lost +better.*"
                                          "b +no outage +35[.0]* s +worse"));
  const nlohmann::json fix = trials_json({trial}).at(0);
  EXPECT_EQ(fix.at("recommended"), false);
  EXPECT_EQ(fix.at("without"), nlohmann::json({21, 21, 21, 21}));
  EXPECT_EQ(fix.at("with"), nlohmann::json({0, 0, 0, 0}));
}

TEST_F(FixTrials, TakeADifferenceBelowAFifthOrASecondForNone) {
  for (const auto& [without, with] : {std::pair(30.0, 25.0), {1.0, 0.1}}) {
    EXPECT_EQ(tried([&](const TrialRun& run) { return down(run.fix ? with : without); }).verdict(),
              FixVerdict::kDidNotHelp);
  }
}

TEST_F(FixTrials, LookForARareHarmTenTimesAndDoNotRecommendWhatMayCauseIt) {
  fixes_.front().may_cause = {"b"};
  const auto failing_over_in = [](std::size_t number) {
    return curing([number](const TrialRun& run) {
      return run.fix && run.number == number ? with_finding(AssessFinding::Kind::kStall) : down(2);
    });
  };
  const FixTrial rare = tried(failing_over_in(9));
  EXPECT_EQ(rare.verdict(), FixVerdict::kTradeOff);
  EXPECT_THAT(shown(rare), ContainsRegex("no failover +a failover in 1 of 10 +undecided +10 \\+ 10"));
  const FixTrial never = tried(failing_over_in(0));
  EXPECT_EQ(never.verdict(), FixVerdict::kRecommended);
  EXPECT_EQ(never.rows.at(1).with.size(), kMostTrialRuns);
  EXPECT_EQ(never.rows.at(1).without.size(), 1U);
}

TEST_F(FixTrials, TakeALowerBoundOnlyAsProofThatItsSideIsHigher) {
  const auto verdict = [&](bool is_bound_without, bool is_bound_with) {
    return tried([&](const TrialRun& run) { return run.fix ? down(10, is_bound_with) : down(30, is_bound_without); })
        .verdict();
  };
  EXPECT_EQ(verdict(true, false), FixVerdict::kRecommended);
  EXPECT_NE(verdict(false, true), FixVerdict::kRecommended);
  EXPECT_EQ(verdict(true, true), FixVerdict::kUndecided);
  EXPECT_EQ(runs_, 2 * (4 + 3));
  EXPECT_EQ(tried(curing([](const TrialRun& run) { return down(30, run.fix.has_value()); })).verdict(),
            FixVerdict::kTradeOff);
}

TEST_F(FixTrials, RecommendNothingThatWasNotAppliedOrNotFinished) {
  const Servers broken = [](const TrialRun& run) {
    return run.fix ? FailureOutcome{.failure = "", .about = "", .no_verdict = "error: no such key"} : down(30);
  };
  const FixTrial unapplied = tried(broken);
  EXPECT_EQ(unapplied.verdict(), FixVerdict::kNoVerdict);
  EXPECT_EQ(runs_, 4 + 3 + 1);
  EXPECT_THAT(shown(unapplied), HasSubstr("no such key"));
  EXPECT_EQ(tried(curing(broken)).verdict(), FixVerdict::kUndecided);
  interrupt_after_ = 4;
  EXPECT_EQ(tried(curing([](const TrialRun&) { return down(1); })).verdict(), FixVerdict::kNoVerdict);
}

TEST_F(FixTrials, NameTheFailuresThatWereNotTried) {
  fixes_.front().not_tried = {"c"};
  const FixTrial trial = tried(curing([](const TrialRun&) { return down(1); }));
  EXPECT_THAT(shown(trial), ContainsRegex("Recommended as far as it was tried: .*Not tried +It may have a cost at c"));
  EXPECT_THAT(shown(trial), Not(HasSubstr("Recommended:")));
  EXPECT_EQ(trials_json({trial}).at(0).at("recommended"), false);
}

TEST_F(FixTrials, SeldomRecommendAChangeThatDoesNothing) {
  fixes_.front().failures = {"a", "b", "c", "d", "e", "f"};
  std::seed_seq seed{7};
  std::mt19937 random(seed);
  int recommended = 0;
  for (int round = 0; round < 100; ++round) {
    const Servers noisy = [&](const TrialRun&) { return down(5 + static_cast<double>(random() % 1000) / 100); };
    if (tried(noisy).verdict() == FixVerdict::kRecommended) ++recommended;
  }
  EXPECT_LE(recommended, 8);
}

}  // namespace
}  // namespace chamber
