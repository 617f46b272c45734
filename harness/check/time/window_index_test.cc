#include "harness/check/time/window_index.h"

#include <gtest/gtest.h>

#include "harness/base/random.h"

namespace chamber {
namespace {

TEST(WindowIndex, AgreesWithComparingEveryWindow) {
  Random random(1);
  std::vector<Window> windows;
  WindowIndex index;
  for (Instant from; windows.size() < 100; from += Duration(random.below(20))) {
    windows.push_back({from, from + Duration(random.below(30)), ""});
    index.add(windows.back());
  }
  for (Instant start(Duration(-20)); start < Instant(Duration(1200)); start += Duration(1)) {
    const Instant end = start + Duration(random.below(10));
    std::vector<std::size_t> expected;
    for (std::size_t i = 0; i < windows.size(); ++i) {
      if (windows[i].overlaps(start, end)) expected.push_back(i);
    }
    std::vector<std::size_t> found;
    index.for_each(start, end, [&](std::size_t i) { found.push_back(i); });
    EXPECT_EQ(found, expected);
    EXPECT_EQ(index.overlaps(start, end), !expected.empty());
  }
}

}  // namespace
}  // namespace chamber
