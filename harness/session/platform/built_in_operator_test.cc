// The built-in CloudNativePG without a cluster: from a scenario's settings to manifests and refusals.
#include "harness/session/platform/built_in_operator.h"

#include <gmock/gmock.h>

#include "fixtures/kubernetes/discovery/charts.h"
#include "fixtures/kubernetes/discovery/forecast.h"
#include "fixtures/registry/registry.h"
#include "harness/session/platform/platform_fit.h"
#include "harness/session/target.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

class BuiltInCloudNativePg : public testing::Test {
 protected:
  using Json = nlohmann::json;

  static Result<language::Plan> planned(const std::vector<std::string>& settings,
                                        const std::string& scenario = "failover/postgres-primary-killed") {
    std::vector<std::string> overrides{"stack.postgres.manager=cloudnative-pg"};
    for (const std::string& setting : settings) overrides.push_back("stack." + setting);
    return language::make_plan({.file = "scenarios/" + scenario + ".yaml", .overrides = overrides},
                               language::standard_vocabulary());
  }

  static std::vector<kubernetes::Manifest> resources(const std::vector<std::string>& settings) {
    const Stack stack = language::cell_stack(planned(settings).value()).value();
    return operated_component(definitions(), stack)->operator_resources(stack, "all:15").value();
  }

  static Json cluster_field(const std::string& setting, const std::string& path) {
    return resources({"postgres." + setting}).front().object.value(Json::json_pointer(path), Json());
  }

  static std::string refusal(const Result<language::Plan>& plan, const char* on = kKind) {
    if (!plan) return plan.error().message();
    const auto possible = Target::parse(on).value().require_possible(*plan);
    return possible ? "" : possible.error().message();
  }

  static std::string refusal_by_team(const std::vector<kubernetes::Manifest>& manifests,
                                     const std::string& scenario = "pooler-follows-failover") {
    kubernetes::Forecast forecast{known_components().recognisers};
    EXPECT_TRUE(forecast.add_objects(manifests, ""));
    TeamPlatform team;
    team.components = kubernetes::recognise(forecast.inventory, forecast.known);
    const auto plan =
        language::make_plan({.file = "scenarios/failover/" + scenario + ".yaml"}, language::standard_vocabulary());
    return why_not_on(team, plan.value());
  }
};

TEST_F(BuiltInCloudNativePg, SettingsReachTheCluster) {
  EXPECT_EQ(cluster_field("nodes=5", "/spec/instances"), 5);
  EXPECT_EQ(cluster_field("replication=asynchronous", "/spec/postgresql/synchronous"), Json());
  EXPECT_EQ(cluster_field("replication=synchronous", "/spec/postgresql/synchronous/dataDurability"), "preferred");
  EXPECT_EQ(cluster_field("replication=strict", "/spec/postgresql/synchronous/dataDurability"), "required");
  EXPECT_EQ(cluster_field("failover_quorum=true", "/metadata/annotations/alpha.cnpg.io~1failoverQuorum"), "true");
  EXPECT_EQ(cluster_field("fsync=false", "/spec/postgresql/parameters/fsync"), "off");
  EXPECT_EQ(cluster_field("synchronous_commit=local", "/spec/postgresql/parameters/synchronous_commit"), "local");
  EXPECT_EQ(cluster_field("parameters.max_connections=90", "/spec/postgresql/parameters/max_connections"), "90");
  EXPECT_EQ(cluster_field("cluster_spec.smartShutdownTimeout=0", "/spec/smartShutdownTimeout"), 0);
  EXPECT_EQ(cluster_field("cluster_spec.description='${image}'", "/spec/description"), "${image}");
}

TEST_F(BuiltInCloudNativePg, ThePoolerBecomesAPooler) {
  EXPECT_EQ(resources({}).size(), 1U);
  Json spec = resources({"pooler.nodes=2", "pooler.pool_size=7"}).at(1).object.at("spec");
  EXPECT_EQ(spec["instances"], 2);
  EXPECT_EQ(spec["pgbouncer"]["parameters"]["default_pool_size"], "7");
  EXPECT_EQ(spec["pgbouncer"]["parameters"]["server_login_retry"], "0.5");
}

