// What `init` and `doctor` advise for small repositories, and whether that advice works.
#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class FirstRun : public RepositoryTest {
 protected:
  std::string init(const std::string& name = "") {
    if (!name.empty()) fs::copy(cases() / "init" / name, root_ / "repo", fs::copy_options::recursive);
    fs::remove(platform());
    const Ended ended = chamber({"init", "--from", root_ / "repo"});
    if (ended.code == 0) put_platform(text_of(platform()));
    return ended.out + ended.err;
  }
  std::string diagnosis(int code = 0) {
    const Ended ended = doctor(platform());
    EXPECT_EQ(ended.code, code) << ended.out << ended.err;
    return ended.out + ended.err;
  }
  void edit(const std::string& file, const std::string& old, const std::string& anew) {
    std::string text = text_of(root_ / "repo" / file);
    put(file, text.replace(text.find(old), old.size(), anew));
  }
  std::vector<std::string> recommended() {
    const auto answer = nlohmann::json::parse(chamber({"--json", "doctor", "--on", platform(), "--no-cluster"}).out);
    std::vector<std::string> names;
    for (const auto& one : answer.at("recommended")) names.push_back(one.at("scenario").get<std::string>());
    return names;
  }
  static testing::Matcher<std::string> offers(const std::string& scenario) {
    return ContainsRegex("can be run:[^\n]* " + scenario);
  }
};

TEST_F(FirstRun, ClientsAreAdmittedAndPlainFilesNeedNoRenderer) {
  environment_["CHAMBER_RENDERER"] = "/bin/false";
  init("policy-admits-only-the-application");
  edit("vault/safe.yaml", "vault:1.21", "${NAME:=other}:${TAG}");
  put(".chamber/platform.yaml", text_of(platform()) + "variables: {NAME: vault, TAG: '1.21'}\n");
  EXPECT_THAT(diagnosis(), ContainsRegex("changed [^\n]*chamber's clients to port 8200 of vault[^\n]*policy.yaml:1"));
  // Nothing unseals it, so the result of vault-unseals-unattended is known.
  EXPECT_THAT(recommended(), testing::ElementsAre("vault-killed-and-back", "vault-all-lose-power"));
}

TEST_F(FirstRun, TheApiServerIsAdmittedOnlyWhereTheRealOneIs) {
  init("policy-names-the-real-api-server");
  EXPECT_THAT(diagnosis(), HasSubstr("lets its pods reach the test cluster's API server"));
  edit("books/policy.yaml", "6443", "25");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("no NetworkPolicy lets postgres reach"), Not(HasSubstr("an added policy"))));
}

TEST_F(FirstRun, AnAdmissionPolicyIsNamedIfItMatches) {
  init("admission-policy-changes-the-database");
  EXPECT_THAT(diagnosis(), ContainsRegex("warning [^\n]*can change Cluster shop/books[^\n]*rules/durable.yaml:1"));
  edit("rules/durable.yaml", "{kinds:", "{namespaces: [other-*], kinds:");
  EXPECT_THAT(diagnosis(), Not(HasSubstr("durable")));
  for (const char* const policy : {"apiVersion: mutations.gatekeeper.sh/v1\nkind: Assign\nspec: {applyTo: [{kinds: "
                                   "[Pod]}], match: {namespaces: [shop]}}",
                                   "apiVersion: admissionregistration.k8s.io/v1beta1\nkind: MutatingAdmissionPolicy\n"
                                   "spec: {matchConstraints: {resourceRules: [{resources: [clusters]}]}}"}) {
    put("rules/durable.yaml", std::string("metadata: {name: durable}\n") + policy);
    EXPECT_THAT(diagnosis(), AllOf(HasSubstr("can change Cluster shop/books in"), HasSubstr("durable: left out")));
  }
}

TEST_F(FirstRun, AnAutoscalersMinimumIsTested) {
  EXPECT_THAT(init("autoscaler-sets-the-count"), HasSubstr("ZITADEL image, 3 nodes"));
  EXPECT_THAT(diagnosis(),
              AllOf(HasSubstr("replicas is 3, the minimum of ScaledObject sso/login"), offers("identity-node-killed")));
  put("zitadel/scale.yaml",
      R"({apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a, namespace: sso},
      spec: {scaleTargetRef: {kind: Deployment, name: login}, minReplicas: 4}})");
  EXPECT_THAT(diagnosis(), HasSubstr("ZITADEL image, 4 nodes"));
}

TEST_F(FirstRun, AnUnsealerMustCallTheNamespaceOfItsChart) {
  init("offered-line-lacks-the-namespace");
  put_platform("source: [{manifests: ../scripts}, {helm: makers/vault}]");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("keys/opener reaches no Vault"), Not(offers("vault-unseals-unattended"))));
  put_platform("source: [{manifests: ../scripts}, {helm: makers/vault, namespace: keys}]");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("gets the real key shares"), offers("vault-unseals-unattended")));
}

TEST_F(FirstRun, AMissingOperatorComesFromItsPublicChart) {
  EXPECT_THAT(init("operator-installed-elsewhere"), HasSubstr("from its public chart"));
  EXPECT_THAT(text_of(platform()), HasSubstr("source:\n  - {helm: cloudnative-pg, repo: "));
  edit(".chamber/platform.yaml", (cases() / "charts").string(),
       "{cloudnative-pg: " + (cases() / "10-operator-not-ready-yet/operator").string() + "}");
  EXPECT_THAT(recommended(), AllOf(testing::SizeIs(5), testing::Contains("postgres-primary-killed")));
}

