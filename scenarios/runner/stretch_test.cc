#include "scenarios/runner/stretch.h"

#include <gmock/gmock.h>

#include "scenarios/words/words.h"

namespace chamber {
namespace {

TEST(Stretch, TimesOfFaultsAndTheWholeAreLonger) {
  const language::PlanRequest request{.file = "x.yaml", .text = R"(
name: x
about: A leader is lost.
stack: {vault: 3}
load: [{workload: vault.register, rate: 50/s, timeout: 2s}]
faults:
  - {at: 4s, do: kill, target: vault.leader, for: 10s}
  - {at: 20s, do: vault.step-down}
duration: 25s
checks: [{linearizable: vault.register}]
)"};
  const auto plan = language::make_plan(request, language::standard_vocabulary());
  ASSERT_TRUE(plan) << plan.error().message();
  const language::Plan longer = stretched(*plan, 26.0 / 6.0, "its time-outs are five times ours");
  EXPECT_EQ(longer.faults[0].at.value, std::chrono::milliseconds(17333));
  EXPECT_EQ(longer.faults[0].length->value, std::chrono::milliseconds(43333));
  EXPECT_FALSE(longer.faults[1].length);
  EXPECT_EQ(longer.duration.value, std::chrono::milliseconds(108333));
  EXPECT_THAT(longer.duration.source.text(), testing::HasSubstr("× 4.3: its time-outs"));
  EXPECT_EQ(longer.load[0].timeout.value, std::chrono::seconds(2));
}

TEST(Stretch, LimitsThatAreWrittenAsDurationsFollow) {
  const auto plan =
      language::make_plan({.file = "scenarios/failover/vault-quorum-lost-and-back.yaml",
                           .overrides = {"checks=[{outage: vault.register, at_most: 16s, total: raft.election_budget}, "
                                         "{latency: vault.register, p99: 1s}]",
                                         "fails_when.checks=[outage]"}},
                          language::standard_vocabulary());
  ASSERT_TRUE(plan) << plan.error().message();
  const language::Plan longer = stretched(*plan, 4, "slower");
  EXPECT_EQ(longer.checks[0].parameters.get<language::Budget>("at_most")->fixed, std::chrono::seconds(64));
  EXPECT_EQ(longer.checks[0].parameters.get<language::Budget>("total")->name, "raft.election_budget");
  EXPECT_EQ(*longer.checks[1].parameters.get<Duration>("p99"), std::chrono::seconds(1));
}

}  // namespace
}  // namespace chamber
