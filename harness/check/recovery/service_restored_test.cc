#include "harness/check/recovery/service_restored.h"

#include <gtest/gtest.h>

#include "harness/check/testing/test_histories.h"

namespace chamber {
namespace {

TEST(ServiceRestored, AFinalReadThatChamberCutShortIsNotTheServersFailure) {
  HistoryBuilder run;
  for (std::int64_t at = 0; at < 10'000; at += 50) run.add("users", 1, Function::kAdd, 0, at, at, at + 5);
  std::int64_t at = 12'000;
  for (std::uint64_t key = 0; key < 7; ++key, at += 8000)
    run.add("users", 2, Function::kRead, key, {}, at, at + 8000).final = true;
  run.add("users", 2, Function::kRead, 7, {}, at, at + 4000, Outcome::kFail).final = true;
  EXPECT_EQ(check_service_restored(run.history(), "users").judgement, Judgement::kInconclusive);
  run.add("users", 2, Function::kRead, 7, {}, at + 4000, at + 14'000, Outcome::kFail).final = true;
  EXPECT_EQ(check_service_restored(run.history(), "users").judgement, Judgement::kFail);
}

}  // namespace
}  // namespace chamber
