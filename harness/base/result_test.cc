#include "harness/base/result.h"

#include <gtest/gtest.h>

namespace chamber {
namespace {

struct SomeStatus {
  int status = 0;
};
struct SomeMark {};

TEST(ErrorTest, CausesSurviveContextAndOtherWords) {
  Result<int> failed = fail_because(SomeStatus{503}, ErrorKind::kUnavailable, "status {}\nbody", 503);
  const Error first = std::move(failed).context("reading").error();
  EXPECT_EQ(first.first_line(), "reading: status 503");
  EXPECT_EQ(first.cause<SomeMark>(), nullptr);

  const Error second = first.because(SomeMark{}).reworded(ErrorKind::kTimeout, "too late");
  EXPECT_EQ(second.kind(), ErrorKind::kTimeout);
  EXPECT_NE(second.cause<SomeMark>(), nullptr);
  ASSERT_NE(second.cause<SomeStatus>(), nullptr);
  EXPECT_EQ(second.cause<SomeStatus>()->status, 503);
  EXPECT_EQ(second.because(SomeStatus{404}).cause<SomeStatus>()->status, 404);
}

TEST(ErrorTest, AMessageThatIsMadeFromAnErrorKeepsItsCauses) {
  const Error inner = Error(ErrorKind::kSystem, "refused").because(SomeStatus{403});
  const Error outer = fail(ErrorKind::kInput, "{} of {}: {}", 2, "three", inner).error();
  EXPECT_EQ(outer.message(), "2 of three: refused");
  ASSERT_NE(outer.cause<SomeStatus>(), nullptr);
  EXPECT_EQ(outer.cause<SomeStatus>()->status, 403);
  EXPECT_EQ(fail(ErrorKind::kInput, "{}", inner.message()).error().cause<SomeStatus>(), nullptr);
}

}  // namespace
}  // namespace chamber
