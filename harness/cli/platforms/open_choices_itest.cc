// The choices that `chamber init --from` states, and the statements of `doctor` that depend on a repository's details.
#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class StatedChoices : public RepositoryTest {
 protected:
  std::string init(const std::string& name = "", int code = 0) {
    if (!name.empty()) fs::copy(cases() / "init" / name, root_ / "repo", fs::copy_options::recursive);
    fs::remove(platform());
    const Ended ended = chamber({"init", "--from", root_ / "repo"});
    EXPECT_EQ(ended.code, code) << ended.out << ended.err;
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
  // Replaces the platform file by the line of the option that `init` describes like this.
  void take_option(const std::string& out, const std::string& about) {
    const std::size_t start = out.find("source: [", out.find(about));
    ASSERT_NE(start, std::string::npos) << about << " is not an option in\n" << out;
    put_platform(out.substr(start, out.find('\n', start) - start));
  }
  static testing::Matcher<std::string> offers(const std::string& scenario) {
    return ContainsRegex("can be run:[^\n]* " + scenario + "[,\n]");
  }
};

TEST_F(StatedChoices, AChartOfApplicationsIsRenderedWithItsValuesFile) {
  EXPECT_THAT(init("environment-chosen-by-a-values-file"),
              ContainsRegex("taken     [^\n]*; from [^\n]*sites with values-production.yaml"));
  EXPECT_THAT(text_of(platform()),
              HasSubstr("- argocd: ../sites\n    values:\n      - ../sites/values-production.yaml"));
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("3 nodes (Pod keys/safe-0"), HasSubstr("its storage is \"raft\"")));

  put("sites/values-staging.yaml", "{site: staging, safe: true}");
  put("parts/safe/values-staging.yaml", "{nodes: 5, storage: raft}");
  const std::string out = init();
  EXPECT_THAT(out, ContainsRegex("taken: [^\n]*sites with values-production.yaml .vault with 3 nodes"));
  EXPECT_THAT(diagnosis(), ContainsRegex("warning  open choice: [^\n]*values-staging.yaml[^\n]*platform.yaml:[0-9]+"));
  take_option(out, "values-staging.yaml (vault with 5 nodes)");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("5 nodes"), Not(HasSubstr("open choice"))));

  put("sites/values-staging.yaml", "{site: staging, safe: false}");
  EXPECT_THAT(init(), HasSubstr("values-staging.yaml (no known component"));

  put_platform("source: [{argocd: ../parts/safe/values.yaml, values: {a: b}}]");
  EXPECT_THAT(diagnosis(2), HasSubstr("`values` needs a chart"));
}

TEST_F(StatedChoices, DefaultValuesAndExamplesAreNotTakenInSilence) {
  fs::create_directories(root_ / "repo/demo");
  fs::copy(cases() / "init/environment-chosen-by-a-values-file/parts/safe", root_ / "repo/safe",
           fs::copy_options::recursive);
  take_option(init(), "with its default values (vault with 1 node)");
  EXPECT_THAT(diagnosis(), HasSubstr("1 node"));

  fs::remove(root_ / "repo/safe/values-production.yaml");
  EXPECT_THAT(init(), AllOf(HasSubstr("choice    no release of the chart"), Not(HasSubstr("not production"))));
  fs::rename(root_ / "repo/safe", root_ / "repo/demo/safe");
  init();
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("open choice: no release of the chart"),
                                 HasSubstr("open choice: the names suggest an example")));
}

TEST_F(StatedChoices, TheDefaultsOfAChartOfApplicationsAreNotTakenInSilence) {
  fs::copy(cases() / "init/environment-chosen-by-a-values-file", root_ / "repo", fs::copy_options::recursive);
  fs::remove(root_ / "repo/sites/values-production.yaml");
  put("sites/values.yaml", "{site: dev, safe: true}");
  put("parts/safe/values-dev.yaml", "{}");
  put("envs/production/values.yaml", "{site: production}");
  put("envs/production/other-values.yaml", "{site: production, colour: red}");
  const std::string out = init();
  EXPECT_THAT(out,
              AllOf(HasSubstr("sites with its default values (vault with 1 node)"), Not(HasSubstr("other-values"))));
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("open choice: the values with which Argo CD renders"),
                                 HasSubstr("open choice: the names suggest a development environment")));
  take_option(out, "envs/production/values.yaml (its keys fit");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("3 nodes"), Not(HasSubstr("open choice"))));
}

TEST_F(StatedChoices, AnApplicationsDevelopmentValuesAreNotTakenInSilence) {
  fs::copy(cases() / "init/environment-chosen-by-a-values-file/parts/safe", root_ / "repo/safe",
           fs::copy_options::recursive);
  put("safe/values-dev.yaml", "{}");
  put("apps/safe.yaml", R"(
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: safe, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: keys}
  source: {repoURL: "https://git.example/platform.git", path: safe, helm: {valueFiles: [values-dev.yaml]}}
)");
  EXPECT_THAT(init(), HasSubstr("choice    the names suggest a development environment"));
  edit("apps/safe.yaml", "values-dev", "values-production");
  EXPECT_THAT(init(), Not(HasSubstr("choice")));
}

