#include "harness/check/noise/free_clients.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "harness/check/run_checks.h"
#include "harness/check/service/availability.h"
#include "harness/check/service/latency.h"
#include "harness/check/testing/test_histories.h"
#include "harness/history/begun.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;
using testing::HasSubstr;

struct Crowd {
  std::int64_t clients = 4;
  std::int64_t takes = 5;  // ms, an answer
  std::int64_t still_from = 0;
  std::int64_t still_to = 0;  // nobody is answered between
};

constexpr std::int64_t kPatience = 2000;  // of a client, and of one that waits for a client

// What so many clients of an open loop record at 200 operations a second for 20 s: each takes the next operation when
// it is free.
History record(const Crowd& crowd) {
  HistoryBuilder builder;
  const std::uint16_t not_begun = builder.history().intern(kNotBegun);
  const std::uint16_t timeout = builder.history().intern("timeout");
  std::vector<std::int64_t> free_at(static_cast<std::size_t>(crowd.clients));
  std::uint32_t number = 0;
  for (std::int64_t at = 0; at < 20'000; at += 5) {
    const auto client = std::ranges::min_element(free_at);
    const std::int64_t start = std::max(at, *client);
    const bool late = start - at > kPatience;
    std::int64_t end = late ? start : start + crowd.takes;
    bool served = !late;
    if (!late && end > crowd.still_from && start < crowd.still_to) {
      served = crowd.still_to + crowd.takes <= start + kPatience;
      end = served ? crowd.still_to + crowd.takes : start + kPatience;
    }
    Operation& operation = builder.add("w", number++, Function::kWrite, 0, 1, start, end,
                                       served ? Outcome::kOk
                                       : late ? Outcome::kFail
                                              : Outcome::kUnknown);
    operation.intended = at_ms(at);
    if (!served) operation.error = late ? not_begun : timeout;
    *client = end;
  }
  return builder.history();
}

Verdict judge_clients(const History& history) {
  const std::vector<Check> checks{
      {"availability w", [](const History& h) { return check_availability(h, {.workload = "w", .at_least = 0.95}); },
       true},
      {"latency w", [](const History& h) { return check_latency(h, {.workload = "w", .at_most = milliseconds(100)}); },
       true}};
  return run_checks(history, checks);
}

TEST(FreeClients, WhoeverAsksAServiceThatStandsStillWaitsForTheService) {
  const History history = record({.still_from = 4000, .still_to = 12'000});
  const auto never =
      std::ranges::count_if(history.operations, [&](const Operation& o) { return !has_begun(history, o); });
  EXPECT_GT(never, 1000);
  const Verdict verdict = judge_clients(history);
  EXPECT_EQ(verdict.results[2].judgement, Judgement::kFail);
  EXPECT_THAT(verdict.results[2].summary, HasSubstr("of 4000 operations were served: 7"));
  EXPECT_EQ(verdict.results[3].judgement, Judgement::kFail);
}

TEST(FreeClients, WhereOthersAreAnsweredItWaitsForTheHarness) {
  const Verdict verdict = judge_clients(record({.takes = 40}));
  for (const std::size_t check : {2, 3}) {
    EXPECT_EQ(verdict.results[check].judgement, Judgement::kInconclusive);
    EXPECT_THAT(verdict.results[check].summary, HasSubstr("too few clients"));
  }
  EXPECT_EQ(verdict.results[1].check, "harness in time");
  EXPECT_THAT(verdict.results[1].summary, HasSubstr("had to wait for a client while others were answered"));
}

TEST(FreeClients, AServiceThatIsTooSlowByItselfFailsHoweverManyClientsThereAre) {
  EXPECT_EQ(judge_clients(record({.takes = 300})).results[3].judgement, Judgement::kFail);
  EXPECT_EQ(judge_clients(record({.clients = 500, .takes = 300})).results[3].judgement, Judgement::kFail);
}

TEST(FreeClients, ChangesNothingWhereThereAreEnough) {
  const History history = record({.clients = 500, .still_from = 4000, .still_to = 5000});
  const FreeClients free = with_free_clients(history);
  EXPECT_EQ(free.waited, 0U);
  EXPECT_EQ(free.history.operations.size(), history.operations.size());
}

}  // namespace
}  // namespace chamber
