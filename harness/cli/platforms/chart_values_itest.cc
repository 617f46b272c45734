// Warnings that name a chart's value, and --set values.RELEASE.KEY, with the real Helm.
#include <nlohmann/json.hpp>

#include "harness/base/text.h"
#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

class ChartValues : public RepositoryTest {
 protected:
  void SetUp() override {
    RepositoryTest::SetUp();
    environment_["DOCKER_HOST"] = "unix://" + (root_ / "no-docker").string();
    put("chart/Chart.yaml", "{apiVersion: v2, name: safe, version: 1.0.0}");
    put("chart/templates/all.yaml",
        text::replaced(text_of(cases() / "42-stale-endpoint-and-no-data-volume/safe.yaml"), "Addresses: true",
                       "Addresses: {{ .Values.server.service.publishNotReadyAddresses }}"));
    put("chart/templates/random.yaml",
        "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: x{{ randAlpha 9 }} } }");
    put("chart/values.schema.json", R"({"properties": {"unused": {"type": "integer"}}})");
    put("chart/values.yaml", "server: {service: {publishNotReadyAddresses: true}}");
    put("values.yaml", "server:\n  service:\n    publishNotReadyAddresses: true\n");
    put_platform("source: [{helm: ../chart, release: safe, values: [../values.yaml]}]");
  }
  Ended run_with(const std::string& assignment, const std::string& on) {
    return chamber({"run", "vault-leader-killed", "--on", on, "--set", assignment});
  }
  // The cure of the stale endpoint.
  nlohmann::json cure() {
    const Ended ended = chamber({"doctor", "--on", platform(), "--no-cluster", "--json"});
    const auto all = nlohmann::json::parse(ended.out, nullptr, false).flatten();
    for (const auto& [path, value] : all.items()) {
      if (value == "stale_endpoint" && path.ends_with("/evidence"))
        return all.unflatten().at(nlohmann::json::json_pointer(path).parent_pointer() / "edit");
    }
    ADD_FAILURE() << ended.out << ended.err;
    return nlohmann::json::object();
  }
  std::string place() { return cure().value("place", ""); }
  void put_flux(const std::string& spec, const std::string& more) {
    put("cluster/release.yaml", kHelmRepository + helm_release("safe", "safe", "releaseName: safe, " + spec));
    put("cluster/values.yaml", more);
    put(".chamber/platform.yaml", "source: [{flux: ../cluster}]\noffline: true\ncharts: {safe: ../chart}\n");
  }
};

TEST_F(ChartValues, AWarningNamesTheKeyAndItsLine) {
  EXPECT_THAT(doctor(platform()).out,
              testing::ContainsRegex("set `server.service.publishNotReadyAddresses: false` in [^ ]*values.yaml:3:"));
}

TEST_F(ChartValues, ACureIsASnippetForThePlaceWhoseValueCounts) {
  EXPECT_EQ(cure().value("snippet", ""), "server:\n  service:\n    publishNotReadyAddresses: false\n");
  EXPECT_EQ(cure().value("set", ""), "values.safe.server.service.publishNotReadyAddresses=false");
  put("later.yaml", "other: 1\n");
  put_platform("source: [{helm: ../chart, release: safe, values: [../values.yaml, ../later.yaml]}]");
  EXPECT_THAT(place(), testing::EndsWith("values.yaml:3:5"));
  put_platform("source: [{helm: ../chart, release: safe, values: [../later.yaml]}]");
  EXPECT_THAT(place(), testing::EndsWith("later.yaml"));
  put_platform(
      "source: [{helm: ../chart, values: [../values.yaml], set: [server.service.publishNotReadyAddresses=true]}]");
  EXPECT_THAT(place(), testing::EndsWith("platform.yaml:1"));
}

