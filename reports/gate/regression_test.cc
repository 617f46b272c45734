#include "reports/gate/regression.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace chamber {
namespace {

using testing::HasSubstr;

TEST(Regression, SaysHowManyRunsAreMissing) {
  const std::vector<Measured> three(3, {"failover/x", "outage w", "s", 1.0});
  const std::vector<Measured> nine(9, {"failover/x", "outage w", "s", 2.0});
  const auto few = differences(three, nine);
  ASSERT_EQ(few.size(), 1U);
  EXPECT_EQ(few[0].change, Change::kTooFewRuns);
  EXPECT_EQ(few[0].missing, 4U);
  EXPECT_THAT(few[0].text(), HasSubstr("failover/x: outage w"));
}

TEST(Regression, AShareIsComparedByWhatItLacks) {
  const auto change = [](double before, double after) {
    return differences(std::vector<Measured>(9, {"x", "availability", "%", before}),
                       std::vector<Measured>(9, {"x", "availability", "%", after}))
        .at(0)
        .change;
  };
  EXPECT_EQ(change(100, 91), Change::kWorse);
  EXPECT_EQ(change(99.99, 99.9), Change::kWorse);
  EXPECT_EQ(change(91, 100), Change::kBetter);
  EXPECT_EQ(change(100, 99.995), Change::kSame);
  EXPECT_EQ(change(80, 79), Change::kSame);
}

TEST(Regression, OfARateMoreIsBetter) {
  const std::vector<Measured> low(9, {"x", "capacity", "/s", 50});
  const std::vector<Measured> high(9, {"x", "capacity", "/s", 80});
  EXPECT_EQ(differences(low, high).at(0).change, Change::kBetter);
  EXPECT_EQ(differences(high, low).at(0).change, Change::kWorse);
}

}  // namespace
}  // namespace chamber
