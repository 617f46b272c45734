#include "harness/session/attach/admission.h"

#include <gmock/gmock.h>

#include <functional>

#include "fixtures/substrates/attach/recovery/volumes.h"
#include "fixtures/substrates/attach/test_cluster.h"
#include "harness/base/random.h"
#include "harness/history/test_seeds.h"
#include "harness/session/attach/attach_fit.h"
#include "harness/session/attach/blast_radius.h"
#include "harness/session/attach/left_as_found.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using nlohmann::json;
using testing::HasSubstr;

// A well protected Vault, Patroni and MinIO, whose pods are named after their components.
class Admission : public testing::Test {
 protected:
  enum Refused { kNone, kReplacing, kRestarting, kEvery };

  Admission() {
    add_set("postgres", R"({"application": "patroni", "cluster-name": "postgres"})"_json, 5432,
            R"({"env": [{"name": "PATRONI_POSTGRESQL_DATA_DIR", "value": "/data/pg"}]})"_json);
    add_set("objectstore", R"({"app": "minio", "release": "objectstore"})"_json, 9000,
            R"({"args": ["server", "--certs-dir", "/certs", "http://objectstore-{0...2}.peers/data"]})"_json);
    configure_patroni(R"({"postgresql": {"use_pg_rewind": true}})");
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
    return object("/apis/postgresql.cnpg.io/v1", "clusters", "main");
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
    std::map<std::string, Refused> columns{{"delete_pod", kReplacing}, {"evict_pod", kReplacing}, {"kill", kRestarting},
                                           {"crash", kRestarting},     {"pause", kEvery},         {"partition", kEvery},
                                           {"loss", kEvery},           {"delay", kEvery},         {"thin", kEvery}};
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
        EXPECT_THAT(why, HasSubstr(column ? fact : "does not do that"));
      }
    }
    EXPECT_TRUE(columns.empty());
    cluster_.objects = protected_;
  }

  static constexpr std::array kSets{"vault", "postgres", "objectstore"};
  attach::TestCluster cluster_;
  std::map<std::string, json> protected_;
};

TEST_F(Admission, AProtectedPlatformGetsEveryFault) {
  for (const char* const set : kSets) {
    add_probe(set);
    expect_row(set, kNone);
  }
}

TEST_F(Admission, NoVolumeOrAnAuditVolumeOnly) {
  for (const char* const set : kSets) {
    for (const char* const mounts :
         {"[]", R"([{"name": "data", "mountPath": "/vault/audit"}])", R"([{"name": "data", "mountPath": "/dat"}])"}) {
      server(set)["volumeMounts"] = json::parse(mounts);
      expect_row(set, kRestarting, "is on no volume (risk `data-loss`)");
      server(set)["volumeMounts"] = json::parse(mounts);
      add_probe(set);
      expect_row(set, kEvery, "is on no volume");
    }
  }
}

TEST_F(Admission, VolumesThatEndWithThePod) {
  for (const char* const set : kSets) {
    for (const std::string type : {"emptyDir", "ephemeral", "hostPath", "csi"}) {
      pod(set)["spec"]["volumes"][0] = {{"name", "data"}, {type, json::object()}};
      expect_row(set, kReplacing, "the " + type + " volume data");
    }
  }
  for (const std::string field : {"metadata.name", "metadata.uid"}) {
    server("vault")["volumeMounts"][0]["subPathExpr"] = "$(OWN)";
    server("vault")["env"][0]["name"] = "OWN";
    server("vault")["env"][0]["valueFrom"]["fieldRef"]["fieldPath"] = field;
    expect_row("vault", field == "metadata.uid" ? kReplacing : kNone, "subPathExpr");
  }
  for (const std::string path : {"/data/pg", "/data/pg/pg_wal", "/data/tmp"}) {
    pod("postgres")["spec"]["volumes"][1] = R"({"name": "scratch", "emptyDir": {}})"_json;
    server("postgres")["volumeMounts"][1] = {{"name", "scratch"}, {"mountPath", path}};
    expect_row("postgres", path == "/data/tmp" ? kNone : kReplacing, "emptyDir volume scratch");
  }
}