TEST_F(BuiltInCloudNativePg, NeedsNoEtcdHaproxyOrPatroni) {
  const Stack stack = language::cell_stack(planned({"loadbalancer=2", "pooler=1"}).value()).value();
  const BuiltInOperator built_in = BuiltInOperator::of(stack).value();
  ASSERT_EQ(built_in.to_supply(false).servers().size(), 1U);
  EXPECT_THAT(built_in.to_supply(false).servers().front().names,
              testing::ElementsAre("postgresql", "cloudnative-pg", "pgbouncer"));
  EXPECT_TRUE(built_in.to_supply(true).servers().empty());
}

TEST_F(BuiltInCloudNativePg, RunsOnKindWithItsSettings) {
  EXPECT_EQ(refusal(planned({"postgres.replication=asynchronous"})), "");
  EXPECT_EQ(refusal(planned({"pooler.pool_size=7"}, "failover/pooler-follows-failover")), "");
  EXPECT_EQ(refusal(planned({}, "failover/postgres-operator-down")), "");
  EXPECT_EQ(refusal(planned({"versions=current"}, "failover/identity-survives-postgres-failover")), "");
  EXPECT_THAT(refusal(planned({}), kLocal), testing::HasSubstr("use --on kind"));
}

TEST_F(BuiltInCloudNativePg, RefusesWhatCannotApply) {
  for (const auto& [setting, reason] :
       std::map<std::string, std::string>{{"postgres.ttl=30s", "ttl is a setting of Patroni"},
                                          {"postgres.patroni=4.1.6", "patroni is a setting of Patroni"},
                                          {"postgres.backups=true", "backups only under Patroni"},
                                          {"postgres.cluster_spec.instances=2", "the setting `nodes`"},
                                          {"postgres.cluster_spec.postgresql=1", "must be a map"},
                                          {"postgres.cluster_spec.backup.target=primary", "outside the cell"},
                                          {"postgres.broken=forgotten_slot", "Patroni's permanent slots"},
                                          {"pooler.broken=names_a_node", "always connects to a Service"},
                                          {"vault=1", "only beside Patroni"}}) {
    EXPECT_THAT(refusal(planned({setting})), testing::HasSubstr(reason)) << setting;
  }
  EXPECT_THAT(refusal(planned({"postgres.failover_quorum=true", "postgres.replication=asynchronous"})),
              testing::HasSubstr("needs synchronous replication"));
  EXPECT_THAT(refusal(planned({"postgres.manager=patroni", "postgres.failover_quorum=true"})),
              testing::HasSubstr("a setting of CloudNativePG"));
  EXPECT_THAT(refusal(planned({}, "deployment/postgres-upgraded")),
              testing::HasSubstr("when an operator runs postgres"));
}

TEST_F(BuiltInCloudNativePg, RefusesAFieldThatTheApiServerWouldDrop) {
  const kubernetes::Manifest crd{Json::parse(R"({"spec": {"names": {"kind": "Cluster"}, "versions": [{"name": "v1",
    "schema": {"openAPIV3Schema": {"properties": {"apiVersion": {}, "kind": {},
      "env": {"items": {"properties": {"value": {}}}}}}}}]}})"),
                                 "crd"};
  kubernetes::Manifest cluster{
      Json::parse(R"({"apiVersion": "a/v1", "kind": "Cluster", "env": [{"value": {"b": 1}}]})"), "stack"};
  EXPECT_TRUE(require_known_fields(cluster, {crd}));
  cluster.object["env"][1]["valeu"] = 1;
  EXPECT_THAT(require_known_fields(cluster, {crd}).error().message(), testing::HasSubstr("Cluster.env[] has no field"));
}

TEST_F(BuiltInCloudNativePg, ATeamsClusterIsNotExpectedToServeWithAFullDisk) {
  EXPECT_THAT(refusal_by_team(resources({}), "postgres-primary-disk-full"), testing::HasSubstr("manager is patroni"));
  EXPECT_EQ(refusal_by_team(resources({}), "postgres-primary-pod-deleted"), "");
}

TEST_F(BuiltInCloudNativePg, ATeamsPoolerIsTestedOnlyIfItWritesToTheTestedCluster) {
  std::vector<kubernetes::Manifest> manifests = resources({"pooler=1"});
  EXPECT_EQ(refusal_by_team(manifests), "");
  manifests.back().object["spec"]["cluster"]["name"] = "other";
  EXPECT_NE(refusal_by_team(manifests), "");
  manifests = resources({"pooler=1"});
  manifests.back().object["spec"]["type"] = "ro";
  EXPECT_NE(refusal_by_team(manifests), "");
}

}  // namespace
}  // namespace chamber
