#include "harness/session/platform/releases.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "fixtures/kubernetes/sources/render/yaml.h"

namespace chamber {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class ReleasesTest : public testing::Test {
 protected:
  void add(const std::string& name_space, const std::string& manifests) {
    const std::string about = fmt::format("source {}", sources_.size());
    sources_.push_back(
        {about, "platform.yaml:1", name_space, kubernetes::rendering::parse_documents(manifests, about).value()});
  }
  void add_vault(const std::string& name_space) {
    add(name_space, R"(
{apiVersion: v1, kind: Service, metadata: {name: vault-active}, spec: {ports: [{port: 8200}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: vault}
spec:
  template: {metadata: {labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}}}
)");
  }
  void add_operator() {
    add("cnpg-system", R"(
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clusters.postgresql.cnpg.io}
spec: {group: postgresql.cnpg.io}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cnpg}
spec:
  template:
    metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}
    spec:
      containers:
        - {name: manager, command: [/manager], args: [controller], env: [{name: OPERATOR_IMAGE_NAME, value: cnpg}]}
)");
  }
  void add_database(const std::string& name_space) {
    add(name_space, "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {instances: 3}}");
  }
  void add_client(const std::string& name_space, const std::string& address) {
    add(name_space, fmt::format(R"(
apiVersion: apps/v1
kind: Deployment
metadata: {{name: client}}
spec: {{template: {{spec: {{containers: [{{name: client, args: ["{}"]}}]}}}}}}
)",
                                address));
  }

  [[nodiscard]] Releases releases() const { return {sources_, {}}; }
  [[nodiscard]] std::vector<std::size_t> waits_of(std::size_t source) const {
    return releases().steps_for(releases().all()).at(source).after;
  }

  std::vector<kubernetes::RenderedSource> sources_;
};

TEST_F(ReleasesTest, OnlyWhatAComponentNeedsIsInstalled) {
  add_vault("vault");
  add_operator();
  add_database("db");
  add_client("unsealer", "http://vault-active.vault.svc:8200");
  add_client("shop", "postgres://db-rw.db/shop");
  add("", "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}}");
  EXPECT_THAT(releases().needed_by({"vault"}), ElementsAre(0, 3, 5));
  EXPECT_THAT(releases().needed_by({"postgres"}), ElementsAre(1, 2, 4, 5));
}

TEST_F(ReleasesTest, IndependentOnesDoNotWaitForEachOther) {
  add_vault("vault");
  add_operator();
  add_database("db");
  add_client("shop", "db-rw.db.svc.cluster.local:5432");
  EXPECT_THAT(waits_of(1), IsEmpty());
  EXPECT_THAT(waits_of(2), ElementsAre(1));
  EXPECT_THAT(waits_of(3), ElementsAre(2));
  sources_[1].after = {"source 0"};
  EXPECT_THAT(waits_of(1), ElementsAre(0)) << "as the team's dependsOn says";
}

TEST_F(ReleasesTest, AnAddressInASecretCounts) {
  add_vault("vault");
  add_client("shop", "");
  sources_[1].manifests.push_back({{{"apiVersion", "v1"},
                                    {"kind", "Secret"},
                                    {"metadata", {{"name", "address"}}},
                                    {"data", {{"host", "dmF1bHQtYWN0aXZlLnZhdWx0"}}}},
                                   "shop.yaml:1"});
  EXPECT_THAT(waits_of(1), ElementsAre(0));
}

TEST_F(ReleasesTest, RemovalTakesDependentsAndLeavesTheOperator) {
  add_vault("vault");
  add_operator();
  add_database("db");
  add_client("shop", "db-rw.db");
  add("db", "{apiVersion: v1, kind: ConfigMap, metadata: {name: notes}}");
  const Releases::Removal removal = releases().removal_of(releases().namespaces_of("postgres"), releases().all());
  EXPECT_TRUE(removal.is_possible);
  EXPECT_THAT(removal.namespaces, ElementsAre("db", "shop"));
  EXPECT_THAT(removal.gone, ElementsAre(2, 3));
  EXPECT_THAT(removal.damaged, ElementsAre(4));
  EXPECT_THAT(removal.components, ElementsAre("postgres"));
}

TEST_F(ReleasesTest, ServersInOneNamespaceGoTogether) {
  add_vault("all");
  add_database("all");
  EXPECT_THAT(releases().removal_of({"all"}, releases().all()).components, ElementsAre("postgres", "vault"));
  EXPECT_THAT(releases().removal_of({"all"}, {1}).components, ElementsAre("postgres"));
}

TEST_F(ReleasesTest, TheDefaultNamespaceCannotBeRemoved) {
  add_vault("");
  EXPECT_FALSE(releases().removal_of(releases().namespaces_of("vault"), releases().all()).is_possible);
}

TEST_F(ReleasesTest, ACommandKeepsEverythingInOrder) {
  add_vault("vault");
  add_database("db");
  sources_.push_back({"run make deploy", "platform.yaml:3", "", {}, false});
  EXPECT_EQ(releases().needed_by({"vault"}), releases().all());
  EXPECT_THAT(waits_of(1), ElementsAre(0));
  EXPECT_THAT(waits_of(2), ElementsAre(0, 1));
  EXPECT_FALSE(releases().removal_of({"vault"}, releases().all()).is_possible);
}

}  // namespace
}  // namespace chamber
