// Whole runs and examinations on a fake cluster.
#include <gmock/gmock.h>
#include <signal.h>

#include "chaos/fake_substrate.h"
#include "fixtures/platform/examination.h"
#include "scenarios/runner/runner.h"

namespace chamber {
namespace {

class ScriptedComponent final : public Component {
 public:
  [[nodiscard]] std::string name() const override { return "vault"; }
  [[nodiscard]] EngineInfo engine() const override { return {}; }
  Result<std::vector<NodeSpec>> nodes() override { return std::vector<NodeSpec>(); }
  void plan(TaskGraph&) override {}
  Duration healing_time() override { return {}; }
  Result<void> recover(const std::string& node, const TaskContext&) override {
    return fail(ErrorKind::kTimeout, "{} cannot rejoin", node);
  }
  Result<std::string> examine(const std::string& node, Deadline) override {
    return node == "vault-0" ? answer(++looks) : "it works";
  }

  std::function<Result<std::string>(int look)> answer = [](int) { return "it works"; };
  int looks = 0;
};

class Examination : public testing::Test {
 protected:
  using State = NodeHealth::State;

  Examination() {
    static const Definitions definitions = [] {
      Definition vault;
      vault.spec.name = "vault";
      vault.connection.emplace(Connection{
          .connect = [](const ConnectRequest&) -> MadeComponent { return std::make_unique<ScriptedComponent>(); },
          .grants = nullptr,
          .workloads = {}});
      return Definitions{vault};
    }();
    substrate_.are_pods = true;
    ConnectOptions options;
    options.found.emplace_back().component = "vault";
    platform_ = Platform::connect(definitions, options, substrate_).value();
  }
  ScriptedComponent& component() { return *platform_->find<ScriptedComponent>(); }
  NodeHealth first_node(const ExaminationOptions& options = {}) {
    return examine_nodes(substrate_, platform_->components(), options).value().at(0);
  }
  Result<RunOutcome> run_with(const std::string& kind) {
    language::Plan plan;
    language::FaultEntry& fault = plan.faults.emplace_back();
    fault.kind.value = kind;
    fault.target = {"vault.all", {}};
    const std::filesystem::path folder = testing::TempDir() + "chamber-examination-" + random_hex(8);
    std::filesystem::create_directories(folder);
    auto outcome = run_plan({plan, *platform_, folder / "history.bin", {}, [](const auto&, const auto&) {}});
    std::filesystem::remove_all(folder);
    return outcome;
  }

  static constexpr Duration kAmple = std::chrono::minutes(1);
  FakeSubstrate substrate_;
  std::unique_ptr<Platform> platform_;
};

TEST_F(Examination, AsksAHealthyNodeOnce) {
  EXPECT_EQ(first_node({.patience = kAmple}).state, State::kHealthy);
  EXPECT_EQ(component().looks, 1);
}

TEST_F(Examination, WaitsUntilARecoveryLasts) {
  component().answer = [](int look) -> Result<std::string> {
    if (look == 1 || look == 3) return fail(ErrorKind::kUnavailable, "it is starting");
    return "it works";
  };
  EXPECT_EQ(first_node({.patience = kAmple}).state, State::kHealthy);
  EXPECT_GT(component().looks, 4);
}

TEST_F(Examination, DoesNotWaitForANodeThatWasGivenUpNorAfterAStop) {
  component().answer = [](int) { return fail(ErrorKind::kUnavailable, "it is sealed"); };
  const NodeHealth health = first_node({.patience = kAmple, .given_up = {"vault-0"}});
  EXPECT_EQ(health.state, State::kUnhealthy);
  EXPECT_THAT(health.seen, testing::StartsWith("it is sealed"));
  EXPECT_EQ(component().looks, 1);
  std::stop_source stop;
  stop.request_stop();
  EXPECT_FALSE(examine_nodes(substrate_, platform_->components(), {.patience = kAmple, .stop = stop.get_token()}));
}

TEST_F(Examination, DoesNotBlameANodeForTheHarness) {
  component().answer = [](int) { return fail(ErrorKind::kHarness, "no more file descriptors"); };
  EXPECT_EQ(first_node().state, State::kUnknown);
}

TEST_F(Examination, LeavesADeadServerDead) {
  ASSERT_TRUE(substrate_.signal_all("vault-0", SIGKILL));
  EXPECT_EQ(first_node().state, State::kDown);
  EXPECT_FALSE(substrate_.state("vault-0", "vault").running);
}

TEST_F(Examination, TellsARestartLoopFromOneThatHasEnded) {
  int restarts = 2;
  bool loops = true;
  substrate_.fake_pods().sidecar_of = [&](const std::string& node) {
    if (node != "vault-0") return Restarts{"agent"};
    return Restarts{"agent", loops ? ++restarts : restarts, std::chrono::seconds(1), std::chrono::seconds(3)};
  };
  EXPECT_THAT(first_node().seen, testing::HasSubstr("agent is in a restart loop"));
  loops = false;
  EXPECT_EQ(first_node().state, State::kHealthy);
}

TEST_F(Examination, AServerThatKubernetesCannotStartFailsTheRunWithAVerdict) {
  substrate_.never_starts = "vault-0";
  const auto outcome = run_with("kill");
  ASSERT_TRUE(outcome) << outcome.error().message();
  EXPECT_EQ(outcome->verdict.overall, Judgement::kFail);
  EXPECT_THAT(outcome->verdict.results,
              testing::Contains(testing::Field(&CheckResult::summary, testing::StartsWith("1 of 2 nodes unhealthy"))));
}

TEST_F(Examination, AFaultThatStaysInPlaceIsNotTakenForASlowStart) {
  substrate_.fake_pods().uncordons = false;
  const auto outcome = run_with("drain");
  ASSERT_TRUE(outcome) << outcome.error().message();
  const auto proved = std::ranges::find(outcome->verdict.results, "faults proved", &CheckResult::check);
  ASSERT_NE(proved, outcome->verdict.results.end());
  EXPECT_EQ(proved->judgement, Judgement::kInconclusive);
  EXPECT_THAT(proved->evidence, testing::Contains(testing::HasSubstr("it stays cordoned")));
}

TEST_F(Examination, AContainerThatRestartedBeforeTheRunHasNotCrashedInIt) {
  substrate_.fake_pods().sidecar_of = [](const std::string&) { return Restarts{"agent", 1, kAmple, kAmple}; };
  const std::vector<CheckResult> results = run_with("pause").value().verdict.results;
  const auto crashed = std::ranges::find(results, "no server crashed", &CheckResult::check);
  ASSERT_NE(crashed, results.end());
  EXPECT_EQ(crashed->judgement, Judgement::kPass);
  EXPECT_THAT(crashed->evidence, testing::IsEmpty());
}

}  // namespace
}  // namespace chamber