TEST_F(Admission, EveryDataDirectoryMustBeKnown) {
  server("postgres").erase("env");
  expect_row("postgres", kRestarting, "is not named");
  server("postgres")["env"][0]["value"] = "/data/../pg";
  expect_row("postgres", kRestarting, "is on no volume");
  server("vault")["env"] = R"([{"name": "VAULT_RAFT_PATH", "valueFrom": {"secretKeyRef": {"name": "s"}}}])"_json;
  expect_row("vault", kRestarting, "not a fixed absolute path");
  for (const std::string comment : {"", "# "}) {
    server("postgres").erase("env");
    pod("postgres")["spec"]["volumes"][1] = R"({"name": "config", "configMap": {"name": "local"}})"_json;
    object("/api/v1", "configmaps", "local")["data"]["patroni.yaml"] =
        "postgresql:\n  data_dir: /data/pg\n  " + comment + "basebackup: {waldir: /wal}\n";
    expect_row("postgres", comment.empty() ? kRestarting : kNone, "directory /wal of");
  }
  server("objectstore")["args"] = json::array({"minio server /data{1...2} -S /certs; sleep 1"});
  server("objectstore")["volumeMounts"][0]["mountPath"] = "/data1";
  expect_row("objectstore", kRestarting, "directory /data2 of");
}

TEST_F(Admission, TheSettingsOfOtherProgramsNameNoDataDirectory) {
  server("postgres").erase("env");
  server("postgres")["args"] = json::array({"pg_basebackup -X stream -D /data/pg"});
  pod("postgres")["spec"]["volumes"][1] = R"({"name": "logs", "configMap": {"name": "logs"}})"_json;
  pod("postgres")["spec"]["containers"][1] = R"({"name": "vector", "volumeMounts": [{"name": "logs"}]})"_json;
  object("/api/v1", "configmaps", "logs")["data"]["vector.yaml"] = "data_dir: /vector";
  expect_row("postgres", kNone);
}

TEST_F(Admission, TheNextPodOfADeploymentHasAnotherName) {
  pod("vault")["metadata"]["ownerReferences"][0]["kind"] = "ReplicaSet";
  server("vault")["env"] = R"([{"name": "OWN", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}])"_json;
  server("vault")["volumeMounts"][0]["subPathExpr"] = "$(OWN)";
  const kubernetes::Inventory inventory;
  const auto hazards = attach::volume_hazards({inventory, pod("vault"), server("vault")}, {.paths = {"/vault/data"}});
  ASSERT_EQ(hazards.size(), 1U);
  EXPECT_THAT(hazards.front().fact, HasSubstr("subPathExpr"));
}

TEST_F(Admission, OnlyTheEffectiveConfigurationOfPatroniShowsARewind) {
  const auto configure_locally = [this](const char* text) {
    for (int i = 0; i < 3; ++i) server("postgres", i)["env"][1] = {{"name", "PATRONI_CONFIGURATION"}, {"value", text}};
  };
  configure_locally("postgresql: {use_pg_rewind: off}");
  expect_row("postgres", kEvery, "risk `no-rejoin`");
  configure_patroni("{}");
  configure_locally("bootstrap: {dcs: {postgresql: {use_pg_rewind: true}}}");
  expect_row("postgres", kEvery, "risk `no-rejoin`");
  configure_patroni(R"({"postgresql": {"use_pg_rewind": false}})");
  configure_locally("postgresql: {use_pg_rewind: true}");
  expect_row("postgres", kNone);
}

TEST_F(Admission, APublishedAddressDoesNotShowThatTheSealIsReady) {
  for (const std::string ready : {"True", "False"}) {
    cluster_.configure("seal \"transit\" { address = \"http://kms:8200\" }\nstorage \"consul\" {}\n");
    object("/api/v1", "endpoints", "kms")["subsets"] =
        R"([{"addresses": [{"targetRef": {"namespace": "vault", "name": "kms-0"}}]}])"_json;
    pod("kms", 0)["status"]["conditions"][0] = {{"type", "Ready"}, {"status", ready}};
    expect_row("vault", ready == "True" ? kNone : kRestarting, "has no ready pod");
  }
}

