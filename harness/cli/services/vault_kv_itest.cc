// A declared workload against Vault's KV API must be judged like the built-in vault.register.
#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

class DeclaredVaultKv : public ProjectTest {
 protected:
  void SetUp() override {
    ProjectTest::SetUp();
    fs::copy("harness/cli/services/vault-kv", repository_ / ".chamber", fs::copy_options::recursive);
  }
};

TEST_F(DeclaredVaultKv, PassesLikeTheBuiltInWorkloadWhenTheLeaderIsKilled) {
  const Ended ended = run("both");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  for (const char* check : {"linearizable kv.register", "no_lost_acks kv.register", "linearizable vault.register"})
    EXPECT_EQ(judgement_of(check), "pass") << check;
}

TEST_F(DeclaredVaultKv, FailsLikeTheBuiltInWorkloadWhenVaultIsBroken) {
  for (const std::string breakage : {"drops_acknowledged_writes", "stale_reads", "another_clients_value"}) {
    const Ended ended =
        run("both", {"--set", "stack.vault={nodes: 1, broken: " + breakage + "}", "--set", "faults=[]", "--set",
                     "duration=8s", "--set", "checks=[{linearizable: kv.register}]", "--seed", "1"});
    EXPECT_EQ(ended.code, 1) << breakage << ended.out << ended.err;
    EXPECT_EQ(judgement_of("linearizable vault.register"), "fail") << breakage;
    EXPECT_EQ(judgement_of("linearizable kv.register"), "fail") << breakage;
  }
}

}  // namespace
}  // namespace chamber::test
