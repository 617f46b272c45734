// Real servers that a run leaves broken.
#include <gmock/gmock.h>

#include "harness/cli/test_program.h"

namespace chamber::test {
namespace {

class UnhealthyNodesAtNight : public ProgramTest {
 protected:
  // The summary of `nodes recovered`, which must fail the run.
  std::string failure_of(const std::string& scenario) {
    const Ended ended = chamber({"run", write("nodes.yaml", scenario), "--out", root_ / "runs/nodes"});
    EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
    const auto verdict = nlohmann::json::parse(text_of(root_ / "runs/nodes/verdict.json"));
    for (const nlohmann::json& result : verdict.at("results")) {
      if (result.at("check") == "nodes recovered") return result.at("summary");
    }
    return "";
  }
};

TEST_F(UnhealthyNodesAtNight, AStandbyWhoseWalWasRemoved) {
  EXPECT_THAT(failure_of(R"(about: A standby follows again after the primary has removed its WAL.
stack:
  postgres: {nodes: 2, replication: asynchronous, parameters: {max_slot_wal_keep_size: 32MB, wal_keep_size: 16MB}}
  dcs: 1
  loadbalancer: 1
load: [{workload: postgres.append, rate: 20/s, keys: 10, timeout: 2s}]
faults:
  - {at: 2s, do: partition, target: postgres.replica, to: postgres.primary, for: 22s}
  - {at: 3s, do: postgres.write-log, per_second: 8MiB, for: 20s}
duration: 38s
checks: [{outage: postgres.append, at_most: 3s}]
)"),
              testing::ContainsRegex("1 of 4 nodes unhealthy.*bytes of WAL behind"));
}

// Crash recovery takes both nodes to the start of the same WAL segment, so the diverged one can stream.
TEST_F(UnhealthyNodesAtNight, AStandbyThatStreamsAnotherTimelineOfTheSameNumber) {
  EXPECT_THAT(failure_of(R"(about: The second primary dies before the first one has returned.
stack: {postgres: {nodes: 2, replication: asynchronous}, dcs: 1, loadbalancer: 1}
load: [{workload: postgres.append, rate: 20/s, keys: 10, timeout: 2s}]
faults:
  - {at: 2s, do: kill, target: postgres.primary, for: 15s}
  - {at: 2s, when: postgres.promoted, within: 12s, after: 2s, do: kill, target: postgres.event_node, for: 16s}
duration: 38s
checks: [{outage: postgres.append, at_most: 30s}]
)"),
              testing::HasSubstr("it has diverged and was not rewound: its timeline 2 began at"));
}

TEST_F(UnhealthyNodesAtNight, AVaultNodeThatMissedARekey) {
  EXPECT_THAT(failure_of(R"(about: A node that was away during a rekey can be unsealed afterwards.
stack: {vault: 3}
load: [{workload: vault.register, rate: 20/s}]
faults:
  - {at: 3s, do: kill, target: vault.standby.one, for: 8s}
  - {at: 6s, do: vault.rekey, shares: 3, threshold: 2, try_shares: false}
duration: 25s
checks: [{linearizable: vault.register}]
)"),
              testing::HasSubstr("it is sealed, with unseal progress 2 of 3"));
}

TEST_F(UnhealthyNodesAtNight, AnAgentThatCrashedBesideAWorkingServer) {
  EXPECT_THAT(failure_of(R"(about: The object store's agent comes back after a crash.
stack: {vault: 1, objectstore: 1}
load: [{workload: objectstore.put_get, rate: 10/s}]
faults: [{at: 1s, do: crash, target: objectstore-0, program: vault}]
duration: 6s
checks: [{no_lost_acks: objectstore.put_get}]
)"),
              testing::HasSubstr("objectstore-0: agent does not run"));
}

}  // namespace
}  // namespace chamber::test
