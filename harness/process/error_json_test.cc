#include "harness/process/error_json.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>

#include "harness/base/not_run.h"

namespace chamber {
namespace {

TEST(ErrorJson, OnlyTheCauseMakesAnErrorARefusal) {
  const Error refusal = error_from_json(error_to_json(fail_not_run("it has {} nodes", 2).error().context("starting")));
  EXPECT_EQ(refusal.message(), "starting: not run: it has 2 nodes");
  ASSERT_NE(refusal.cause<NotRun>(), nullptr);
  EXPECT_EQ(refusal.cause<NotRun>()->why, "it has 2 nodes");

  const Error other = error_from_json(error_to_json({ErrorKind::kTimeout, "not run: a command printed this"}));
  EXPECT_EQ(other.kind(), ErrorKind::kTimeout);
  EXPECT_EQ(other.cause<NotRun>(), nullptr);
}

TEST(ErrorJson, AParentReadsTheErrorOfItsChild) {
  const std::filesystem::path log = fmt::format("{}/error-json-{}.log", testing::TempDir(), getpid());
  const Error error(ErrorKind::kInput, "no such scenario");
  ASSERT_TRUE(write_error_for_parent(error));
  EXPECT_FALSE(error_of_child(log));

  setenv(kErrorFileVariable, error_file_beside(log).c_str(), 1);
  EXPECT_TRUE(write_error_for_parent(error));
  unsetenv(kErrorFileVariable);
  const std::optional<Error> read = error_of_child(log);
  std::filesystem::remove(error_file_beside(log));
  ASSERT_TRUE(read);
  EXPECT_EQ(read->kind(), ErrorKind::kInput);
  EXPECT_EQ(read->message(), "no such scenario");
}

}  // namespace
}  // namespace chamber
