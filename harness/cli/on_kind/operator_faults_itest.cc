// Faults on the real CloudNativePG: its instance manager, its operator and its slow shutdown.
#include <gmock/gmock.h>

#include "harness/cli/on_kind/test_kind_cells.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;

class OperatorFaults : public KindCells {
 protected:
  Ended long_run(const std::vector<std::string>& arguments) {
    const Process process = start(arguments);
    EXPECT_TRUE(process.wait(Deadline::in(std::chrono::minutes(15))));
    return end_of(process);
  }

  [[nodiscard]] std::string judgement_of(const std::string& check) const {
    const nlohmann::json verdict = json_of(only_folder() / "verdict.json");
    for (const nlohmann::json& result : verdict.at("results")) {
      if (result.at("check") == check) return result.at("judgement");
    }
    return "missing";
  }
};

// The old primary keeps the load's sessions, so only new connections see the loss and the outage.
TEST_F(OperatorFaults, RowsThatOnlyAnIsolatedPrimaryHasAreLost) {
  const std::string checks =
      "checks=[{no_lost_acks: postgres.append}, {outage: postgres.append, at_most: 2s}, "
      "{roles_changed: postgres.primary}]";
  const Ended run = long_run({"run", "postgres-isolated-primary-keeps-writing", "--on", "kind", "--set", checks});
  ASSERT_EQ(run.code, 1) << run.out << run.err;
  EXPECT_EQ(judgement_of("no_lost_acks postgres.append"), "fail");
  EXPECT_EQ(judgement_of("outage postgres.append"), "fail");
  EXPECT_THAT(text_of(only_folder() / "logs/pgoperator-0.manager.log"), HasSubstr("initiating a failover"));
  EXPECT_THAT(text_of(only_folder() / "report.html"), HasSubstr("operator runs on the Kubernetes node"));
}

TEST_F(OperatorFaults, ARestartAsksTheInstanceManagerAndAPartitionCutsTheOperatorOff) {
  const Ended run = long_run({"run", fs::absolute("harness/cli/on_kind/standby_faults.yaml"), "--on", "kind"});
  ASSERT_EQ(run.code, 0) << run.out << run.err;
  const std::string log = text_of(only_folder() / "logs/postgres-1.postgres.log");
  EXPECT_THAT(log, HasSubstr("received smart shutdown request"));
  EXPECT_THAT(log, HasSubstr("Requesting smart shutdown"));
  EXPECT_THAT(text_of(only_folder() / "logs/pgoperator-0.manager.log"),
              testing::ContainsRegex("Cannot extract Pod status[^\n]*postgres-3[^\n]*i/o timeout"));
}

}  // namespace
}  // namespace chamber::test
