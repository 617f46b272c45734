#include "chaos/faults/api_faults.h"

#include <gmock/gmock.h>

#include "chaos/fake_substrate.h"
#include "harness/cell/target_list.h"

namespace chamber {
namespace {

using testing::HasSubstr;

TEST_F(FaultTest, TheApiStopsInEitherWayAndReturns) {
  for (const auto& [how, seen] : {std::pair("drop", "time out"), {"refuse", "are refused"}}) {
    const auto fault = make(kStopApi, {{"how", std::string(how)}});
    ASSERT_TRUE(fault->apply());
    EXPECT_THAT(fault->prove({}).value(), HasSubstr(seen));
    EXPECT_FALSE(make(kStopApi)->apply()) << "a second one would prove nothing";
    ASSERT_TRUE(fault->undo());
    EXPECT_FALSE(substrate_.fake_api.outage);
  }
}

TEST_F(FaultTest, AnApiThatStillAnswersIsNotProvenStopped) {
  substrate_.fake_api.effective = false;
  const auto fault = make(kStopApi);
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(fault->prove({}).error().message(), HasSubstr("still reaches the Kubernetes API"));
}

TEST_F(FaultTest, ACutToTheApiIsProvenOnThatLinkAndCountsThePodsOwnPackets) {
  const auto fault =
      try_make({.name = "partition", .targets = {"vault-0"}, .others = {"vault-1", kKubernetesApi}}).value();
  EXPECT_THAT(fault->describe(), HasSubstr("Kubernetes API"));
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(fault->prove({}).value(), HasSubstr("vault-0 connected to kubernetes.api:443"));
  ASSERT_FALSE(substrate_.fake_links().connect_time("vault-0", kKubernetesApi, 443, Deadline::in(kTimeToLive)));
  EXPECT_THAT(fault->dropped_api_packets(), testing::ElementsAre(testing::Pair("vault-0", 1)));
  ASSERT_TRUE(fault->undo());
  EXPECT_EQ(substrate_.fake_links().active(), 0U);
}

}  // namespace
}  // namespace chamber
