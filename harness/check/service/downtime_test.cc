// Histories whose downtime is known, and the properties of its definition.
#include "harness/check/service/downtime.h"

#include <gtest/gtest.h>

#include <cmath>

#include "harness/check/recovery/recovery.h"
#include "harness/check/recovery/served_again.h"
#include "harness/check/service/outage.h"
#include "harness/check/testing/made_up_load.h"
#include "harness/history/begun.h"

namespace chamber::downtime_test {
namespace {

using Load = MadeUpLoad;

CheckResult judged(const Load& load, Which which = Which::kAll) {
  return check_outage(load.history, {.workload = "w", .which = which, .at_most = Load::span(2)});
}

double longest(const Load& load, Which which = Which::kAll) {
  return judged(load, which).budget.value().observed;
}

double recovery(const Load& load) {
  const RecoveryOptions options{
      .workload = "w", .slower_than = Load::span(0.25), .at_most = Load::span(3), .least_operations = 1};
  return check_recovery(load.history, options).budget.value().observed;
}

Load::Filter one_in(std::uint32_t count) {
  return [=](const Operation& one) { return one.process % count == 0; };
}

TEST(Downtime, ABacklogBelongsToTheRecovery) {
  for (const double busy : {0.0, 0.3, 0.7}) {
    const Load load = Load(10).stall(6, 10, busy);
    EXPECT_NEAR(longest(load), 4, 0.1) << busy;
    EXPECT_NEAR(recovery(load), 3.75 / (1 - busy) - 3.75, 0.15) << busy;
  }
}

TEST(Downtime, ASecondStallInTheBacklogCounts) {
  const auto outages = find_outages(Load(50).stall(5, 9, 0.7).stall(16, 17.5, 0.7).history, {.workload = "w"});
  ASSERT_EQ(outages.size(), 2U);
  EXPECT_NEAR(seconds(outages[0].length()), 4, 0.02);
  EXPECT_NEAR(seconds(outages[1].to - Load::at(16)), 1.5, 0.02);
}

TEST(Downtime, ATrickleOfAnswersDoesNotEndIt) {
  EXPECT_GT(longest(Load(200).stall(5, 13, 0, std::not_fn(one_in(37)))), 7.4);
  const auto at_a_twentieth = [](Operation& one) {
    one.end = std::min(Load::at(13), one.end + 19 * (one.start - Load::at(5)));
  };
  EXPECT_GT(longest(Load(200).change(5, 13, Load::every, at_a_twentieth)), 7.4);
}

TEST(Downtime, RequestsThatHangOnTheOldLeaderDoNotProlongIt) {
  EXPECT_NEAR(longest(Load(50).slow(5, 5.2, 15).refuse(5.2, 8)), 3, 0.03);
}

TEST(Downtime, StraysDoNotTurnABacklogIntoAnOutage) {
  for (const std::uint32_t rate : {20U, 200U}) {
    EXPECT_NEAR(longest(Load(rate).stall(5, 9, 0.7).refuse(0, 30, one_in(99))), 4, 0.5) << rate;
    EXPECT_NEAR(longest(Load(rate).stall(5, 9, 0.7).slow(5, 5.1, 14)), 4, 0.2) << rate;
    EXPECT_NEAR(longest(Load(rate).refuse(5, 8).slow(8, 12, 0.7).refuse(11, 11.001)), 3.7, 0.2) << rate;
  }
}

TEST(Downtime, TwoRareWritesThatWaitTogetherAreAStall) {
  EXPECT_NEAR(longest(Load(2).stall(5.4, 7.8, 0, Load::writes)), 2.3, 0.01);
  EXPECT_NEAR(longest(Load(20, 100).stall(4.9, 14, 0, Load::writes)), 9, 0.1);
  EXPECT_GT(longest(Load(20, 100).stall(4.9, 14, 0, Load::writes).time_out(6)), 5.9);
  EXPECT_EQ(longest(Load(20, 100).slow(4.9, 14, 3, Load::writes)), 0) << "one after the other";
}

TEST(Downtime, RepeatedStallsJoinAtAnyRate) {
  for (const std::uint32_t rate : {2U, 4U, 6U, 100U}) {
    Load load(rate);
    for (int second = 5; second < 15; ++second) load.stall(second, second + 0.7);
    EXPECT_NEAR(longest(load), 9.7, 0.1) << rate;
  }
}

TEST(Downtime, ASlowTailIsNoneButALongPartialStallIs) {
  EXPECT_EQ(longest(Load(20).slow(0, 40, 0.8, one_in(5))), 0);
  EXPECT_GT(longest(Load(20).stall(5, 13, 0, one_in(5))), 7);
}

TEST(Downtime, TheJitterOfASlowServerIsNone) {
  const auto jitter = [](Operation& one) { one.end = one.start + Load::span(0.3 + 0.1 * (one.process * 5 % 13)); };
  for (const std::uint32_t rate : {4U, 50U}) {
    Load load = Load(rate).change(0, 40, Load::every, jitter);
    EXPECT_EQ(longest(load), 0) << rate;
    EXPECT_NEAR(longest(load.stall(10, 14)), 4, 1.2) << rate;
  }
  EXPECT_NEAR(longest(Load(20).stall(0, 4.5)), 4.5, 0.01) << "a stall before the first fault is not jitter";
}

TEST(Downtime, ASlowServerAndAProvenDelayAreNone) {
  EXPECT_EQ(longest(Load(20).slow(0, 40, 3)), 0);
  EXPECT_EQ(longest(Load(20, 2, "delay a").slow(5, 10, 0.9)), 0);
  EXPECT_NEAR(longest(Load(20, 2, "delay a").slow(5, 10, 0.9).stall(7, 10)), 3, 0.06);
  EXPECT_NEAR(longest(Load(20).slow(5, 10, 0.9)), 0.9, 0.05) << "nobody was answered for that long, once";
}

TEST(Downtime, OpeningAConnectionOverADelayedLinkIsNone) {
  Load load = Load(40, 2, "delay a").slow(5, 10, 0.49).slow(5.1, 6, 1.12);
  EXPECT_GT(longest(load), 0.6);
  Operation& probe = load.history.probes.emplace_back(load.history.operations[280]);
  probe.function = Function::kConnect;
  probe.end = probe.start + Load::span(0.66);
  EXPECT_EQ(longest(load), 0);
}

TEST(Downtime, NamesAKindOnlyIfOthersWereServed) {
  const auto kind = [](const Load& load) { return find_outages(load.history, {.workload = "w"}).at(0).kind; };
  EXPECT_EQ(kind(Load(20).refuse(5, 9, Load::writes)), "write");
  EXPECT_EQ(kind(Load(20).stall(5, 9, 0, Load::writes)), "write");
  EXPECT_EQ(kind(Load(20).refuse(5, 9)), std::nullopt);
  EXPECT_EQ(kind(Load(20).stall(5, 9).time_out(2)), std::nullopt);
  EXPECT_EQ(kind(Load(20, 1).refuse(5, 9)), std::nullopt);
}

TEST(Downtime, ALowLimitSeesAShortStall) {
  const Load load = Load(100).stall(5, 5.4);
  EXPECT_EQ(longest(load), 0);
  EXPECT_EQ(check_outage(load.history, {.workload = "w", .at_most = Load::span(0.2)}).judgement, Judgement::kFail);
}

TEST(Downtime, FailedReadsDoNotExplainFailedWrites) {
  const auto before_a_write = [](const Operation& one) { return one.process % 60 == 58; };
  EXPECT_GT(longest(Load(100, 60).refuse(5, 25, Load::writes).refuse(5, 25, before_a_write)), 19);
}

TEST(Downtime, StraysDoNotProlongItAtAnyRate) {
  for (const std::uint32_t rate : {20U, 200U, 2000U}) {
    EXPECT_NEAR(longest(Load(rate).refuse(5, 7).refuse(7, 25, one_in(99))), 2, 0.5) << rate;
    EXPECT_NEAR(recovery(Load(rate).refuse(5, 11).slow(25, 25 + 1.5 / rate, 0.3)), 1, 0.06) << rate;
  }
}

TEST(Downtime, FinalReadsAreNoService) {
  Load load(20);
  load.change(0, 40, std::not_fn(Load::writes), [](Operation& read) { read.final = true; });
  EXPECT_EQ(judged(load, Which::kReads).judgement, Judgement::kInconclusive);
}

TEST(Downtime, ServedAgainAndRecoveryIncludeTheStartOfTheNode) {
  const Load load = Load(20).refuse(5, 13.2);
  const CheckResult again = check_served_again(load.history, {.outage = {.workload = "w"}, .within = Load::span(2)});
  EXPECT_EQ(again.judgement, Judgement::kFail);
  EXPECT_DOUBLE_EQ(again.budget->observed, 3.2);
  EXPECT_DOUBLE_EQ(recovery(load), 3.2);
}

TEST(Downtime, AWaitInsideChamberCountsOnlyIfTheServerDoesNotAnswer) {
  const auto waiting = [](const Load::Filter& only) -> Load {
    return Load(50).slow(5, 13, 2, only).refuse(5, 13, only, kPoolExhausted);
  };
  EXPECT_EQ(longest(waiting(std::not_fn(one_in(5)))), 0);
  EXPECT_NEAR(longest(waiting(Load::every)), 8, 0.05);
  EXPECT_NEAR(longest(waiting(Load::writes)), 8, 0.05);
  EXPECT_NEAR(longest(waiting(std::not_fn(one_in(5))).slow(5, 13, 1.9)), 8, 0.05) << "slow answers hold the pool";
  const auto starts_late = [](Operation& one) {
    one.start += Load::span(3);
    one.end += Load::span(3);
  };
  EXPECT_EQ(longest(Load(50).change(5, 13, one_in(3), starts_late)), 0);
}

void for_random_cases(const std::function<void(Random&)>& test) {
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    for (int round = 0; round < kTwinRounds / 200 && !testing::Test::HasFailure(); ++round) {
      SCOPED_TRACE(testing::Message() << "seed " << seed << ", round " << round);
      test(random);
    }
  }
}

// Refuses, slows or stalls all requests, the writes or a random part, for up to 6 s. The baseline stays as it is.
void worsen(Load& load, Random& random) {
  const double from = 5 + 15 * random.unit();
  const double to = from + 6 * random.unit();
  const double part = random.unit();
  const std::vector<Load::Filter> filters = {Load::every, Load::writes,
                                             [&](const Operation&) { return random.chance(part); }};
  const Load::Filter& only = filters[random.below(filters.size())];
  const std::uint64_t how = random.below(3);
  if (how == 0) load.refuse(from, to, only);
  if (how == 1) load.slow(from, to, 3 * random.unit(), only);
  if (how == 2) load.stall(from, to, 0.6 * random.unit(), only);
}

Load troubled(Random& random) {
  const auto rate = static_cast<std::uint32_t>(2 + random.below(60));
  Load load(rate, static_cast<std::uint32_t>(2 + random.below(rate)));
  for (std::uint64_t left = 1 + random.below(3); left > 0; --left) worsen(load, random);
  return load;
}

// Paced as load::Probes does it.
Load& with_probes(Load& load, const std::function<bool(double)>& is_refused, double every = 0.5) {
  int served = 16;
  for (double at = 0.01; at < 40;) {
    Operation& probe = load.history.probes.emplace_back(load.history.operations.front());
    probe.function = Function::kConnect;
    probe.intended = probe.start = Load::at(at);
    probe.end = probe.start + Load::span(Load::kFast);
    probe.outcome = is_refused(at) ? Outcome::kFail : Outcome::kOk;
    served = probe.outcome == Outcome::kOk ? served + 1 : 0;
    at += served < 16 ? std::min(every / 4, 0.25) : every;
  }
  return load;
}

TEST(Downtime, SomeRefusedConnectionsCountForAllTheirTime) {
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    for (const auto& [share, rate] : {std::pair(0.5, 20), {0.34, 20}, {0.5, 2}, {0.34, 5}}) {
      int whole = 0;
      for (int round = 0; round < 100; ++round) {
        Load load = Load(rate).refuse(5, 10);
        with_probes(
            load, [&](double at) { return at >= 5 && at < 31 && (at < 10 || random.chance(share)); }, 10.0 / rate);
        whole += longest(load) > 21 ? 1 : 0;
        ASSERT_LT(longest(load), 26.1 + 2.0 / rate) << seed;
      }
      EXPECT_GE(whole, 85) << seed;  // the rest have 5 s without a refusal, by chance
    }
  }
}

