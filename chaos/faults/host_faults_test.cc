#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/fake_substrate.h"
#include "chaos/faults/start_failure.h"
#include "harness/base/eventually.h"

namespace chamber {
namespace {

using testing::HasSubstr;

using HostFaultTest = FaultTest;

TEST_F(HostFaultTest, AKubernetesNodeStandsStillAndGoesOn) {
  const auto fault = make("pause_node");
  ASSERT_TRUE(fault->apply());
  const auto proof = fault->prove({});
  ASSERT_TRUE(proof) << proof.error().message();
  EXPECT_THAT(*proof, HasSubstr("host with vault-0, vault-1: 40 processes before, 40 now, scheduled 0 times"));
  ASSERT_TRUE(fault->undo());
  EXPECT_TRUE(substrate_.fake_pods().host.answers);
  EXPECT_TRUE(fault->restarted().empty()) << "they are the same processes";
}

TEST_F(HostFaultTest, AKubernetesNodeThatIsStoppedComesBackWithItsPods) {
  const auto fault = make("stop_node");
  ASSERT_TRUE(fault->apply());
  const auto proof = fault->prove({});
  ASSERT_TRUE(proof) << proof.error().message();
  EXPECT_THAT(*proof, HasSubstr("40 processes before, 0 now"));
  ASSERT_TRUE(fault->undo());
  const std::vector<std::string> both{"vault-0", "vault-1"};
  EXPECT_EQ(substrate_.fake_pods().came_back, both) << "not only the target";
  EXPECT_EQ(fault->restarted(), both);
}

TEST_F(HostFaultTest, APodThatDoesNotStartAfterItsNodeIsLeftToTheChecks) {
  substrate_.never_starts = "vault-0";
  const auto fault = make("stop_node");
  ASSERT_TRUE(fault->apply());
  const Result<void> undone = fault->undo();
  ASSERT_FALSE(undone);
  EXPECT_TRUE(is_start_failure(undone.error()));
}

TEST_F(HostFaultTest, ADrainRepeatsARefusedEviction) {
  FakePods& pods = substrate_.fake_pods();
  const auto drain = make("drain");
  ASSERT_TRUE(drain->apply());
  pods.may = 1;
  ASSERT_TRUE(drain->prove({}));
  ASSERT_TRUE(eventually({"the second eviction", Deadline::in(std::chrono::seconds(30))}, [&]() -> Result<void> {
    if (pods.may == 0) return {};
    return fail(ErrorKind::kUnavailable, "it was not requested");
  }));
  ASSERT_TRUE(drain->undo());
  EXPECT_THAT(drain->restarted(), testing::ElementsAre("vault-0", "vault-1"));
  EXPECT_TRUE(drain->findings().front().held);
  EXPECT_THAT(drain->findings().front().seen, HasSubstr("vault-1 was evicted after"));
}

TEST_F(HostFaultTest, AKubernetesNodeThatGoesOnProvesNothing) {
  std::stop_source stopped;  // as at the end of the run: it looks once
  stopped.request_stop();
  substrate_.fake_pods().effective = false;
  for (const char* kind : {"pause_node", "stop_node"}) {
    const auto fault = make(kind);
    ASSERT_TRUE(fault->apply());
    EXPECT_FALSE(fault->prove(stopped.get_token())) << kind;
    ASSERT_TRUE(fault->undo());
  }
  substrate_.fake_pods().effective = true;
  substrate_.fake_pods().host.answers = false;
  const auto fault = make("stop_node");
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(fault->prove({}).error().message(), HasSubstr("did not answer before either"));
}

class HostLinkTest : public FaultTest {
 protected:
  HostLinkTest() { substrate_.fake_pods().spread = true; }
  FakeLinks& links_ = substrate_.fake_pods().host_links;
};

TEST_F(HostLinkTest, AKubernetesNodeIsCutFromAllOthersAndItsPodsFromTheirs) {
  const auto fault = make("partition_node");
  EXPECT_EQ(fault->describe(), "partition_node vault-0");
  ASSERT_TRUE(fault->apply());
  EXPECT_EQ(links_.active(), 2U) << "each direction";
  const auto proof = fault->prove({});
  ASSERT_TRUE(proof) << proof.error().message();
  EXPECT_THAT(*proof, HasSubstr("host > control, control > host, host > host-2, host-2 > host"));
  EXPECT_THAT(*proof, HasSubstr("; host has vault-0;"));
  EXPECT_THAT(*proof,
              HasSubstr("vault-0 connected to vault-1:8200 in 1.00ms before the fault, and now cannot within 250ms"));
  ASSERT_TRUE(fault->undo());
  EXPECT_EQ(links_.active(), 0U);
  EXPECT_EQ(substrate_.fake_links().active(), 0U) << "the pods' own were left alone";
}

TEST_F(HostLinkTest, TheOtherSideAndTheDirectionCanBeNamed) {
  const auto cut = [this](const std::string& direction) {
    auto fault = try_make({.name = "partition_node",
                           .targets = {"vault-0"},
                           .values = {{"direction", direction}},
                           .others = {"vault-1"}});
    EXPECT_TRUE(fault && (*fault)->apply() && (*fault)->prove({}) && (*fault)->undo());
    return links_.ends_of_last();
  };
  EXPECT_EQ(cut("in"), FakeLinks::Ends({"host-2"}, {"host"}));
  EXPECT_EQ(cut("out"), FakeLinks::Ends({"host"}, {"host-2"}));
  substrate_.fake_pods().spread = false;
  const auto same = try_make({.name = "partition_node", .targets = {"vault-0"}, .others = {"vault-1"}});
  EXPECT_THAT((*same)->apply().error().message(), HasSubstr("no other Kubernetes node on the other side"));
  EXPECT_EQ(make("loss_node", {{"share", 0.0}})->apply().error().kind(), ErrorKind::kInput);
}

TEST_F(HostLinkTest, PacketsBetweenKubernetesNodesAreLost) {
  const auto fault = make("loss_node", {{"share", 0.3}, {"direction", "in"}});
  ASSERT_TRUE(fault->apply());
  const auto proof = fault->prove({});
  ASSERT_TRUE(proof) << proof.error().message();
  EXPECT_THAT(*proof, HasSubstr("control > host, host-2 > host"));
  ASSERT_TRUE(fault->undo());
}

TEST_F(HostLinkTest, ACutThatIsNoneIsNotProven) {
  links_.effective = false;
  for (const auto& [kind, link] : {std::pair("partition_node", Values{}), {"loss_node", {{"share", 0.3}}}}) {
    const auto fault = make(kind, link);
    EXPECT_FALSE(fault->prove({})) << kind << " was not done";
    ASSERT_TRUE(fault->apply());
    EXPECT_FALSE(fault->prove({})) << kind;
    ASSERT_TRUE(fault->undo());
  }
  links_.open = false;
  EXPECT_THAT(make("partition_node")->apply().error().message(), HasSubstr("did not reach control before either"));
}

TEST_F(HostLinkTest, HalfACutIsNone) {
  links_.refused = 2;
  EXPECT_FALSE(make("partition_node")->apply());
  EXPECT_EQ(links_.active(), 0U);
}

class ZoneFaultTest : public HostLinkTest {
 protected:
  ZoneFaultTest() { pods_.places = {{"control", {"", true}}, {"host", {"zone-a"}}, {"host-2", {"zone-a"}}}; }
  std::unique_ptr<Fault> of_zone(const std::string& kind) { return make(kind, {{"scope", "zone"}}); }
  FakePods& pods_ = substrate_.fake_pods();
};

TEST_F(ZoneFaultTest, AllNodesStopAtOnce) {
  std::atomic<int> stopping = 0;
  pods_.on_stop = [&](const std::string&) {
    ++stopping;
    return eventually({"the other node", Deadline::in(std::chrono::seconds(30))}, [&]() -> Result<void> {
      if (stopping == 2) return {};
      return fail(ErrorKind::kUnavailable, "it is not being stopped");
    });
  };
  const auto fault = of_zone("stop_node");
  EXPECT_EQ(fault->describe(), "stop_node vault-0 (zone)");
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(fault->prove({}).value(), testing::AllOf(HasSubstr("all of zone-a: "), HasSubstr("host-2 with vault-1")));
  ASSERT_TRUE(fault->undo());
  EXPECT_THAT(fault->restarted(), testing::ElementsAre("vault-0", "vault-1"));
}

TEST_F(ZoneFaultTest, HalfAZoneIsStartedAgain) {
  pods_.on_stop = [](const std::string& host) -> Result<void> {
    if (host == "host") return fail(ErrorKind::kHarness, "Docker refuses");
    return {};
  };
  EXPECT_FALSE(of_zone("stop_node")->apply());
  EXPECT_THAT(pods_.came_back, testing::ElementsAre("vault-1"));
}

TEST_F(ZoneFaultTest, APartitionKeepsTheLinksInsideTheZone) {
  const auto cut_off = [this](const std::unique_ptr<Fault>& fault) {
    EXPECT_TRUE(fault->apply() && fault->undo());
    return links_.ends_of_last();
  };
  EXPECT_EQ(cut_off(of_zone("partition_node")), FakeLinks::Ends({"control"}, {"host", "host-2"}));
  const FakeLinks::Ends one_node({"control", "host-2"}, {"host"});
  EXPECT_EQ(cut_off(make("partition_node")), one_node);
  pods_.places["host-2"].zone = "zone-b";
  EXPECT_EQ(cut_off(of_zone("partition_node")), one_node);
  pods_.places.clear();
  EXPECT_EQ(cut_off(of_zone("partition_node")), one_node) << "each node is a zone of its own";
}

TEST_F(ZoneFaultTest, ADrainRespectsTheBudgetAcrossTheZone) {
  const auto drain = of_zone("drain");
  ASSERT_TRUE(drain->apply());
  EXPECT_THAT(drain->prove({}).value(), HasSubstr("host and host-2 take no pods; vault-0 evicted; vault-1 refused"));
  ASSERT_TRUE(drain->undo());
}

TEST_F(ZoneFaultTest, TheControlPlaneIsNoTarget) {
  pods_.places["host"].is_control_plane = true;
  for (const char* const kind : {"pause_node", "stop_node", "partition_node", "loss_node"}) {
    const Result<void> applied = make(kind, {{"share", 0.3}})->apply();
    ASSERT_FALSE(applied) << kind;
    EXPECT_THAT(applied.error().message(), HasSubstr("never done to the control-plane node"));
  }
  EXPECT_EQ(links_.active(), 0U);
}

}  // namespace
}  // namespace chamber
