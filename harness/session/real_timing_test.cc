#include "harness/session/real_timing.h"

#include <gmock/gmock.h>

#include "harness/session/named_stack.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

TEST(RealTiming, ACellsTimeoutsReplaceOnlyDefaults) {
  const auto overrides = [](const std::string& asked, const std::string& made) {
    const auto stack = language::stack_of({.file = "x.yaml", .text = "stack: {postgres: " + asked + "}"},
                                          language::standard_vocabulary());
    return cell_timing_overrides(stack.value(), stack_named("production", {made}).value());
  };
  EXPECT_THAT(overrides("3", "stack.postgres.patroni=4.1.5"), testing::ElementsAre("stack.postgres.ttl=20s"));
  EXPECT_THAT(overrides("{ttl: 30s}", "stack.postgres.patroni=4.1.5"), testing::IsEmpty());
  EXPECT_THAT(overrides("3", "stack.postgres.failsafe=true"), testing::IsEmpty());
}

}  // namespace
}  // namespace chamber