TEST_F(FirstRun, OnlyTheUnsealerIsTakenAmongJobsThatShareItsScripts) {
  EXPECT_THAT(init("backup-taken-as-unsealer"),
              AllOf(HasSubstr("left out  CronJob/keys/first-start"), Not(HasSubstr("export"))));
  EXPECT_THAT(recommended(), testing::Contains("vault-unseals-unattended"));
}

TEST_F(FirstRun, AnUnsetVariableFailsOnlyUnderAFluxThatIsKnownToRefuseIt) {
  init("older-flux-from-its-operator");
  EXPECT_THAT(diagnosis(), Not(HasSubstr("is not set")));
  edit("clusters/main/flux.yaml", "2.7.x", "2.x");
  EXPECT_THAT(diagnosis(2), HasSubstr("Flux fails"));
  fs::remove(root_ / "repo/clusters/main/flux.yaml");
  EXPECT_THAT(diagnosis(), HasSubstr("your Flux version was not found"));
}

TEST_F(FirstRun, ADatabaseThatIsOnlyCalledIsOffered) {
  EXPECT_THAT(
      init("database-behind-a-claim"),
      AllOf(HasSubstr("it has no Cluster"), HasSubstr("identity calls accounts-rw"),
            HasSubstr("TeamDatabase/sso/accounts"),
            HasSubstr("kind: Cluster, metadata: {name: accounts, namespace: sso}"), Not(HasSubstr("stands in"))));
}

TEST_F(FirstRun, AnApplicationsDatabaseIsTakenIfNothingElseCanBeTested) {
  init("only-the-untestable-is-taken");
  EXPECT_THAT(diagnosis(), offers("postgres-killed-and-back"));
}

TEST_F(FirstRun, VaultIsPairedWithItsStorage) {
  init("vault-stored-in-own-minio");
  EXPECT_THAT(diagnosis(), AllOf(offers("vault-storage-killed-and-back"), Not(offers("vault-all-lose-power"))));
  edit("vault/safe.yaml", "\"s3\"", "\"file\"");
  EXPECT_THAT(diagnosis(), Not(offers("vault-storage-killed-and-back")));
}

TEST_F(FirstRun, ValuesWithObjectsInThemAreNoManifests) {
  EXPECT_THAT(init("offered-line-fails"), AllOf(HasSubstr("taken "), Not(HasSubstr("wiki/values.yaml"))));
}

TEST_F(FirstRun, TheLoginSecretComesWithItsServer) {
  EXPECT_THAT(init("login-secret-not-taken"), HasSubstr("taken     Secret/sso/iam-admin-pat"));
  EXPECT_THAT(diagnosis(), offers("identity-killed-and-back"));
}

TEST_F(FirstRun, AZitadelWithoutATokenGetsOne) {
  init("zitadel-without-a-token");
  EXPECT_THAT(diagnosis(), AllOf(ContainsRegex("changed [^\n]*creates a token for an administrator"),
                                 Not(HasSubstr("Machine.Pat")), offers("identity-node-killed")));
}

TEST_F(FirstRun, ZitadelGetsThePasswordOfItsDatabase) {
  init("database-password-in-another-secret");
  EXPECT_THAT(diagnosis(), ContainsRegex("changed [^\n]*ADMIN_[*] is the administrator's login of accounts.sso.svc"));
}

TEST_F(FirstRun, ZitadelsOwnerMayBeRenamedAndItsTokenExpired) {
  init("zitadel-chart");
  edit("all.yaml", "iam-admin-pat", "robot-pat");
  edit(
      "all.yaml", "    TLS:",
      "    FirstInstance: {Org: {Machine: {Machine: {Username: robot}, Pat: {ExpirationDate: '2020-01-01T00:00:00Z'},\n"
      "      MachineKey: {ExpirationDate: '2098-01-01T00:00:00Z'}}}}\n    TLS:");
  EXPECT_THAT(diagnosis(),
              AllOf(HasSubstr("login (Secret default/robot-pat"), HasSubstr("moved the ExpirationDate 2020-01-01"),
                    Not(HasSubstr("2098")), offers("slow-database-link"), offers("capacity")));
}

TEST_F(FirstRun, ADomainThatCannotBeSeenIsAskedFor) {
  init("zitadel-chart");
  edit("all.yaml", "gate.shop.test", "''");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("identity: {domain: NAME}"), Not(offers("identity-node-killed"))));
  put(".chamber/platform.yaml", text_of(platform()) + "identity: {domain: gate.test}\n");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("its issuer is https://gate.test "), offers("identity-node-killed")));
}

TEST_F(FirstRun, TheExampleHidesNoScenarioAndHasABrokenVariant) {
  ASSERT_EQ(chamber({"init"}).code, 0);
  for (const char* const name : {"vault-leader-killed", "our-vault-fails-over"}) {
    const Ended described = chamber({"describe", name, "--broken"});
    EXPECT_EQ(described.code, 0) << described.err;
  }
}

TEST_F(FirstRun, APausedAutoscalerHoldsItsNumber) {
  init("autoscaler-sets-the-count");
  edit("zitadel/scale.yaml", "metadata: {", "metadata: {annotations: {autoscaling.keda.sh/paused-replicas: '2'}, ");
  EXPECT_THAT(diagnosis(), HasSubstr("ZITADEL image, 2 nodes"));
}

}  // namespace
}  // namespace chamber::test
