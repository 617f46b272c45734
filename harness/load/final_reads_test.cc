#include "harness/load/final_reads.h"

#include <gmock/gmock.h>

#include <vector>

#include "harness/base/eventually.h"

namespace chamber::load {
namespace {

TEST(FinalReads, GoOnBeyondThePatienceWhileTheyAreAnswered) {
  constexpr Duration kPatience = std::chrono::milliseconds(20);
  std::vector<std::size_t> asked;
  Instant previous_end = now();
  EXPECT_TRUE(run_final_reads(4, kPatience, {}, [&](std::size_t read, Deadline deadline) {
    EXPECT_GE(deadline.at(), previous_end + kPatience) << "an attempt was cut short";
    asked.push_back(read);
    EXPECT_TRUE(sleep_until(deadline.at(), {}));  // a server that needs all of its time
    previous_end = now();
    return FinalAttempt{asked.size() == 1 ? FinalAttempt::State::kPartlyDone : FinalAttempt::State::kDone};
  }));
  EXPECT_THAT(asked, testing::ElementsAre(0, 1, 2, 3, 0));
}

TEST(FinalReads, EndWithoutProgressAndNameTheLastAnswer) {
  const auto read_all = run_final_reads(2, std::chrono::milliseconds(50), {}, [](std::size_t read, Deadline) {
    return done_if(read == 0, {.error = "status 503", .node = "vault-1"});
  });
  ASSERT_FALSE(read_all);
  EXPECT_EQ(read_all.error().kind(), ErrorKind::kTimeout);
  EXPECT_THAT(read_all.error().message(),
              testing::HasSubstr("1 are left, and the last answer was: status 503 from vault-1"));
}

TEST(FinalReads, EndWhenTheRunIsStopped) {
  std::stop_source stop;
  const auto read_all = run_final_reads(9, std::chrono::minutes(1), stop.get_token(),
                                        [&](std::size_t, Deadline) { return done_if(stop.request_stop(), {}); });
  ASSERT_FALSE(read_all);
  EXPECT_THAT(read_all.error().message(), testing::HasSubstr("8 are left"));
}

}  // namespace
}  // namespace chamber::load
