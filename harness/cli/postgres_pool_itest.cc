// The connection pool of the PostgreSQL load must not decide a verdict.
#include <gmock/gmock.h>

#include "harness/cli/test_program.h"

namespace chamber::test {
namespace {

class PostgresPoolAtNight : public ProgramTest {};

TEST_F(PostgresPoolAtNight, StalledCommitsDoNotHoldUpReads) {
  const Ended run = chamber({"run", write("pool.yaml", R"(
name: reads
about: Reads are served while commits wait for the synchronous standby.
stack: {postgres: {nodes: 2, replication: strict}}
load:
  - {workload: postgres.append, rate: 100/s, timeout: 2s}
faults:
  - {at: 3s, do: partition, target: postgres.primary, to: postgres.replica, for: 8s}
duration: 20s
checks:
  - {availability: postgres.append, what: reads, when: fault, at_least: 99%}
)")});
  EXPECT_EQ(run.code, 0) << run.out << run.err;
}

TEST_F(PostgresPoolAtNight, ASlowLinkCausesNoTimeouts) {
  const Ended run = chamber({"run", write("pool.yaml", R"(
name: slow
about: Over a slow link transactions are served in time.
stack: {postgres: 1, loadbalancer: 2}
load:
  - {workload: postgres.bank, rate: 60/s, reads: 98%, isolation: repeatable_read, timeout: 3s}
faults:
  - {at: 3s, do: delay, target: postgres.all, to: loadbalancer.all, add: 50ms, for: 12s}
duration: 18s
checks:
  - {availability: postgres.bank, at_least: 99%}
  - {latency: postgres.bank, p99: 2500ms, when: fault}
)")});
  EXPECT_EQ(run.code, 0) << run.out << run.err;
}

// The link must use up the slots. At twice this size the logins can fill two cores, and the result is inconclusive.
TEST_F(PostgresPoolAtNight, TooFewConnectionSlotsFail) {
  const Ended run = chamber({"run", write("pool.yaml", R"(
name: slots
about: max_connections suffices for 30 transactions a second over a slow link.
stack: {postgres: {nodes: 1, parameters: {max_connections: 50}}}
load:
  - {workload: postgres.bank, rate: 30/s, accounts: 12, reads: 95%, isolation: repeatable_read,
     timeout: 8s, clients: 480}
faults:
  - {at: 5s, do: delay, target: postgres.all, to: loadbalancer.all, add: 100ms, for: 4s}
duration: 18s
checks:
  - {availability: postgres.bank, at_least: 100%}
)")});
  EXPECT_EQ(run.code, 1) << run.out << run.err;
  EXPECT_THAT(text_of(only_folder() / "summary.md"), testing::HasSubstr("fail | availability postgres.bank"));
  EXPECT_THAT(text_of(only_folder() / "logs/postgres-0.patroni.log"),
              testing::ContainsRegex("remaining connection slots|too many clients"));
}

}  // namespace
}  // namespace chamber::test
