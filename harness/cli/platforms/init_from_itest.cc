// `chamber init --from`, followed by `chamber doctor --no-cluster`.
#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kThreeNodes = "{server: {ha: {enabled: true, raft: {enabled: true}}}}";

class InitFrom : public RepositoryTest {
 protected:
  Ended init() { return chamber({"init", "--from", root_ / "repo"}); }
  void copy_case(const std::string& name) {
    fs::copy(cases() / "init" / name, root_ / "repo", fs::copy_options::recursive);
  }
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
  EXPECT_THAT(ended.out, AllOf(HasSubstr("source: [{flux: ../clusters/dev, only: [HelmRelease/team/safe]}]"),
                               HasSubstr("1 more (1 not rendered): shop")));
  EXPECT_THAT(text_of(platform()),
              HasSubstr("  - flux: ../clusters/production\n    only:\n      - HelmRelease/team/safe\n#"));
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
  EXPECT_THAT(ended.out, HasSubstr("only: [Application/argocd/operator, Cluster/team/small]}]"));
  put(".chamber/platform.yaml", text_of(platform()) + "postgres: {failover: 60s}\n");
  const Ended examined = doctor_offline();
  EXPECT_EQ(examined.code, 0) << examined.err;
  EXPECT_THAT(examined.out, AllOf(HasSubstr("Not taken: Cluster/team/small"), Not(HasSubstr("small-rw"))));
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
  put("apps/all.yaml", "apiVersion: [  # vault\n");
  const Ended ended = init();
  EXPECT_EQ(ended.code, 2);
  EXPECT_THAT(ended.err, AllOf(HasSubstr("deploys a known component"), HasSubstr("apps/all.yaml:")));
  EXPECT_FALSE(fs::exists(platform()));
}

TEST_F(InitFrom, TakesAManifestBesideAKustomization) {
  copy_case("manifest-beside-a-kustomization");
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()), AllOf(HasSubstr("- manifests: ../files\n"), HasSubstr("- kustomize: ../keys\n")));
}

TEST_F(InitFrom, NamesTheWaysForTerraformComposeAndAnsible) {
  put("main.tf", "resource \"helm_release\" \"safe\" {\n  chart = \"vault\"\n}\n");
  put("compose.yaml", "services: {db: {image: postgres}}");
  const Ended ended = init();
  EXPECT_EQ(ended.code, 2);
  EXPECT_THAT(ended.err, AllOf(HasSubstr("chamber init --from-cluster"), HasSubstr("its chart and values in `source`"),
                               HasSubstr("an environment's `files`")));
  EXPECT_FALSE(fs::exists(platform()));
}

TEST_F(InitFrom, TakesTheUnsealer) {
  copy_case("unsealer-left-out");
  EXPECT_THAT(init().out,
              AllOf(HasSubstr("taken     Deployment/keys/opener: an unsealer"), Not(HasSubstr("left out"))));
  EXPECT_THAT(text_of(platform()), HasSubstr("- Deployment/keys/opener\n"));
}

TEST_F(InitFrom, TakesTheLargerDatabaseAlthoughItsSuperuserIsOff) {
  copy_case("smaller-database-chosen");
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()), AllOf(HasSubstr("- Cluster/data/large\n"), Not(HasSubstr("- Cluster/data/small"))));
}

TEST_F(InitFrom, SeesAResourceInAnotherApiVersion) {
  copy_case("crunchy-api-v1");
  EXPECT_THAT(init().out, ContainsRegex("PostgresCluster/data/books[^\n]*detected but not tested"));
  EXPECT_THAT(doctor(root_ / "repo/all.yaml").out, HasSubstr("Crunchy's operator is not supported"));
}

TEST_F(InitFrom, TakesADatabaseBesideAMissingChart) {
  copy_case("database-beside-a-remote-chart");
  const auto expect_database = [&](const char* layout) {
    fs::remove(platform());
    EXPECT_THAT(init().out, HasSubstr("taken     Cluster/data/books: postgres")) << layout;
    EXPECT_THAT(doctor_offline().out, HasSubstr("books-rw")) << layout;
  };
  expect_database("another source");
  put("shop/kustomization.yaml",
      "{resources: [books.yaml], helmCharts: [{name: web, repo: 'https://a.example.test'}]}");
  expect_database("helmCharts");
  put("shop/templates/books.yaml", text_of(root_ / "repo/shop/books.yaml"));
  fs::remove(root_ / "repo/shop/kustomization.yaml");
  put("shop/Chart.yaml", R"({apiVersion: v2, name: all, version: 1.0.0,
      dependencies: [{name: web, version: 1.0.0, repository: "https://a.example.test"}]})");
  expect_database("an umbrella chart");
  put("shop/Chart.yaml", R"({apiVersion: v2, name: all, version: 1.0.0,
      dependencies: [{name: web, version: 1.0.0, repository: "https://a.example.test", condition: web.enabled}]})");
  put("shop/values.yaml", "web: {enabled: true}");
  expect_database("an optional dependency");
  put_platform("source: [{argocd: ../argo, only: [shop]}]");
  EXPECT_THAT(doctor(platform()).err, HasSubstr("cannot get the chart"));
}

