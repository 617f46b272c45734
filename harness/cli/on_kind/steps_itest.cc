// A scenario's own commands on Kubernetes: with built-in servers, and with a team's own Vault.
#include <gmock/gmock.h>

#include "harness/base/test_capability.h"
#include "harness/cli/on_kind/test_kind_cells.h"

namespace chamber::test {
namespace {

class StepsOnKind : public KindCells {
 protected:
  void expect_pass(const std::string& scenario, const std::string& on, const std::vector<std::string>& says = {}) {
    fs::create_directories(root_ / "project/.chamber");
    environment_["CHAMBER_PROJECT"] = root_ / "project/.chamber";
    fs::permissions(write("project/status.sh", "#!/bin/sh\nvault status\n"), fs::perms(0755));
    const Ended run = chamber({"run", write("steps.yaml", "about: A test.\n" + scenario), "--on", on});
    if (starved(run)) CHAMBER_LACKS(run.out);
    EXPECT_EQ(run.code, 0) << run.err << run.out;
    for (const std::string& text : says) EXPECT_THAT(run.out, testing::HasSubstr(text));
  }
};

TEST_F(StepsOnKind, TheOperatorsPodHasEveryProgramAndLogin) {
  expect_pass(R"(stack: {vault: 1, postgres: 1, identity: 1, objectstore: 1}
setup:
  - run: ./status.sh; vault policy list; openssl version; if touch written; then exit 1; fi
  - run: '[[ $BASH_VERSION ]]; seq 9 | sed -n 1p; /bin/bash -c true; test -x $CHAMBER_PSQL'
  - run: psql -c 'create role reports'; patronictl list | grep Leader
  - run: 'curl -sSf -H "Authorization: Bearer $IDENTITY_PAT" $IDENTITY_URL/oidc/v1/userinfo'
  - run: curl -sSf $AWS_ENDPOINT_URL/minio/health/live
  - {run: psql -h /node/run -c 'select 1'; test -d $PGDATA, on: postgres.primary}
load: [{workload: vault.register, rate: 10/s}]
faults:
  - at: 1s
    do: run
    target: vault.all
    command: kubectl annotate pod $TARGET_PODS seen=yes; touch $STEP_DIR/seen; sh -c 'sleep 2; env' $VAULT_TOKEN
  - {at: 1s, do: run, command: kubectl exec vault-0 -c vault -- sh -c 'sleep 3; true' $VAULT_TOKEN}
duration: 6s
checks: [{command: 'test -e $STEP_DIR/seen; kubectl get pod vault-0 -o jsonpath={.metadata.annotations.seen}', prints: yes, when: end}]
)",
              "kind", {"`kubectl", "did not restart"});
}

TEST_F(StepsOnKind, ATeamsOwnVaultIsRestoredFromASnapshot) {
  std::string manifests = text_of("harness/cli/on_kind/vault_of_others.yaml");
  write("vault.yaml", manifests.replace(manifests.find("IMAGE"), 5, images_.servers.at("vault").image));
  expect_pass(R"(stack: {vault: 3}
setup:
  - run: ./status.sh; vault secrets enable -path=ours kv; kubectl get pods -n vault
  - {run: vault token lookup -address=http://127.0.0.1:8200, on: vault.leader}
load: [{workload: vault.register, rate: 10/s, timeout: 2s}]
faults:
  - {at: 2s, do: run, command: vault operator raft snapshot save $STEP_DIR/snap, as: backup}
  - {at: 6s, do: run, command: vault operator raft snapshot restore $STEP_DIR/snap, target: vault.all, rolls_back_to: backup}
duration: 25s
checks: [{command: vault secrets list | grep -c ours, prints: 1, when: end}]
)",
              write("platform.yaml", "source: [{manifests: vault.yaml}]\nkubernetes: {nodes: 1}\n"));
}

}  // namespace
}  // namespace chamber::test