TEST_F(Admission, TheVolumeOfAnImageHidesAMountAboveIt) {
  for (const std::string image : {"postgres:17", "postgres:18.1", "pgvector/pgvector:0.8.1-pg18"}) {
    for (const char* const name : {"1", "2"})
      cluster_.objects.erase(std::string("/api/v1/namespaces/vault/pods/postgres-") + name);
    object("/apis/apps/v1", "statefulsets", "postgres")["spec"]["replicas"] = 1;
    object("/api/v1", "services", "postgres")["spec"]["selector"] = pod("postgres", 0)["metadata"]["labels"] =
        R"({"app": "db"})"_json;
    server("postgres", 0) =
        R"({"name": "db", "volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql"}]})"_json;
    server("postgres", 0)["image"] = image;
    expect_row("postgres", image == "postgres:17" ? kRestarting : kNone, "image's VOLUME");
  }
}

TEST_F(Admission, NoCommandLineMakesAContainerWithoutMountsSafe) {
  constexpr std::array kParts{" server ", " -D ", "/data", "{", "1", "...", "}", "$", "(", "A", ")", "://", " ", ";"};
  const kubernetes::Inventory inventory;
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    for (int i = 0; i < 500; ++i) {
      std::string text;
      for (int part = 0; part < 12; ++part) text += kParts.at(random.below(kParts.size()));
      const json container{{"args", json::array({text})}, {"env", {{{"name", "A"}, {"value", text}}}}};
      const ServerPod one{inventory, cluster_.pod(0), container};
      for (const char* const set : kSets) {
        const auto directories = find_definition(definitions(), set)->connection->recovery->data_directories({}, one);
        EXPECT_FALSE(attach::volume_hazards(one, directories).empty()) << text << ", seed " << seed;
      }
    }
  }
}

TEST_F(Admission, ShamirKeys) {
  use_key_shares();
  server("vault")["startupProbe"] = json::object();
  pod("vault")["spec"]["containers"][1] = R"({"name": "sidecar", "livenessProbe": {}})"_json;
  expect_row("vault", kRestarting, "no unseal keys (risk `sealed`)");
  use_key_shares();
  add_probe("vault");
  expect_row("vault", kEvery, "no unseal keys");
  cluster_.configure("seal \"transit\" { disabled = \"true\" }\n");
  expect_row("vault", kRestarting, "disabled seal");
  cluster_.configure("seal \"transit\" { address = \"http://kms.vault.svc:8200\" }\n");
  object("/api/v1", "endpoints", "kms");
  expect_row("vault", kRestarting, "has no ready pod");
}

TEST_F(Admission, AFaultOnItsStorageCanRestartVault) {
  for (const std::string set : {"postgres", "objectstore"}) {
    cluster_.configure("storage \"postgresql\" {}\n");
    add_probe("vault");
    expect_row(set, set == "postgres" ? kEvery : kNone, "of your vault through its liveness probe");
  }
}

TEST_F(Admission, TheClusterManagerMustBeActive) {
  configure_patroni(R"({"pause": true})");
  expect_row("postgres", kEvery, "maintenance mode (risk `no-failover`)");
  configure_patroni(R"({"pause": false})");
  expect_row("postgres", kEvery, "`accept no-rejoin`");
  for (const int i : {1, 2})
    pod("postgres", i)["metadata"]["annotations"]["status"] = R"({"tags": {"nofailover": true}})";
  expect_row("postgres", kEvery, "no standby be promoted");
  for (const auto& [name, value] :
       {std::pair("cnpg.io/fencedInstances", R"(["*"])"), std::pair("cnpg.io/hibernation", "on"),
        std::pair("cnpg.io/reconciliationLoop", "disabled")}) {
    use_cloudnative_pg()["metadata"]["annotations"][name] = value;
    expect_row("postgres", kEvery, "risk `no-failover`");
  }
  use_cloudnative_pg();
  object("/apis/apps/v1", "deployments", "cnpg")["metadata"]["labels"]["app.kubernetes.io/name"] = "cloudnative-pg";
  expect_row("postgres", kEvery, "its operator");
}