TEST_F(InitFrom, TakesThePoolerAndEitherAllOrNoneOfThePolicies) {
  copy_case("pooler-left-out");
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()),
              AllOf(HasSubstr("- Pooler/db/main-pooler\n"), HasSubstr("- NetworkPolicy/db/same-namespace-only\n")));
  put("db/allow.yaml", "{apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy, metadata: {name: a, namespace: db}}");
  EXPECT_THAT(init().out, HasSubstr("left out  NetworkPolicy/db/same-namespace-only"));
}

TEST_F(InitFrom, TakesTheRulesAndMonitorsOfItsServers) {
  const auto resource = [](const std::string& kind, const std::string& name, const std::string& spec) {
    return "---\n{apiVersion: monitoring.coreos.com/v1, kind: " + kind + ", metadata: {name: " + name +
           ", namespace: watch}, spec: " + spec + "}\n";
  };
  const auto rule = [&](const std::string& name, const std::string& series) {
    return resource("PrometheusRule", name, "{groups: [{name: g, rules: [{alert: A, expr: " + series + " > 0}]}]}");
  };
  copy_case("pooler-left-out");
  put("db/watch.yaml", rule("lag", "cnpg_pg_replication_lag") + rule("sales", "orders_failed") +
                           resource("PodMonitor", "near", "{namespaceSelector: {matchNames: [db]}}") +
                           resource("PodMonitor", "far", "{namespaceSelector: {matchNames: [web]}}"));
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()), AllOf(HasSubstr("- PrometheusRule/watch/lag\n"), Not(HasSubstr("sales")),
                                         HasSubstr("- PodMonitor/watch/near\n"), Not(HasSubstr("watch/far"))));
}

TEST_F(InitFrom, AClusterThatSyncsAnotherOnesPathDoesNotHideIt) {
  for (const std::string cluster : {"dev", "prod", "staging"}) {
    put("clusters/" + cluster + "/flux-system/gotk-sync.yaml", flux_kustomization("flux-system", "./clusters/prod"));
    put("clusters/" + cluster + "/apps.yaml", kHelmRepository + flux_kustomization("apps", "apps/" + cluster));
    put("apps/" + cluster + "/all.yaml", helm_release("safe", "vault"));
  }
  const Ended ended = init();
  EXPECT_THAT(text_of(platform()), HasSubstr("  - flux: ../clusters/prod\n"));
  EXPECT_THAT(ended.out, HasSubstr("{flux: ../clusters/staging"));
}

TEST_F(InitFrom, TakesNoFileThatAnApplicationExcludes) {
  const auto chart = [](const std::string& name) {
    return argo_application(name,
                            "{repoURL: 'https://charts.example.test', chart: " + name + ", targetRevision: 1.0.0}");
  };
  put("apps/root.yaml", argo_application("root",
                                         "{repoURL: 'https://git.example.test/a/b', path: apps, directory: "
                                         "{recurse: true, exclude: '{root.yaml,_*.yaml,templates/*}'}}"));
  put("apps/safe.yaml", chart("vault"));
  put("apps/_new.yaml", chart("minio"));
  put("apps/templates/db.yaml", chart("postgresql"));
  const Ended ended = init();
  EXPECT_THAT(text_of(platform()),
              AllOf(HasSubstr("Application/team/vault"), Not(HasSubstr("minio")), Not(HasSubstr("postgresql"))));
  EXPECT_THAT(ended.out, HasSubstr("the Application root excludes it"));
}

TEST_F(InitFrom, ListsWhatTheClusterDoesNotReachAndWhatDoesNotRender) {
  copy_case("unsealer-left-out");
  put("apps/shop.yaml", kHelmRepository + helm_release("shop", "postgresql"));
  put("old/blobs.yaml", text_of(cases() / "init/manifest-beside-a-kustomization/files/blobs.yaml"));
  EXPECT_THAT(init().out, AllOf(HasSubstr("HelmRelease/team/shop: postgres, judged by name"),
                                Not(HasSubstr("downloads are off")), HasSubstr("- {manifests: ../old}\n")));
}

