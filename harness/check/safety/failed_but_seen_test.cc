// What a client noted as failed and others saw: each model says so, and only where it is so.
#include "harness/check/safety/failed_but_seen.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>

#include "harness/check/testing/test_histories.h"

namespace chamber {
namespace {

using testing::Contains;
using testing::HasSubstr;

CheckResult check_refused_writes(const History& history, Model model) {
  return check_linearizable(history, {.model = model, .limits = {.threads = 1}});
}

void expect_told(const History& history, Model model, std::string_view summary) {
  const CheckResult result = check_refused_writes(history, model);
  EXPECT_EQ(result.judgement, Judgement::kFail);
  EXPECT_EQ(result.summary, summary);
  EXPECT_THAT(result.evidence, Contains(HasSubstr("(timeout)")));
}

void time_out(HistoryBuilder& builder, std::uint32_t process, Function function, std::int64_t value,
              std::int64_t start) {
  const std::uint16_t timeout = builder.history().intern("timeout");
  builder.add("w", process, function, 0, value, start, start + 5, Outcome::kFail).error = timeout;
}

TEST(FailedButSeen, ARegisterShowsIt) {
  HistoryBuilder builder;
  time_out(builder, 1, Function::kWrite, 7, 0);
  builder.add("w", 2, Function::kRead, 0, 7, 10, 20);
  expect_told(builder.history(), Model::kRegister, "write(0, 7) had failed, and read(0) → 7 saw it");
}

TEST(FailedButSeen, ACompareAndSetSawIt) {
  HistoryBuilder builder;
  time_out(builder, 1, Function::kWrite, 7, 0);
  builder.add("w", 2, Function::kCas, 0, 8, 10, 20).expected = 7;
  builder.add("w", 2, Function::kRead, 0, 8, 30, 40);
  expect_told(builder.history(), Model::kRegister, "write(0, 7) had failed, and cas(0, 7 → 8) saw it");
}

TEST(FailedButSeen, ATextHasItInTheMiddle) {
  HistoryBuilder builder;
  builder.history().texts = {"one ", "two ", "three ", "one two three "};
  builder.add("w", 1, Function::kAppend, 0, kTextValue, 0, 5);
  time_out(builder, 2, Function::kAppend, kTextValue + 1, 10);
  builder.add("w", 1, Function::kAppend, 0, kTextValue + 2, 20, 25);
  builder.add("w", 3, Function::kRead, 0, kTextValue + 3, 30, 35);
  expect_told(builder.history(), Model::kKv, "append(0, \"two \") had failed, and read(0) → \"one two three \" saw it");
}

TEST(FailedButSeen, ASetShowsIt) {
  HistoryBuilder builder;
  builder.add("w", 1, Function::kAdd, 0, 3, 0, 5);
  time_out(builder, 1, Function::kAdd, 7, 10);
  Operation& read = builder.add("w", 2, Function::kRead, 0, std::nullopt, 20, 25);
  const std::array<std::int64_t, 2> shown = {3, 7};
  builder.history().set_payload(read, shown);
  expect_told(builder.history(), Model::kSet, "add(0, 7) had failed, and read(0) → [3 7] saw it");
}

TEST(FailedButSeen, AQueueGivesItAway) {
  HistoryBuilder builder;
  time_out(builder, 1, Function::kEnqueue, 7, 0);
  builder.add("w", 2, Function::kDequeue, 0, 7, 10, 20);
  expect_told(builder.history(), Model::kQueue, "enqueue(0, 7) had failed, and dequeue(0) → 7 saw it");
}

TEST(FailedButSeen, AnotherCauseIsNotMistakenForIt) {
  HistoryBuilder builder;
  time_out(builder, 1, Function::kWrite, 7, 0);
  builder.add("w", 1, Function::kWrite, 0, 7, 10, 15);
  builder.add("w", 1, Function::kWrite, 0, 8, 20, 25);
  builder.add("w", 2, Function::kRead, 0, 7, 30, 35);
  time_out(builder, 1, Function::kWrite, 9, 50);
  builder.add("w", 3, Function::kRead, 0, 9, 40, 45);
  const CheckResult result = check_refused_writes(builder.history(), Model::kRegister);
  EXPECT_EQ(result.judgement, Judgement::kFail);
  EXPECT_THAT(result.summary, HasSubstr("no order"));
}

}  // namespace
}  // namespace chamber