TEST_F(Admission, AStandbyThatIsBrokenAlready) {
  for (const char* const set : kSets) {
    accept("data-loss,sealed,no-failover,no-rejoin,no-restart,pending-update");
    pod(set)["status"]["conditions"][0]["status"] = "False";
    expect_row(set, kEvery, "-2 is not ready");
  }
  pod("vault")["metadata"]["labels"]["vault-sealed"] = "true";
  expect_row("vault", kEvery, "vault-2 is sealed");
  pod("postgres")["metadata"]["annotations"]["status"] =
      R"({"state": "running", "role": "replica", "replication_state": "in archive recovery"})";
  expect_row("postgres", kEvery, "not streaming");
}

TEST_F(Admission, KubernetesMustBringTheSameServerBack) {
  pod("vault")["spec"]["restartPolicy"] = "OnFailure";
  expect_row("vault", kRestarting, "restartPolicy OnFailure");
  pod("vault")["metadata"].erase("ownerReferences");
  object("/apis/apps/v1", "statefulsets", "vault")["spec"]["replicas"] = 2;
  expect_row("vault", kReplacing, "no controller");
  object("/apis/apps/v1", "statefulsets", "vault")["status"]["updateRevision"] = "vault-next";
  expect_row("vault", kReplacing, "risk `pending-update`");
}

TEST_F(Admission, TheOwnerAcceptsOnlyTheNamedRisk) {
  for (const std::string accepted : {"sealed", "data-loss"}) {
    use_key_shares();
    accept(accepted);
    expect_row("vault", accepted == "sealed" ? kNone : kRestarting, "`accept sealed`");
  }
}

TEST_F(Admission, OnlyABudgetForThePrimaryMayHaveNoRoom) {
  for (const std::string role : {"primary", "replica"}) {
    use_cloudnative_pg();
    pod("postgres")["metadata"]["labels"]["cnpg.io/instanceRole"] = role;
    budget("main")["spec"]["selector"]["matchLabels"]["cnpg.io/instanceRole"] = role;
    expect_row("postgres", role == "primary" ? kNone : kEvery, "allows no disruption");
  }
  pod("postgres")["metadata"]["labels"]["spilo-role"] = "master";
  budget("main")["spec"]["selector"]["matchLabels"]["spilo-role"] = "master";
  expect_row("postgres", kNone);
  budget("vault")["status"]["disruptionsAllowed"] = 0;
  expect_row("vault", kEvery, "allows no disruption");
}

TEST_F(Admission, APodNeedsRoomForTheFaultContainers) {
  pod("vault")["spec"]["ephemeralContainers"] = std::vector<json>(attach::kMostEphemeralContainers - 1);
  EXPECT_THAT(why_fault_refused(examined(), "kill", "vault"), HasSubstr("replace the pod"));
  EXPECT_EQ(why_fault_refused(examined(), "pause", "vault"), "");
}

// A Vault whose nodes are healthy unless the test seals one.
class SealableVault final : public Component, public Connected {
 public:
  explicit SealableVault(FoundComponent found) : found_(std::move(found)) {}
  [[nodiscard]] std::string name() const override { return "vault"; }
  [[nodiscard]] EngineInfo engine() const override { return {}; }
  Result<std::vector<NodeSpec>> nodes() override { return pod_nodes(found_, {}); }
  void plan(TaskGraph&) override {}
  Result<void> recover(const std::string&, const TaskContext&) override { return {}; }
  Result<std::string> examine(const std::string& node, Deadline) override {
    if (node == sealed) return fail(ErrorKind::kUnavailable, "it is sealed");
    return "it works";
  }
  Result<void> check_node(const std::string&, Deadline) override { return check_peer(); }
  Result<void> check_recovery(Deadline) override { return recovery; }
  Result<std::vector<std::string>> resolve(std::string_view) override { return std::vector<std::string>{"vault-2"}; }

