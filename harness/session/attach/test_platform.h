// The fixture of the tests of admission.
#pragma once

#include <gmock/gmock.h>

#include "fixtures/substrates/attach/test_cluster.h"
#include "harness/session/attach/attach_fit.h"
#include "scenarios/words/words.h"

namespace chamber {

// A well protected Vault, Patroni and MinIO, whose pods are named after their components.
class Admission : public testing::Test {
 protected:
  using json = nlohmann::json;
  enum Refused { kNone, kReplacing, kRestarting, kUnplanned, kEvery };

  Admission() {
    add_set("postgres", R"({"application": "patroni", "cluster-name": "postgres"})"_json, 5432,
            R"({"env": [{"name": "PATRONI_POSTGRESQL_DATA_DIR", "value": "/data/pg"}]})"_json);
    add_set("objectstore", R"({"app": "minio", "release": "objectstore"})"_json, 9000,
            R"({"args": ["server", "--certs-dir", "/certs", "http://objectstore-{0...2}.peers/data"]})"_json);
    configure_patroni(R"({"synchronous_mode": true, "postgresql": {"use_pg_rewind": true}})");
    protected_ = cluster_.objects;
  }

  json& object(const std::string& group, const std::string& resource, const std::string& name) {
    json& found = cluster_.objects[fmt::format("{}/namespaces/vault/{}/{}", group, resource, name)];
    found["metadata"]["name"] = name;
    found["metadata"]["namespace"] = "vault";
    return found;
  }
  // By default the last, because every pod counts.
  json& pod(const std::string& set, int i = 2) { return object("/api/v1", "pods", fmt::format("{}-{}", set, i)); }
  json& server(const std::string& set, int i = 2) { return pod(set, i)["spec"]["containers"][0]; }
  json& budget(const std::string& name) { return object("/apis/policy/v1", "poddisruptionbudgets", name); }
  void add_service(const std::string& name, int port) {
    object("/api/v1", "services", name)["spec"] = {{"clusterIP", "127.0.0.1"}, {"ports", {{{"port", port}}}}};
  }
  void add_set(const std::string& name, const json& labels, int port, const json& container) {
    object("/apis/apps/v1", "statefulsets", name)["spec"]["replicas"] = 3;
    add_service(name, port);
    for (int i = 0; i < 3; ++i) {
      pod(name, i) = cluster_.pod(i);
      pod(name, i)["metadata"]["labels"] = labels;
      pod(name, i)["metadata"]["ownerReferences"][0]["name"] = name;
      server(name, i) = R"({"name": "server", "volumeMounts": [{"name": "data", "mountPath": "/data"}]})"_json;
      server(name, i).update(container);
    }
  }
  void configure_patroni(const std::string& text) {
    object("/api/v1", "endpoints", "postgres-config")["metadata"]["annotations"]["config"] = text;
  }
  json& use_cloudnative_pg() {
    add_set("postgres", R"({"cnpg.io/podRole": "instance", "cnpg.io/cluster": "main"})"_json, 5432,
            R"({"volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql/data"}]})"_json);
    for (int i = 0; i < 3; ++i)
      pod("postgres", i)["metadata"]["ownerReferences"] = R"([{"kind": "Cluster", "name": "main"}])"_json;
    add_service("main-rw", 5432);
    json& resource = object("/apis/postgresql.cnpg.io/v1", "clusters", "main");
    resource["spec"]["postgresql"]["synchronous"] = {{"method", "any"}, {"number", 1}};
    return resource;
  }
  void keep_one_pod(const std::string& set) {
    for (const int i : {1, 2}) cluster_.objects.erase(fmt::format("/api/v1/namespaces/vault/pods/{}-{}", set, i));
    object("/apis/apps/v1", "statefulsets", set)["spec"]["replicas"] = 1;
  }
  // Returns its container.
  json& use_plain_postgres() {
    keep_one_pod("postgres");
    object("/api/v1", "services", "postgres")["spec"]["selector"] = pod("postgres", 0)["metadata"]["labels"] =
        R"({"app": "db"})"_json;
    return server("postgres", 0) = R"({"name": "db", "image": "postgres:17.5",
      "volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql/data"}]})"_json;
  }
  void use_key_shares() { cluster_.configure(R"(storage "raft" { path = "/vault/data" })"); }
  void add_probe(const std::string& set) { server(set)["livenessProbe"] = json::object(); }
  void accept(const std::string& risks) {
    cluster_.objects["/api/v1/namespaces/vault"]["metadata"]["annotations"]["chamber/consent"] =
        "u-1 pod until 2999-01-01 accept " + risks;
  }
  AttachedPlatform examined() {
    return AttachedPlatform::examine(
               {attach::test_file("  faults: pod\n  operator_rights: true\n"), cluster_.client, std::nullopt})
        .value();
  }

  // One row of the table: every fault and action of the language. Then it restores the protected platform.
  void expect_row(const std::string& component, Refused refused, const std::string& fact = "") {
    std::map<std::string, Refused> columns{
        {"delete_pod", kReplacing}, {"evict_pod", kReplacing}, {"kill", kRestarting},
        {"crash", kRestarting},     {"pause", kUnplanned},     {"partition", kUnplanned},
        {"loss", kUnplanned},       {"delay", kUnplanned},     {"thin", kUnplanned}};
    if (component == "vault") columns["vault.step-down"] = kEvery;
    if (component == "postgres") columns["postgres.switchover"] = kEvery;
    const AttachedPlatform platform = examined();
    for (const language::FaultSpec& fault : language::standard_vocabulary().faults) {
      SCOPED_TRACE(fmt::format("{} on {}: {}", fault.name, component, fact));
      const std::string why = why_fault_refused(platform, fault.name, component);
      const auto column = columns.extract(fault.name);
      if (column && column.mapped() > refused) {
        EXPECT_EQ(why, "");
      } else {
        EXPECT_THAT(why, testing::HasSubstr(column ? fact : "does not do that"));
      }
    }
    EXPECT_TRUE(columns.empty());
    cluster_.objects = protected_;
  }

  static constexpr std::array kSets{"vault", "postgres", "objectstore"};
  attach::TestCluster cluster_;
  std::map<std::string, json> protected_;
};

}  // namespace chamber
