#include "harness/load/session.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <vector>

#include "harness/load/test_workload.h"

namespace chamber::load {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

TEST(Session, RepeatsAFinalReadUntilItHasAnAnswer) {
  std::vector<std::uint64_t> asked;
  ScriptedWorkload workload([&](const Invocation& invocation, Deadline) -> Reply {
    EXPECT_EQ(invocation.function, Function::kRead);
    EXPECT_TRUE(invocation.final);
    asked.push_back(invocation.key);
    return {.outcome = asked.size() == 1 ? Outcome::kFail : Outcome::kOk};
  });
  ProcessNumbers numbers;
  Session session(nullptr, "test.scripted", numbers);
  const auto client = workload.client(0);
  ASSERT_TRUE(client);
  EXPECT_TRUE(session.look_at_last(**client, {.key = 3}, "a read", {}, Deadline::in(std::chrono::seconds(20))));
  EXPECT_THAT(asked, ElementsAre(3, 3));
}

TEST(Session, TellsWhichKeyHadNoAnswer) {
  ScriptedWorkload workload([](const Invocation& invocation, Deadline) -> Reply {
    if (invocation.key == 0) return {.outcome = Outcome::kOk};
    return {.outcome = Outcome::kFail, .error = "status 503", .node = "vault-1"};
  });
  ProcessNumbers numbers;
  Session session(nullptr, "test.scripted", numbers);
  const auto client = workload.client(0);
  ASSERT_TRUE(client);
  const auto looked = session.look_at_last(**client, {.key = 1}, "the final read of key 1", {},
                                           Deadline::in(std::chrono::milliseconds(50)));
  ASSERT_FALSE(looked);
  EXPECT_THAT(looked.error().message(), HasSubstr("the final read of key 1"));
  EXPECT_THAT(looked.error().message(), HasSubstr("vault-1: status 503"));
}

}  // namespace
}  // namespace chamber::load
