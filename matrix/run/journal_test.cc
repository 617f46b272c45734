#include "matrix/run/journal.h"

#include <gtest/gtest.h>

#include "harness/base/whole_file.h"
#include "harness/history/test_files.h"

namespace chamber::matrix {
namespace {

TEST(JournalDirectory, MayHoldThePlatformFileOfAnAssessmentAndNothingElse) {
  for (const bool has_more : {false, true}) {
    const TestFolder folder;
    ASSERT_TRUE(write_whole(folder / "platform.yaml", "about: Ours.\n"));
    ASSERT_TRUE(!has_more || write_whole(folder / "notes.txt", "Ours.\n"));
    EXPECT_EQ(Journal::open(folder / ".", {"assess", "0"}, false).has_value(), !has_more);
  }
}

}  // namespace
}  // namespace chamber::matrix
