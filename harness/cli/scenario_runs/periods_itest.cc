// Actions on real servers report what happened between their start and their end.
#include <gmock/gmock.h>

#include <fstream>

#include "harness/check/windows.h"
#include "harness/cli/test_program.h"
#include "harness/history/reader.h"

namespace chamber::test {
namespace {

class PeriodsAtNight : public ProgramTest {
 protected:
  Ended run_scenario(const std::string& text) {
    std::ofstream(root_ / "period.yaml") << text;
    return chamber({"run", root_ / "period.yaml", "--out", run_directory()});
  }
  [[nodiscard]] fs::path run_directory() const { return root_ / "runs/period"; }
};

TEST_F(PeriodsAtNight, ACertificateThatExpiresDuringTheWatchFails) {
  const Ended ended = run_scenario(R"(
about: Listeners keep valid certificates while Vault is out of their agents' reach.
stack: {vault: {nodes: 1, certificates: pki, certificate_lifetime: 20s}, objectstore: 1}
load:
  - {workload: objectstore.put_get, rate: 10/s}
faults:
  - {at: 1s, do: vault.watch-certificates, for: 55s}
  - {at: 3s, do: partition, target: objectstore.all, to: vault.all, for: 32s}
duration: 60s
checks:
  - {upheld: vault.watch-certificates}
  - {availability: objectstore.put_get, at_least: 99%}
)");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_THAT(text_of(run_directory() / "verdict.json"),
              testing::ContainsRegex("broken at [^\"]*renewed in time: objectstore-0[^\"]*expired"));
}

TEST_F(PeriodsAtNight, AStepDownWithoutASuccessorIsProvenAndFails) {
  const Ended ended = run_scenario(R"(
about: Vault serves after a step-down although its standbys cannot write their audit logs.
stack: {vault: 3}
load:
  - {workload: vault.audited, rate: 20/s}
faults:
  - {at: 3s, do: vault.block-audit, target: vault.standby, for: 20s}
  - {at: 6s, do: vault.step-down}
duration: 35s
checks:
  - {outage: vault.audited, at_most: raft.election_budget}
  - {roles_changed: vault.leader}
)");
  EXPECT_THAT(ended.out, testing::ContainsRegex("fail +roles_changed")) << ended.err;
  EXPECT_THAT(
      text_of(run_directory() / "verdict.json"),
      testing::AllOf(testing::HasSubstr("2 of 2 faults are proven"), testing::HasSubstr("no node was vault.leader")));
}

TEST_F(PeriodsAtNight, AnActionThatTimesOutHasAnUnknownOutcomeAndItsRealStart) {
  const Ended ended = run_scenario(R"(
about: Vault rotates its database password while the database is frozen.
stack: {vault: 1, postgres: 1}
load: [{workload: vault.register, rate: 10/s}]
faults:
  - {at: 1s, do: pause, target: loadbalancer.all, for: 9s}
  - {at: 3s, do: vault.rotate-database-root}
duration: 12s
checks: [{linearizable: vault.register}]
)");
  EXPECT_THAT(ended.out + ended.err, testing::HasSubstr("vault.rotate-database-root: outcome unknown"));
  const std::vector<Window> faults = fault_windows(load_history(run_directory() / "history.bin").value());
  ASSERT_EQ(faults.size(), 2U);
  EXPECT_GE(faults[1].to - faults[1].from, std::chrono::seconds(5)) << "it lasts as long as its request waited";
}

}  // namespace
}  // namespace chamber::test