TEST(DowntimeProperty, CleanOutagesStayApartAndAStrayProbeChangesNothing) {
  for_random_cases([](Random& random) {
    const double length = 0.8 + 3 * random.unit();
    const double period = length + 2 + 2 * random.unit();
    const double stray = 38 * random.unit();
    const bool hits_load = length < 1.8 || random.chance(0.5);
    Load load(20);
    for (int i = 0; i < 4 && hits_load; ++i) load.refuse(5 + i * period, 5 + i * period + length);
    with_probes(load, [&](double at) {
      const bool is_down = at >= 5 && at < 5 + 4 * period && std::fmod(at - 5, period) < length;
      return is_down || (at >= stray && at < stray + 0.125);
    });
    EXPECT_NEAR(longest(load), length, 0.8);
  });
}

TEST(DowntimeProperty, IsNeverShorterThanASilence) {
  for_random_cases([](Random& random) {
    const Load load = troubled(random);
    std::vector<Instant> answers = {Instant()};
    for (const Operation& one : load.history.operations) {
      if (one.outcome == Outcome::kOk) answers.push_back(one.end);
    }
    std::ranges::sort(answers);
    double silence = 0;
    for (const Operation& one : load.history.operations) {
      const auto next = std::ranges::upper_bound(answers, one.intended);
      if (next != answers.end()) silence = std::max(silence, seconds(*next - one.intended) - Load::kFast);
    }
    // Stray errors can be followed by an answer that is just in time.
    EXPECT_GE(std::max(longest(load), 2 * seconds(kDowntimePatience)), silence - 1e-6);
  });
}

