#include "matrix/run/cpu_room.h"

#include <gtest/gtest.h>

namespace chamber::matrix {
namespace {

class CpuRoomTest : public testing::Test {
 protected:
  // Five seconds in which the cases use, and the machine has idle, so many cores.
  void pass(CpuRoom& room, double own, double idle) {
    for (int i = 0; i < 5; ++i) {
      last_ = {last_.at + std::chrono::seconds(1), last_.own_s + own, last_.idle_s.value_or(0) + idle};
      room.note(last_);
    }
  }

  int start_all_that_fit(CpuRoom& room) const {
    int started = 0;
    for (; room.has_room(last_.at, started); ++started) room.started(last_.at);
    return started;
  }

  CpuReading last_{now(), 0, 0};
};

TEST_F(CpuRoomTest, StartsOneCaseForEachFreeCore) {
  CpuRoom room(8);
  EXPECT_EQ(start_all_that_fit(room), 8);
  pass(room, 4.5, 3.5);
  EXPECT_EQ(start_all_that_fit(room), 3);
  EXPECT_FALSE(room.has_room(last_.at, 0)) << "the last starts are not measured yet";
}

TEST_F(CpuRoomTest, WaitsForStartUpsAndNotForWaitingCases) {
  CpuRoom room(2);
  pass(room, 1.8, 0.2);
  EXPECT_FALSE(room.has_room(last_.at, 1));
  pass(room, 0.6, 1.4);
  EXPECT_TRUE(room.has_room(last_.at, 1));
  EXPECT_FALSE(room.has_room(last_.at, 2)) << "both may have their next burst at once";
}

TEST_F(CpuRoomTest, CountsOtherProgramsAndTheLimitOfAContainer) {
  CpuRoom room(2);
  pass(room, 0.2, 0.3);
  EXPECT_FALSE(room.has_room(last_.at, 0));
  pass(room, 1.5, 30);
  EXPECT_FALSE(room.has_room(last_.at, 0));
}

TEST_F(CpuRoomTest, OneCoreCarriesSeveralWaitingCases) {
  CpuRoom room(1);
  pass(room, 0.3, 0.7);
  EXPECT_EQ(start_all_that_fit(room), 1);
}

}  // namespace
}  // namespace chamber::matrix
