// Rollouts in real clusters: `chamber change` on a team's Vault, and the scenarios that replace pods.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/cli/on_kind/test_kind_cells.h"

namespace chamber::test {
namespace {

using nlohmann::json;
using testing::HasSubstr;

class RolloutsAtNight : public KindCells {
 protected:
  // A run here takes longer than chamber() waits.
  Ended run_long(const std::vector<std::string>& arguments) {
    const Process process = start(arguments);
    EXPECT_TRUE(process.wait(Deadline::in(std::chrono::minutes(12))));
    return end_of(process);
  }

  // Commits a Vault with the update strategy OnDelete, as in vault-helm.
  void commit_vault() {
    fs::create_directory(root_ / "repo");
    write("repo/platform.yaml", "kubernetes: {nodes: 1}\nsource: [{manifests: vault.yaml}]\n");
    write("repo/vault.yaml", text_of("harness/cli/on_kind/vault_of_others.yaml"));
    edit("IMAGE", images_.servers.at("vault").image);
    edit("  replicas: 3", "  updateStrategy: {type: OnDelete}\n  replicas: 3");
    output_of({"git", "-C", root_ / "repo", "init", "--quiet"});
    output_of({"git", "-C", root_ / "repo", "add", "--all"});
    output_of(
        {"git", "-C", root_ / "repo", "-c", "user.name=t", "-c", "user.email=t@t.test", "commit", "-qm", "Vault"});
  }
  void edit(const std::string& old, const std::string& anew) {
    std::string text = text_of(root_ / "repo/vault.yaml");
    write("repo/vault.yaml", text.replace(text.find(old), old.size(), anew));
  }
  Ended change(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"change", "--on", root_ / "repo/platform.yaml", "--from", "HEAD"});
    return run_long(arguments);
  }

  // "fail: 1 of 2 guarantees were violated", and its evidence.
  [[nodiscard]] std::string result_of(const std::string& check) const {
    const json verdict = json_of(only_folder() / "verdict.json");
    for (const json& result : verdict.at("results")) {
      if (result.at("check") == check) return result.at("judgement").get<std::string>() + ": " + result.dump();
    }
    return "no such check";
  }
};

TEST_F(RolloutsAtNight, ANewConfigurationReachesEveryPodAndIsRolledBack) {
  commit_vault();
  edit("disable_mlock = true", "disable_mlock = true\n    log_level = \"debug\"");
  const Ended run = change({"--roll-back"});
  ASSERT_EQ(run.code, 0) << run.err << run.out;
  const json faults = json_of(only_folder() / "run.json").at("faults");
  ASSERT_EQ(faults.size(), 2U);
  // vault-0 was initialised, so it leads at first.
  EXPECT_THAT(faults[0].dump(), HasSubstr("in order: vault/vault-2, vault/vault-1, vault/vault-0"));
  for (const std::string pod : {"vault-0", "vault-1", "vault-2"}) {
    EXPECT_THAT(faults[1].dump(), HasSubstr("vault/" + pod));
    EXPECT_THAT(text_of(only_folder() / "logs" / (pod + ".vault.log")), HasSubstr("[DEBUG]")) << "it never ran " << pod;
  }
  EXPECT_THAT(result_of("no_lost_acks vault.register"), testing::StartsWith("pass"));
  EXPECT_EQ(chamber({"replay", only_folder()}).code, 2);
}

TEST_F(RolloutsAtNight, AChangeThatLosesTheQuorumFails) {
  commit_vault();
  edit("replicas: 3", "replicas: 1");
  const Ended run = change({"--roll-back", "--pod-timeout", "40s"});
  ASSERT_EQ(run.code, 1) << run.err << run.out;
  EXPECT_THAT(result_of("outage vault.register"), testing::StartsWith("fail"));
  EXPECT_THAT(result_of("upheld platform.change"), testing::StartsWith("fail"));
  EXPECT_THAT(result_of("upheld platform.roll-back"), testing::StartsWith("pass"));
  EXPECT_THAT(result_of("no_lost_acks vault.register"), testing::StartsWith("pass"));
}

class RolloutScenarioAtNight : public RolloutsAtNight, public testing::WithParamInterface<const char*> {};

TEST_P(RolloutScenarioAtNight, PassesAndNoticesItsBrokenForm) {
  const Ended up = run_long({"up", GetParam(), "--on", "kind"});
  ASSERT_EQ(up.code, 0) << up.err;
  const std::string cell = up.out.substr(0, up.out.find('\n'));
  const Ended healthy = run_long({"run", GetParam(), "--in", cell});
  EXPECT_EQ(healthy.code, 0) << healthy.err << healthy.out;
  const Ended broken = run_long({"run", GetParam(), "--in", cell, "--broken"});
  EXPECT_EQ(broken.code, 0) << broken.err << broken.out;
}

INSTANTIATE_TEST_SUITE_P(, RolloutScenarioAtNight, testing::Values("rollout-undone", "unsealed-from-secret"));

TEST_F(RolloutsAtNight, AFieldThatFluxWouldRefuseFailsTheChange) {
  commit_vault();
  write("repo/platform.yaml", "kubernetes: {nodes: 1}\nsource: [{flux: vault.yaml}]\n");
  edit("  replicas: 3", "  minReadySecond: 5\n  replicas: 3");
  const Ended run = change({});
  EXPECT_EQ(run.code, 1) << run.err << run.out;
  EXPECT_THAT(text_of(only_folder() / "verdict.json"), HasSubstr(".spec.minReadySecond: field not declared in schema"));
}

}  // namespace
}  // namespace chamber::test
