// `chamber init --from`, followed by `chamber doctor --no-cluster`.
#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kThreeNodes = "{server: {ha: {enabled: true, raft: {enabled: true}}}}";

class InitFrom : public RepositoryTest {
 protected:
  Ended init() { return chamber({"init", "--from", root_ / "repo"}); }
  // With the two lines that a user without a network adds.
  Ended doctor_offline() {
    put_platform(text_of(platform()));
    return doctor(platform());
  }
};

TEST_F(InitFrom, PicksOneFluxClusterAndOnlyItsPlatform) {
  for (const std::string cluster : {"dev", "production"}) {
    put("clusters/" + cluster + "/all.yaml", kHelmRepository + flux_kustomization("apps", "apps/" + cluster));
    put("apps/" + cluster + "/all.yaml",
        helm_release("safe", "vault", std::string("values: ") + kThreeNodes) + helm_release("shop", "shop"));
  }
  const Ended ended = init();
  ASSERT_EQ(ended.code, 0) << ended.err;
  EXPECT_THAT(ended.out,
              AllOf(HasSubstr("clusters/dev: another cluster"), HasSubstr("1 more (1 judged only by name): shop")));
  EXPECT_THAT(text_of(platform()),
              testing::EndsWith("  - flux: ../clusters/production\n    only:\n      - HelmRelease/team/safe\n"));
  const Ended examined = doctor_offline();
  EXPECT_EQ(examined.code, 0) << examined.err;
  EXPECT_THAT(examined.out, testing::ContainsRegex("can be run: .*vault-leader-killed"));

  const std::string edited = text_of(platform());
  EXPECT_THAT(init().out, HasSubstr("was not changed"));
  EXPECT_EQ(text_of(platform()), edited);
}

TEST_F(InitFrom, TakesOneDatabaseOutOfItsApplicationAndItsOperator) {
  const auto app = [](const std::string& name) {
    return argo_application(name, "{repoURL: 'https://git.example.test/a/b', path: " + name + "}");
  };
  put("apps/all.yaml", app("shop") + app("operator"));
  put("operator/Chart.yaml", "{apiVersion: v2, name: any, version: 1.0.0}");
  put("operator/templates/all.yaml", text_of(cases() / "10-operator-not-ready-yet/operator/templates/all.yaml"));
  put("shop/all.yaml", R"(
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: small}, spec: {instances: 1, enableSuperuserAccess: true}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}, spec: {instances: 3, enableSuperuserAccess: true}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {metadata: {labels: {app: web}}}}})");
  const Ended ended = init();
  ASSERT_EQ(ended.code, 0) << ended.err;
  EXPECT_THAT(text_of(platform()), HasSubstr("      - Application/argocd/operator\n      - Cluster/team/books\n"));
  EXPECT_THAT(ended.out, HasSubstr("left out  Cluster/team/small"));
  put(".chamber/platform.yaml", text_of(platform()) + "postgres: {failover: 60s}\n");
  const Ended examined = doctor_offline();
  EXPECT_EQ(examined.code, 0) << examined.err;
  EXPECT_THAT(examined.out, Not(HasSubstr("small")));
}

TEST_F(InitFrom, FindsAnUmbrellaChartAndReplacesOnlyTheTemplate) {
  put("platform/Chart.yaml", R"({apiVersion: v2, name: platform, version: 1.0.0,
      dependencies: [{name: vault, version: 0.32.0, repository: "https://charts.example.test"}]})");
  put("platform/values.yaml", std::string("vault: ") + kThreeNodes);
  ASSERT_EQ(chamber({"init"}).code, 0);
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()), HasSubstr("  - helm: ../platform\n"));
  EXPECT_EQ(doctor_offline().code, 0);
}

TEST_F(InitFrom, FindsAHelmfileRelease) {
  put("helmfile.yaml", "releases: [{name: safe, chart: makers/vault}, {name: shop, chart: makers/shop}]");
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()), testing::EndsWith("  - helmfile: ../helmfile.yaml\n    only:\n      - safe\n"));
}

TEST_F(InitFrom, TakesADirectoryOfManifestsOnlyIfItHasNothingElse) {
  put("deploy/safe.yaml", text_of(cases() / "14-one-vault-node/safe.yaml"));
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()), testing::EndsWith("  - manifests: ../deploy\n"));
  fs::remove(platform());
  put("deploy/policies/read.json", "{}");
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()), testing::EndsWith("  - manifests: ../deploy/safe.yaml\n"));
  EXPECT_EQ(doctor_offline().code, 0);
}

TEST_F(InitFrom, WritesNothingWithoutAKnownComponent) {
  put("clusters/a/all.yaml", kHelmRepository + flux_kustomization("apps", "apps"));
  put("apps/all.yaml", "apiVersion: [\n");
  const Ended ended = init();
  EXPECT_EQ(ended.code, 2);
  EXPECT_THAT(ended.err, AllOf(HasSubstr("deploys a known component"), HasSubstr("apps/all.yaml:")));
  EXPECT_FALSE(fs::exists(platform()));
}

}  // namespace
}  // namespace chamber::test