TEST_F(StatedChoices, AHelmfilesEnvironmentsMayBeInOtherFiles) {
  const std::string releases =
      "\n---\nreleases:\n- name: safe\n  chart: makers/vault\n  values: [\"env/{{ .Environment.Name }}.yaml\"]\n";
  put("env/default.yaml", "{}");
  put("env/prod.yaml", "{nodes: 3, storage: raft}");
  put("environments.yaml", "environments:\n  default: {}\n  prod: {}\n");
  put("circle.yaml", "bases: [circle.yaml, environments.yaml]\n");
  for (const char* const head :
       {"bases: [environments.yaml]", "bases:\n- 'circle.yaml'  # all", "{{ readFile \"environments.yaml\" }}"}) {
    put("helmfile.yaml.gotmpl", head + releases);
    EXPECT_THAT(init(), HasSubstr("choice    there are several environments")) << head;
    EXPECT_THAT(text_of(platform()), HasSubstr("    environment: prod\n")) << head;
  }
  put("helmfile.yaml.gotmpl", "bases: ['{{ env \"BASE\" }}']  # environments.yaml" + releases);
  EXPECT_THAT(init(), AllOf(HasSubstr("none other than `default` was found"), HasSubstr("environment: NAME")));
}

TEST_F(StatedChoices, ChartsAreTakenForTheSameEnvironment) {
  init("policy-of-another-application");
  fs::copy(cases() / "init/environment-chosen-by-a-values-file/parts/safe", root_ / "repo/safe",
           fs::copy_options::recursive);
  put("safe/values-dev.yaml", "nodes: 1");
  put("parts/ledger/values-dev.yaml", "a: b");
  const std::string out = init();
  EXPECT_THAT(text_of(platform()), testing::ContainsRegex("- helm: ../parts/ledger\n  - helm"));
  take_option(out, "safe with values-dev.yaml");
  EXPECT_THAT(text_of(platform()), HasSubstr("ledger/values-dev.yaml"));
}

TEST_F(StatedChoices, OnlyOneOptionIsNoChoice) {
  EXPECT_THAT(init("dullest-run-comes-first"), Not(HasSubstr("choice")));
  EXPECT_THAT(text_of(platform()), Not(HasSubstr("open_choices")));
}

TEST_F(StatedChoices, FluxsRootMayBeBelowTheCheckout) {
  init("flux-root-below-the-checkout");
  EXPECT_THAT(text_of(platform()), HasSubstr("- flux: ../deploy/sites/production\n    root: ../deploy\n"));
  EXPECT_THAT(diagnosis(), HasSubstr("3 nodes"));
  put_platform("source: [{flux: ../deploy/sites/production}]");
  EXPECT_THAT(diagnosis(2), HasSubstr("write `root: ../deploy`"));
}

TEST_F(StatedChoices, AHelmfilesLocalChartIsRenderedBeforeChoosing) {
  const std::string out = init("helmfile-database-passed-over");
  EXPECT_THAT(out, HasSubstr("taken     ledger: postgres, zalando/postgres-operator, 3 nodes"));
  // The operator's public chart is not here.
  const std::string operator_chart = "{apiVersion: v2, name: postgres-operator, version: 1.0.0}";
  put(".operator/Chart.yaml", operator_chart);
  put(".operator/templates/crd.yaml", R"({apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
      metadata: {name: postgresqls.acid.zalan.do},
      spec: {group: acid.zalan.do, names: {kind: postgresql, plural: postgresqls}, versions: [{name: v1}]}})");
  edit(".chamber/platform.yaml", (cases() / "charts").string(), "{postgres-operator: ../.operator}");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("3 nodes (Pod books/books-ledger-0"),
                                 HasSubstr("open choice: there are several deployments of postgres"),
                                 HasSubstr("ttl is 30 s (the default)")));
  take_option(out, "tools/reports: postgres");
  EXPECT_THAT(diagnosis(), HasSubstr("1 node (Pod reports/scratch-0"));

  edit("site/helmfile.yaml", "./ledger}", "./ledger, values: [{nodes: 5}]}\nenvironments:\n  dev: {}\n  prod: {}");
  EXPECT_THAT(init(), AllOf(HasSubstr("5 nodes"), HasSubstr("environment: dev")));
  EXPECT_THAT(text_of(platform()), HasSubstr("    environment: prod\n"));
}

