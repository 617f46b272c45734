#include "harness/cell/access_table.h"

#include <gtest/gtest.h>

namespace chamber {
namespace {

TEST(AccessTable, IsHeldOnlyWhereSomebodyWasLetInAndSomebodyWasNot) {
  AccessTable table;
  EXPECT_FALSE(table.finding("").held);
  table.add("a", "of b", false, false);
  EXPECT_FALSE(table.finding("").held) << "a server that refuses everything proves nothing";
  table.add("a", "of a", true, true);
  EXPECT_TRUE(table.finding("").held);
}

TEST(AccessTable, MarksWhatIsWrongEitherWay) {
  AccessTable table;
  table.add("a", "rows of a", true, false);
  table.add("bb", "rows of a", false, true);
  table.add("bb", "rows of a", false, false);
  table.add("bb", "own", true, true);
  EXPECT_FALSE(table.finding("").held);
  EXPECT_EQ(table.finding("").seen,
            "a does not get at rows of a; bb gets at rows of a\n"
            "|    | own | rows of a |\n"
            "| a  |     | no!       |\n"
            "| bb | yes | 1 of 2!   |");
}

}  // namespace
}  // namespace chamber