  std::string sealed;
  Result<void> recovery;
  std::function<Result<void>()> check_peer = [] { return Result<void>(); };

 private:
  Result<void> remove_listed(const std::string&, std::size_t&) override { return {}; }
  FoundComponent found_;
};

class AdmittedRun : public Admission {
 protected:
  AdmittedRun() {
    Definition& definition = definitions_.emplace_back();
    definition.spec.name = "vault";
    definition.connection.emplace().connect = [](const ConnectRequest& request) -> MadeComponent {
      return std::make_unique<SealableVault>(request.found);
    };
    shop().merge_patch(R"({"spec": {"replicas": 2}, "status": {"readyReplicas": 2}})"_json);
    attached_ = examined();
    attached_.cluster.file.limits.fault = {};
    const std::vector found{*attached_.find("vault")};
    substrate_ = attach::AttachedSubstrate::open(cluster_.api(), attached_.cluster.file, found, {}).value();
    platform_ = Platform::connect(definitions_, {found, "r00000000", {}, {}}, *substrate_).value();
    guard_.emplace(attached_, *platform_, *substrate_, conditions_, std::stop_token());
    health_.emplace(attached_, *platform_);
    fault_.kind.value = "delete_pod";
    fault_.target = {"vault.leader", {}};
  }
  json& shop() { return object("/apis/apps/v1", "deployments", "shop"); }
  SealableVault& vault() { return *platform_->find<SealableVault>(); }
  [[nodiscard]] std::string blocked() const { return attached_.cluster.home().stops().value().all; }

  Definitions definitions_;
  AttachedPlatform attached_;
  std::unique_ptr<attach::AttachedSubstrate> substrate_;
  std::unique_ptr<Platform> platform_;
  StopConditions conditions_{std::stop_source()};
  std::optional<BlastRadius> guard_;
  std::optional<LeftAsFound> health_;
  language::FaultEntry fault_;
};

TEST_F(AdmittedRun, StopsWhenTheEvidenceIsGoneBeforeAFault) {
  use_key_shares();
  EXPECT_FALSE(guard_->admit(fault_, {"vault-0"}, now()));
  EXPECT_THAT(guard_->why_stopped(), HasSubstr("risk `sealed`"));
}

TEST_F(AdmittedRun, StopsWhenTheSealInAnotherNamespaceIsGone) {
  attached_.cluster.file.namespaces.emplace_back("keys");
  cluster_.configure("seal \"transit\" { address = \"http://kms.keys:8200\" }\nstorage \"consul\" {}\n");
  cluster_.objects["/api/v1/namespaces/keys/endpoints/kms"] =
      R"({"metadata": {"name": "kms", "namespace": "keys"}})"_json;
  EXPECT_FALSE(guard_->admit(fault_, {"vault-0"}, now()));
  EXPECT_THAT(guard_->why_stopped(), HasSubstr("has no ready pod"));
}

TEST_F(AdmittedRun, AFaultDoesNotOvertakeOneThatWaitsForABrokenStandby) {
  bool has_overtaken = true;
  vault().check_peer = [&]() -> Result<void> {
    has_overtaken = guard_->admit(fault_, {"vault-0"}, now()).ok();
    return fail(ErrorKind::kUnavailable, "it is broken");
  };
  EXPECT_FALSE(guard_->admit(fault_, {"vault-0"}, now()));
  EXPECT_FALSE(has_overtaken);
  vault().check_peer = [] { return Result<void>(); };
  EXPECT_TRUE(guard_->admit(fault_, {"vault-0"}, now()));
  EXPECT_TRUE(guard_->admit(fault_, {"vault-0"}, now()));
}

