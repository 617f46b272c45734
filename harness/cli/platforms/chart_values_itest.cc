// Warnings that name a chart's value, and --set values.RELEASE.KEY, with the real Helm.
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
    put("values.yaml", "server:\n  service:\n    publishNotReadyAddresses: true\n");
    put_platform("source: [{helm: ../chart, release: safe, values: [../values.yaml]}]");
  }
  Ended run_with(const std::string& assignment, const std::string& on) {
    return chamber({"run", "vault-leader-killed", "--on", on, "--set", assignment});
  }
};

TEST_F(ChartValues, AWarningNamesTheKeyAndItsLine) {
  EXPECT_THAT(doctor(platform()).out,
              testing::ContainsRegex("set `server.service.publishNotReadyAddresses: false` in [^ ]*values.yaml:3:"));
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
