#include "chaos/faults/clock_fault.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <ctime>

#include "chaos/fake_substrate.h"

namespace chamber {
namespace {

using std::chrono::hours;
using std::chrono::milliseconds;
using testing::HasSubstr;

class ClockFaultTest : public FaultTest {
 protected:
  std::unique_ptr<Fault> skewed(Duration by) {
    const auto time_of = [this](const std::string&) -> Result<std::int64_t> {
      return std::time(nullptr) + (hidden ? 0 : substrate_.clock_off_by / std::chrono::seconds(1));
    };
    return make_clock_fault({.name = "skew_clock",
                             .targets = {"vault-0"},
                             .values = {{"by", by}},
                             .time_to_live = milliseconds(300)},
                            substrate_, time_of)
        .value();
  }
  bool hidden = false;  // from the server
};

TEST_F(ClockFaultTest, IsProvenByWhatTheServerSaysAndEnds) {
  for (const auto& [by, seen] :
       {std::pair(Duration(hours(2)), "later than it is"), {Duration(-hours(2)), "earlier than it is"}}) {
    const auto fault = skewed(by);
    ASSERT_TRUE(fault->apply());
    const auto proof = fault->prove({});
    ASSERT_TRUE(proof) << proof.error().message();
    EXPECT_THAT(*proof, HasSubstr(seen));
    ASSERT_TRUE(fault->undo());
    EXPECT_EQ(substrate_.clock_off_by, Duration::zero());
  }
}

TEST_F(ClockFaultTest, IsNotProvenWhereTheServerSaysTheRightTime) {
  hidden = true;
  const auto fault = skewed(hours(2));
  ASSERT_TRUE(fault->apply());
  // It tells whole seconds, and the next one may begin before its answer is compared.
  EXPECT_THAT(fault->prove({}).error().message(), testing::ContainsRegex("its time is (0|-1) s off, and not 7200 s"));
}

TEST(ClockSkew, GrowsEvenlyUntilItIsThere) {
  const ClockSkew skew{.by = hours(1), .over = std::chrono::seconds(10)};
  EXPECT_EQ(skew.after(Duration::zero()), Duration::zero());
  EXPECT_EQ(skew.after(std::chrono::seconds(5)), std::chrono::minutes(30));
  EXPECT_EQ(skew.after(std::chrono::seconds(11)), hours(1));
}

}  // namespace
}  // namespace chamber