TEST_F(AdmittedRun, SilentServersDelayAFaultAndOnlyTheirAnswerStopsTheRun) {
  language::Plan plan;
  plan.faults = {fault_};
  vault().recovery = fail(ErrorKind::kUnavailable, "no answer");
  EXPECT_FALSE(guard_->admit(fault_, {"vault-0"}, now()));
  EXPECT_TRUE(guard_->check_protections(plan));
  vault().recovery = fail(ErrorKind::kInput, "key shares");
  EXPECT_FALSE(guard_->check_protections(plan));
}

TEST_F(AdmittedRun, StopsWhenAPodTakesNoMoreFaultContainers) {
  pod("vault")["spec"]["ephemeralContainers"] = std::vector<json>(attach::kMostEphemeralContainers);
  fault_.kind.value = "pause";
  EXPECT_FALSE(guard_->admit(fault_, {"vault-2"}, now()));
  EXPECT_THAT(guard_->why_exhausted(), HasSubstr("replace the pod"));
  EXPECT_EQ(guard_->why_stopped(), guard_->why_exhausted());
}

TEST_F(AdmittedRun, NamesTheFaultThatHitAFailingPod) {
  ASSERT_TRUE(guard_->admit(fault_, {"vault-2"}, now()));
  guard_->release(fault_);
  ASSERT_TRUE(guard_->check_other_nodes());
  pod("vault")["status"]["containerStatuses"][0]["restartCount"] = 1;
  EXPECT_THAT(guard_->check_other_nodes().error().message(), HasSubstr("has restarted after the fault delete_pod"));
}

TEST_F(AdmittedRun, ANodeThatItsManagerDemotedMayRestartOnce) {
  for (FoundComponent& component : attached_.survey.components) component.manager = "an operator";
  fault_.kind.value = "vault.step-down";
  fault_.target.reset();
  ASSERT_TRUE(guard_->admit(fault_, {}, now()));
  guard_->release(fault_);
  for (const int restarts : {0, 1, 2}) {
    pod("vault")["status"]["containerStatuses"][0]["restartCount"] = restarts;
    EXPECT_EQ(guard_->check_other_nodes().has_value(), restarts < 2);
  }
}

TEST_F(AdmittedRun, ANodeThatIsNotBackBlocksLaterRunsEvenAfterAStop) {
  ASSERT_TRUE(health_->examine_before({"vault"}, {}));
  EXPECT_EQ(health_->examine_after("first", {}).judgement, Judgement::kPass);
  EXPECT_EQ(blocked(), "");
  vault().sealed = "vault-1";
  std::stop_source stop;
  stop.request_stop();
  const CheckResult left =
      health_->examine_after("second", {.patience = std::chrono::hours(1), .stop = stop.get_token()});
  EXPECT_EQ(left.judgement, Judgement::kFail);
  EXPECT_THAT(left.summary, testing::StartsWith("vault-1 (pod vault/vault-1) needs a person: it is sealed. Unseal it"));
  EXPECT_THAT(blocked(), HasSubstr("after the run second: vault-1"));
}

TEST_F(AdmittedRun, ANodeThatWasBrokenBeforeRefusesFaultsAndIsNoDamage) {
  vault().sealed = "vault-1";
  EXPECT_FALSE(health_->examine_before({"vault"}, {}));
  ASSERT_TRUE(health_->examine_before({}, {}));
  EXPECT_EQ(health_->examine_after("run", {}).judgement, Judgement::kPass);
}

TEST_F(AdmittedRun, TheTeamsServicesMustBeReadyAgainUnlessTheyWereChanged) {
  ASSERT_TRUE(health_->examine_before({"vault"}, {}));
  shop()["status"]["readyReplicas"] = 1;
  EXPECT_THAT(health_->examine_after("run", {}).summary, HasSubstr("Deployment vault/shop has 1 ready pods"));
  shop()["metadata"]["generation"] = 2;
  EXPECT_EQ(health_->examine_after("run", {}).judgement, Judgement::kPass);
}

}  // namespace
}  // namespace chamber
