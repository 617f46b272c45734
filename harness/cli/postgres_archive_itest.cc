// WAL archiving is part of a primary's health.
#include <gmock/gmock.h>

#include "harness/cli/test_program.h"

namespace chamber::test {
namespace {

class PostgresArchiveAtNight : public ProgramTest {
 protected:
  // WAL segments fill after the start of the fault.
  Ended run_with(const std::string& fault) {
    return chamber({"run", write("archive.yaml", R"(
about: PostgreSQL archives its WAL after a fault of the object store.
stack: {postgres: {nodes: 1, backups: true}, objectstore: 1, vault: 1}
load: [{workload: postgres.append, rate: 10/s}]
duration: 30s
checks: [{no_lost_acks: postgres.append}]
faults:
  - {at: 8s, do: postgres.write-log, per_second: 4MiB, for: 10s}
  - )" + fault)});
  }
};

TEST_F(PostgresArchiveAtNight, RefusedKeysLeaveThePrimaryUnhealthy) {
  const Ended run = run_with("{at: 2s, do: objectstore.rotate-keys}");
  EXPECT_EQ(run.code, 1) << run.out << run.err;
  EXPECT_THAT(text_of(only_folder() / "verdict.json"), testing::HasSubstr("its WAL archiving fails"));
}

TEST_F(PostgresArchiveAtNight, AnOutageThatHasEndedDoesNot) {
  const Ended run = run_with("{at: 2s, do: kill, target: objectstore.all, for: 22s}");
  EXPECT_EQ(run.code, 0) << run.out << run.err;
}

}  // namespace
}  // namespace chamber::test