TEST(DowntimeProperty, AWorseHistoryNeverShortensARecovery) {
  for_random_cases([](Random& random) {
    Load load = troubled(random);
    const double before = recovery(load);
    worsen(load, random);
    EXPECT_GE(recovery(load), before);
  });
}

TEST(DowntimeProperty, AWorseHistoryNeverShortensAnOutageOfFailures) {
  for_random_cases([](Random& random) {
    // A partial outage is a steady rate of failures, which more failures can break up. So these are complete.
    const auto rate = static_cast<std::uint32_t>(2 + random.below(60));
    Load load(rate, static_cast<std::uint32_t>(2 + random.below(rate)));
    for (std::uint64_t left = 1 + random.below(3); left > 0; --left) {
      const double from = 5 + 15 * random.unit();
      load.refuse(from, from + 6 * random.unit(), random.chance(0.5) ? Load::every : Load::writes);
    }
    const double before = longest(load);
    worsen(load, random);
    EXPECT_GE(longest(load), before);
  });
}

// This holds for each stall, not for two in a row: later answers can turn those into one stall and its backlog.
TEST(DowntimeProperty, AWorseHistoryNeverShortensAStall) {
  for_random_cases([](Random& random) {
    const double length = 1 + 5 * random.unit();
    Load load = Load(20).stall(10, 10 + length, 0, random.chance(0.5) ? Load::every : Load::writes);
    const double before = longest(load);
    for (int i = 0; i < 3; ++i) worsen(load, random);
    EXPECT_GE(longest(load), before - 0.1) << "one interval between writes";
  });
}

TEST(DowntimeProperty, AllIsNeverBetterThanOneKind) {
  for_random_cases([](Random& random) {
    const Load load = troubled(random);
    EXPECT_GE(longest(load), std::max(longest(load, Which::kReads), longest(load, Which::kWrites)));
  });
}

TEST(DowntimeProperty, RateAndShiftChangeItByAboutOneInterval) {
  for_random_cases([](Random& random) {
    const auto rate = static_cast<std::uint32_t>(2 + random.below(100));
    const double from = 10 + 3 * random.unit();
    const double to = from + 2 + 5 * random.unit();
    const double interval = 2.0 / rate + Load::kFast;  // of one kind
    EXPECT_NEAR(longest(Load(rate).refuse(from, to)), to - from, interval);
    EXPECT_NEAR(recovery(Load(rate).refuse(from, to)), to - 10, interval);
    EXPECT_NEAR(longest(Load(rate).stall(from, to, 0.9 * random.unit())), to - from, interval);
    EXPECT_NEAR(longest(Load(rate).stall(from, to).time_out(0.1 + 3 * random.unit())), to - from, interval);
  });
}

}  // namespace
}  // namespace chamber::downtime_test