TEST_F(StatedChoices, APolicyBringsItsChartOnlyIfItSelectsATestedPod) {
  EXPECT_THAT(init("policy-of-another-application"), HasSubstr("it selects no pod that is tested"));
  EXPECT_THAT(text_of(platform()), Not(HasSubstr("gallery")));
  for (const char* const selector : {"{}", "{matchLabels: {app: ledger, role: primary}}"}) {
    put("parts/gallery/templates/policy.yaml",
        fmt::format(
            "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: a}}\nspec: {{podSelector: {}}}",
            selector));
    init();
    EXPECT_THAT(text_of(platform()), HasSubstr("- helm: ../parts/gallery")) << selector;
  }
}

TEST_F(StatedChoices, TheTemplateOfATakenReleaseIsNotLeftOut) {
  EXPECT_THAT(init("taken-and-also-left-out"),
              AllOf(HasSubstr("taken     Application/argocd/keys"), Not(HasSubstr("left out"))));
}

using DoctorsStatements = StatedChoices;

TEST_F(DoctorsStatements, TheLoadAvoidsAServiceThatSelectsNoPod) {
  init("active-service-selects-no-pod");
  EXPECT_THAT(diagnosis(),
              AllOf(HasSubstr("warning  safe-active.keys.svc selects no pod"), HasSubstr("clients go to safe.keys.svc"),
                    Not(HasSubstr("clients go to safe-active"))));
  edit("keys/safe.yaml", "    storage \"raft\"", "    service_registration \"kubernetes\" {}\n    storage \"raft\"");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("clients go to safe-active"), Not(HasSubstr("selects no pod"))));
}

TEST_F(DoctorsStatements, PatronisScenariosNeedPatroni) {
  const auto offers_defect = offers("postgres-failsafe-primary-unrouted");
  init("patroni-scenario-without-patroni");
  EXPECT_THAT(diagnosis(), AllOf(Not(offers_defect), offers("postgres-killed-and-back")));
  EXPECT_THAT(doctor(cases() / "18-cnpg-without-superuser/platform.yaml").out,
              AllOf(Not(offers_defect), Not(offers("patroni-api-cut-off")), offers("postgres-without-api")));

  const auto put_patroni = [&](const char* failsafe) {
    put("books/database.yaml", fmt::format(R"(
{{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {{name: postgresqls.acid.zalan.do}},
 spec: {{group: acid.zalan.do, names: {{kind: postgresql, plural: postgresqls}}, versions: [{{name: v1}}]}}}}
---
{{apiVersion: acid.zalan.do/v1, kind: postgresql, metadata: {{name: books}},
 spec: {{numberOfInstances: 3, patroni: {{failsafe_mode: {}}}}}}})",
                                           failsafe));
  };
  put_patroni("false");
  EXPECT_THAT(diagnosis(), AllOf(Not(offers_defect), offers("patroni-api-cut-off")));
  put_patroni("true");
  EXPECT_THAT(diagnosis(), offers_defect);
}

TEST_F(DoctorsStatements, ACloudsBucketNeedsAnAttachFile) {
  init("vault-in-a-cloud-bucket");
  const auto is_of_cloud =
      AllOf(HasSubstr("a temporary cluster does not have"), HasSubstr("attach file"), Not(HasSubstr("add a source")));
  EXPECT_THAT(diagnosis(3), is_of_cloud);
  edit("keys/safe.yaml", "\"gcs\"", "\"s3\"");
  EXPECT_THAT(diagnosis(3), is_of_cloud);
  edit("keys/safe.yaml", "ha_enabled = \"true\"", "endpoint = \"http://files:9000\"");
  EXPECT_THAT(diagnosis(3), HasSubstr("add a source for that server"));
}

TEST_F(DoctorsStatements, ApplyToThisPlatform) {
  init("statements-that-do-not-apply");
  EXPECT_THAT(diagnosis(), AllOf(HasSubstr("performance_multiplier is 5 by default"), Not(HasSubstr("since 2.5"))));
  const auto advice = [&] { return chamber({"--json", "doctor", "--on", platform(), "--no-cluster"}).out; };
  EXPECT_THAT(advice(), Not(HasSubstr("your disruption budget")));
  edit("keys/safe.yaml", "2.4.1", "2.10.0");
  edit("keys/safe.yaml", "path = \"/data\"", "performance_multiplier = 5");
  put("keys/budget.yaml", R"({apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: safe, namespace: keys},
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: safe}}}})");
  EXPECT_THAT(diagnosis(),
              AllOf(HasSubstr("performance_multiplier is 5 in the configuration"), HasSubstr("since 2.5")));
  EXPECT_THAT(advice(), HasSubstr("your disruption budget"));
}

TEST_F(DoctorsStatements, TheNextStepIsAnAssessment) {
  init("dullest-run-comes-first");
  EXPECT_THAT(diagnosis(), HasSubstr("Next: chamber assess --on "));
}

}  // namespace
}  // namespace chamber::test