TEST_F(ChartValues, FluxsValuesFromLeadsToTheFileWithTheValues) {
  const std::string from = "valuesFrom: [{kind: ConfigMap, name: mine}]";
  const std::string map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: mine, namespace: team}\ndata:\n";
  put_flux(from, map + "  values.yaml: |\n    server:\n      service:\n        publishNotReadyAddresses: true\n");
  EXPECT_THAT(place(), testing::EndsWith("cluster/values.yaml:8:9"));
  put_flux(from, map + "  values.yaml: 'other: 1'\n");
  EXPECT_THAT(place(), testing::EndsWith("cluster/values.yaml:1"));
  put_flux(from + ", values: {server: {service: {publishNotReadyAddresses: true}}}", map + "  values.yaml: 'a: 1'\n");
  EXPECT_THAT(place(), testing::ContainsRegex("release.yaml:5:[0-9]+$"));

  put_flux(from, text_of(root_ / "repo/values.yaml"));
  put("cluster/kustomization.yaml",
      "{resources: [release.yaml], configMapGenerator: [{name: mine, namespace: team, files: [values.yaml], "
      "options: {disableNameSuffixHash: true}}]}");
  EXPECT_THAT(place(), testing::EndsWith("cluster/values.yaml:3:5"));
}

TEST_F(ChartValues, ArgoCdsValuesAreFoundInFilesAndInTheApplication) {
  const auto with = [&](const std::string& helm) {
    put("apps/safe.yaml",
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: safe}\nspec:\n"
        "  destination: {namespace: team}\n  source:\n    repoURL: https://git.example.test/own\n    path: chart\n"
        "    helm:\n      valueFiles: [../values.yaml]\n" +
            helm);
    put_platform("source: [{argocd: ../apps}]");
    return place();
  };
  EXPECT_THAT(with(""), testing::EndsWith("values.yaml:3:5"));
  EXPECT_THAT(with("      values: |\n        server:\n          service: {publishNotReadyAddresses: true}\n"),
              testing::EndsWith("safe.yaml:13:21"));
}

TEST_F(ChartValues, WithoutAValueTheCureIsAPatch) {
  const std::string manifests = text_of(cases() / "42-stale-endpoint-and-no-data-volume/safe.yaml");
  put("chart/templates/all.yaml", manifests);
  const nlohmann::json patch = cure();
  EXPECT_THAT(patch.value("advice", ""), testing::StartsWith("Patch Service safe with `spec.publishNotReady"));
  EXPECT_EQ(patch.value("snippet", ""),
            "apiVersion: v1\nkind: Service\nmetadata:\n  name: safe\nspec:\n  publishNotReadyAddresses: false\n");
  EXPECT_THAT(run_with(patch.value("set", ""), platform()).err, testing::HasSubstr("ocker"));
  const Ended wrong = run_with("values.Service/other/safe.spec.type=NodePort", platform());
  EXPECT_EQ(wrong.code, 2);
  EXPECT_THAT(wrong.err, testing::HasSubstr("no source renders that object"));

  put("safe.yaml", manifests);
  put_platform("source: [{manifests: ../safe.yaml, namespace: team}]");
  EXPECT_THAT(place(), testing::EndsWith("safe.yaml:36:8"));
  EXPECT_EQ(cure().value("set", ""), "values.Service/team/safe.spec.publishNotReadyAddresses=false");
}

TEST_F(ChartValues, WhatWouldChangeNothingIsRefused) {
  const std::string key = "server.service.publishNotReadyAddresses";
  for (const auto& [ended, message] :
       {std::pair(run_with("values.other." + key + "=false", platform()), "has that release; use safe"),
        {run_with("values.safe.server.service.publish=false", platform()), "renders the same"},
        {run_with("values.safe.unused=5", platform()), "renders the same"},
        {run_with("values.safe." + key + "=false", "local"), "needs a new cell"},
        {chamber({"measure", "vault-leader-killed", "--vary", "values.safe." + key + "=true,false"}),
         "platform file"}}) {
    EXPECT_EQ(ended.code, 2) << ended.err;
    EXPECT_THAT(ended.err, testing::HasSubstr(message));
  }
  put_platform("source: [{helm: ../chart, release: safe, set: ['a={b,c}," + key + "=true,d=1']}]");
  for (const char* const value : {"=true", "=false"})
    EXPECT_THAT(run_with("values.safe." + key + value, platform()).err, testing::HasSubstr("ocker"));
}

}  // namespace
}  // namespace chamber::test