TEST_F(InitFrom, FindsAnApplicationThatItsOwnKustomizationLeavesOut) {
  copy_case("manifest-beside-a-kustomization");
  put("keys/app.yaml", argo_application("keys", "{repoURL: 'https://git.example.test/a/b', path: keys}"));
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()), HasSubstr("- argocd: ../keys/app.yaml\n"));
}

TEST_F(InitFrom, TakesTheFilesThatAPlainManifestRefersTo) {
  put("blobs.yaml", text_of(cases() / "init/manifest-beside-a-kustomization/files/blobs.yaml"));
  put("login.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: files}}");
  put("other.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: other, namespace: files}}");
  ASSERT_EQ(init().code, 0);
  EXPECT_THAT(text_of(platform()),
              testing::EndsWith("source:\n  - manifests: ../login.yaml\n  - manifests: ../blobs.yaml\n"));
}

TEST_F(InitFrom, TakesOneDestinationOfArgoCd) {
  put("keys/safe.yaml", text_of(cases() / "14-one-vault-node/safe.yaml"));
  for (const std::string cluster : {"dev", "production"}) {
    std::string app = argo_application(cluster, "{repoURL: 'https://git.example.test/a/b', path: keys}");
    put("apps/" + cluster + ".yaml", app.insert(app.find("namespace: team"), "name: " + cluster + ", "));
  }
  EXPECT_THAT(init().out, HasSubstr("source: [{argocd: ../apps, destination: dev, "));
  EXPECT_THAT(text_of(platform()), HasSubstr("destination: production\n"));
  EXPECT_EQ(doctor_offline().code, 0);
}

TEST_F(InitFrom, WarnsOfAKustomizationThatDoesNotBuild) {
  copy_case("manifest-beside-a-kustomization");
  put("shop/books.yaml", text_of(cases() / "init/database-beside-a-remote-chart/shop/books.yaml"));
  put("shop/kustomization.yaml", "resources: [books.yaml, missing.yaml]");
  EXPECT_THAT(init().out, ContainsRegex("warning   not rendered: [^\n]*missing.yaml"));
}

TEST_F(InitFrom, FindsARenamedDatabase) {
  copy_case("database-beside-a-remote-chart");
  put("argo/shop.yaml", argo_application("shop", "{repoURL: own, path: shop}"));
  put("shop/kustomization.yaml", "{resources: [books.yaml, ../base/crd.yaml], namePrefix: old-}");
  EXPECT_THAT(init().out, HasSubstr("Cluster/data/old-books"));
}

TEST_F(InitFrom, DoesNotTakeAnApplicationForTheServerOfItsChild) {
  put("apps/vault.yaml", R"(apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: vault}
spec:
  source: {repoURL: "https://git.example.test/a/vault-helm", path: ., helm: {valuesObject: {image: hashicorp/vault}}}
)");
  put("apps/all.yaml", argo_application("all", "{repoURL: own, path: all}"));
  put("apps/kustomization.yaml", "resources: [all.yaml, vault.yaml]");
  put("all/kustomization.yaml", "resources: [../apps/vault.yaml, missing.yaml]");
  EXPECT_THAT(init().out, AllOf(HasSubstr("taken     Application/argocd/vault: vault"), Not(HasSubstr("all: vault"))));
}

TEST_F(InitFrom, TakesOnlyTheServerOutOfThousandsOfApplications) {
  for (int i = 0; i < 3000; ++i) {
    put(fmt::format("apps/a{}.yaml", i),
        "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a" + std::to_string(i) + "}, spec: {template: {}}}");
  }
  put("apps/safe.yaml", text_of(cases() / "14-one-vault-node/safe.yaml"));
  EXPECT_THAT(init().out, HasSubstr("3000 more"));
  EXPECT_THAT(text_of(platform()), testing::EndsWith("source:\n  - manifests: ../apps/safe.yaml\n"));
}

using LocalCharts = InitFrom;

TEST_F(LocalCharts, TheNearestVersionIsTaken) {
  EXPECT_THAT(doctor(cases() / "init/oldest-chart-taken/platform.yaml").out, HasSubstr("version 2.5.0"));
}

TEST_F(LocalCharts, ANamesakeReplacesADependencyOnlyIfItIsMapped) {
  copy_case("dependency-by-name");
  const std::string line = R"(charts: {"dashboards.example.test/cluster": charts/cluster, "*": charts})";
  const Ended refused = doctor(root_ / "repo/platform.yaml");
  EXPECT_EQ(refused.code, 2);
  EXPECT_THAT(refused.err, HasSubstr(line));
  put("platform.yaml", "source: [{helm: charts/operator}]\noffline: true\n" + line);
  const Ended mapped = doctor(root_ / "repo/platform.yaml");
  EXPECT_THAT(mapped.out + mapped.err, HasSubstr("not-deployed"));
}

}  // namespace
}  // namespace chamber::test
