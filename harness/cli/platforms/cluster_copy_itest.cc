// `chamber init --from-cluster`, with a kubectl that records its arguments and answers from running_cluster.yaml.
#include "fixtures/kubernetes/api/objects.h"
#include "fixtures/kubernetes/sources/render/yaml.h"
#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class CopyOfACluster : public RepositoryTest {
 protected:
  void SetUp() override {
    RepositoryTest::SetUp();
    cluster_ = text_of(home_folder() / "harness/cli/platforms/running_cluster.yaml");
    fs::create_directory(root_ / "bin");
    write("forbidden", "");
    fs::permissions(write("bin/kubectl", R"sh(#!/bin/sh
cd "$(dirname "$0")/.."
echo "$*" >> requests
[ "$2" = config ] && { echo https://127.0.0.1:1; exit; }
path=${4#--raw=}
echo "$path" | grep -qEf forbidden && { echo "Error from server (Forbidden): no" >&2; exit 1; }
cat "api$path.json" 2>/dev/null || { echo "Error from server (NotFound): no" >&2; exit 1; }
)sh"),
                    fs::perms::owner_all);
    environment_["PATH"] = (root_ / "bin").string() + ":" + environment_["PATH"];
    put("charts/cloudnative-pg/Chart.yaml", "{apiVersion: v2, name: cloudnative-pg, version: 0.26.1}");
    put("charts/cloudnative-pg/templates/all.yaml", R"(
{{ range list "Cluster" "Database" "ImageCatalog" }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: {{ lower . }}s.postgresql.cnpg.io}
spec: {group: postgresql.cnpg.io, names: {kind: {{ . }} } }
---
{{ end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }} }
spec: {template: {metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}, spec: {containers: [{image: other}]}}}
)");
  }

  void serve() {
    fs::remove_all(root_ / "api");
    std::map<std::string, nlohmann::json> answers;
    const auto documents = kubernetes::rendering::parse_documents(cluster_, "the cluster").value();
    for (const kubernetes::Manifest& one : documents) {
      const ObjectName name = kubernetes::object_name(one.object);
      const std::string group = (name.api_version == "v1" ? "api/api/" : "api/apis/") + name.api_version;
      const std::string plural = "/" + kubernetes::usual_plural(name.kind);
      const std::string here =
          fmt::format("{}{}{}", group, name.name_space.empty() ? "" : "/namespaces/" + name.name_space, plural);
      for (const std::string& list : std::set{group + plural, here}) answers[list]["items"].push_back(one.object);
      answers[here + "/" + name.name] = one.object;
    }
    for (const auto& [path, answer] : answers) {
      fs::create_directories((root_ / path).parent_path());
      write(path + ".json", answer.dump());
    }
  }

  Ended copy(std::vector<std::string> more = {}) {
    serve();
    more.insert(more.begin(), {"init", "--from-cluster", "prod", "--charts", root_ / "repo/charts"});
    return chamber(more);
  }

  void change(const std::string& old, const std::string& anew) {
    cluster_.replace(cluster_.find(old), old.size(), anew);
  }

  // By their paths below .chamber.
  [[nodiscard]] std::map<std::string, std::string> files(const std::string& directory = "") const {
    std::map<std::string, std::string> all;
    for (const auto& entry : fs::recursive_directory_iterator(root_ / "repo/.chamber" / directory)) {
      if (entry.is_regular_file()) all[entry.path().lexically_relative(root_ / "repo/.chamber")] = text_of(entry);
    }
    return all;
  }

  std::string cluster_;
};

TEST_F(CopyOfACluster, HasNoPasswordAndOnlyReads) {
  const Ended ended = copy();
  ASSERT_EQ(ended.code, 0) << ended.err;
  EXPECT_THAT(ended.out + ended.err, Not(HasSubstr("marked")));
  for (const auto& [name, text] : files("cluster")) EXPECT_THAT(text, Not(HasSubstr("marked"))) << name;
  for (const char* const place : {"safe/safe, AUDIT_PASSWORD", "safe/safe, args: --password", "args: --token",
                                  "safe/safe-config, server.hcl: token", "REPORT_TO: the password of a URL",
                                  "GREETING: a secret from another place", "postInitSQL: PASSWORD"})
    EXPECT_THAT(ended.out, ContainsRegex(std::string("replaced [^\n]*") + place));
  EXPECT_THAT(ended.out, AllOf(ContainsRegex("left out  annotations[^\n]* note"), HasSubstr("before you commit")));
  std::istringstream requests(text_of(root_ / "requests"));
  int count = 0;
  for (std::string line; std::getline(requests, line); ++count) {
    EXPECT_THAT(line, testing::MatchesRegex("--context=prod (config view .*|--request-timeout=[^ ]+ get --raw=[^ ]+)"));
    EXPECT_THAT(line, Not(HasSubstr("secret")));
  }
  EXPECT_GT(count, 10);
}

TEST_F(CopyOfACluster, HasTheComponentsAndWhatTheyReferTo) {
  const Ended ended = copy();
  std::vector<std::string> names;
  for (const auto& [name, text] : files("cluster")) {
    names.push_back(fs::path(name).lexically_relative("cluster").replace_extension());
    EXPECT_THAT(text, Not(ContainsRegex("uid|resourceVersion|status|198.18|nodePort|creationTimestamp|safe-token")));
  }
  std::erase_if(names, [](const std::string& name) { return name.ends_with("-chamber-copy"); });
  EXPECT_THAT(names, testing::UnorderedElementsAre(
                         "books/0-namespace", "books/cluster-books", "books/database-sso", "books/deployment-sso",
                         "books/imagecatalog-images", "books/service-sso", "operators/configmap-settings",
                         "operators/deployment-cnpg", "safe/0-namespace", "safe/configmap-safe-config",
                         "safe/poddisruptionbudget-safe", "safe/service-safe-active", "safe/serviceaccount-safe",
                         "safe/statefulset-safe"));
  EXPECT_THAT(files().at("cluster/books/cluster-books.yaml"), HasSubstr("failoverQuorum"));
  EXPECT_THAT(ended.out, ContainsRegex("left out  Cluster wiki/pages[^\n]*--namespace wiki"));
  EXPECT_THAT(text_of(platform()), HasSubstr("version: \"0.26.1\"\n    release: cnpg\n    namespace: operators\n"));
  put(".chamber/platform.yaml", text_of(platform()) + "offline: true\n");
  const Ended examined = doctor(platform());
  ASSERT_EQ(examined.code, 0) << examined.out << examined.err;
  for (const char* const fact :
       {"vault of hashicorp/vault-helm, 3 nodes", "clients go to safe-active", "cloudnative-pg/cloudnative-pg, 3 nodes",
        "its database is books-rw", "Deployment operators/cnpg: the copy from your cluster replaces the chart's",
        "added to run ZITADEL's `init` and `setup`", "replaced seal \"transit\"", "removed spec.backup"})
    EXPECT_THAT(examined.out, HasSubstr(fact));
  EXPECT_THAT(examined.out, ContainsRegex("can be run:[^\n]* identity-survives-postgres-failover"));
}

TEST_F(CopyOfACluster, ASecondOneDiffersOnlyInWhatChanged) {
  ASSERT_EQ(copy().code, 0);
  put(".chamber/platform.yaml", text_of(platform()) + "# mine\n");
  put(".chamber/cluster/safe/mine.yaml", "# mine\n");
  put(".chamber/cluster/books/service-sso.yaml", "# edited\n");
  auto expected = files();
  change("resourceVersion: \"100\"", "resourceVersion: \"101\"");
  change("marked-in-a-config-map", "marked-and-rotated");
  change("maxUnavailable: 1", "maxUnavailable: 2");
  change("kind: Database", "kind: Other");
  const Ended refused = copy();
  EXPECT_EQ(refused.code, 2);
  EXPECT_THAT(refused.err, HasSubstr("add --force"));
  EXPECT_EQ(files(), expected);
  const Ended refreshed = copy({"--force"});
  ASSERT_EQ(refreshed.code, 0) << refreshed.err;
  EXPECT_THAT(refreshed.out, ContainsRegex("kept [^\n]*service-sso.yaml"));
  EXPECT_THAT(refreshed.out, ContainsRegex("removed [^\n]*database-sso.yaml"));
  std::string& budget = expected.at("cluster/safe/poddisruptionbudget-safe.yaml");
  budget = kubernetes::rendering::replaced(budget, "maxUnavailable: 1", "maxUnavailable: 2");
  expected.erase("cluster/books/database-sso.yaml");
  EXPECT_EQ(files(), expected);
}

TEST_F(CopyOfACluster, ARefreshKeepsDuplicatesAndNamespacesThatWereNotRead) {
  ASSERT_EQ(copy().code, 0);
  for (const std::string name : {"second.yaml", "cluster-books.yaml.bak"})
    put(".chamber/cluster/books/" + name, files().at("cluster/books/cluster-books.yaml"));
  const auto expected = files();
  EXPECT_EQ(copy({"--force"}).code, 0);
  EXPECT_EQ(copy({"--force", "--namespace", "safe", "--namespace", "books"}).code, 0);
  const Ended omitted = copy({"--force", "--namespace", "safe"});
  EXPECT_EQ(omitted.code, 2);
  EXPECT_THAT(omitted.err, HasSubstr("--namespace books --namespace operators"));
  write("forbidden", "^/apis/[^/]+/v1/[a-z]+$\nnamespaces/safe/\n");
  const Ended forbidden = copy({"--force"});
  EXPECT_EQ(forbidden.code, 2);
  EXPECT_THAT(forbidden.err, HasSubstr("nothing was changed: safe."));
  EXPECT_EQ(files(), expected);
}

TEST_F(CopyOfACluster, HasTheConfigurationOfZalandosOperator) {
  cluster_ += R"(
---
{apiVersion: acid.zalan.do/v1, kind: postgresql, metadata: {name: acid, namespace: safe}, spec: {numberOfInstances: 2}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: zalando, namespace: operators, labels: {helm.sh/chart: postgres-operator-1.14.0}}
spec: {template: {spec: {containers: [{name: it, image: postgres-operator, env: [{name: POSTGRES_OPERATOR_CONFIGURATION_OBJECT, value: tuned}]}]}}}
---
apiVersion: acid.zalan.do/v1
kind: OperatorConfiguration
metadata: {name: tuned, namespace: operators}
configuration: {patroni: {enable_patroni_failsafe_mode: true}, kubernetes: {pod_environment_configmap: safe/more}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: tuned, namespace: operators}, data: {workers: "3"}}
)";
  write("forbidden", "operatorconfigurations\n");
  const Ended refused = copy({"--namespace", "safe"});
  EXPECT_EQ(refused.code, 2);
  EXPECT_THAT(refused.err, HasSubstr("- operatorconfigurations"));
  write("forbidden", "");
  const Ended ended = copy({"--namespace", "safe"});
  ASSERT_EQ(ended.code, 0) << ended.err;
  EXPECT_THAT(files().at("cluster/operators/operatorconfiguration-tuned.yaml"), HasSubstr("failsafe_mode: true"));
  EXPECT_THAT(ended.out, AllOf(HasSubstr("the ConfigMap safe/more"), HasSubstr("safe/acid is not copied")));
  change("POSTGRES_OPERATOR_CONFIGURATION_OBJECT", "CONFIG_MAP_NAME");
  EXPECT_THAT(copy({"--namespace", "safe", "--force"}).out, HasSubstr("configTarget=ConfigMap"));
  EXPECT_THAT(files().at("cluster/operators/configmap-tuned.yaml"), HasSubstr("workers"));
}

TEST_F(CopyOfACluster, HasPatronisDynamicConfigurationOrWarns) {
  cluster_ += R"(
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pg, namespace: safe}
spec:
  replicas: 3
  template:
    metadata: {labels: {application: patroni, cluster-name: pg}}
    spec:
      containers: [{name: patroni, image: "patroni:4.0.6", env: [{name: PATRONI_SCOPE, value: pg}], volumeMounts: [{name: c, mountPath: /c}]}]
      volumes: [{name: c, configMap: {name: pg}}]
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: pg, namespace: safe}, data: {patroni.yml: "bootstrap: {dcs: {ttl: 30}}"}}
---
apiVersion: v1
kind: Endpoints
metadata: {name: pg-config, namespace: safe, annotations: {config: '{"ttl": 20, "synchronous_mode": true, "pause": true}'}}
)";
  const std::vector<std::string> options{"--namespace", "safe", "--force"};
  EXPECT_THAT(copy(options).out, HasSubstr("left out  `pause` of Patroni's"));
  EXPECT_THAT(files().at("cluster/safe/configmap-pg.yaml"),
              AllOf(HasSubstr("ttl: 20"), HasSubstr("synchronous_mode: true"), Not(HasSubstr("pause"))));
  change("bootstrap: {dcs: {ttl: 30}}", "scope: pg");
  EXPECT_THAT(copy(options).out, ContainsRegex("warning [^\n]*safe/pg is not copied[^\n]*synchronous_mode: true"));
  change("name: pg-config", "name: other");
  EXPECT_THAT(copy(options).out, ContainsRegex("warning [^\n]*safe/pg is not copied[^\n]*another DCS"));
}

TEST_F(CopyOfACluster, ADatabaseInAnotherNamespaceIsNamed) {
  change("{name: sso, namespace: books}\nspec:\n  replicas", "{name: sso, namespace: safe}\nspec:\n  replicas");
  change("value: books-rw}", "value: books-rw.books.svc}");
  const std::vector<std::string> options{"--namespace", "safe", "--force"};
  const auto warns = ContainsRegex("warning   Deployment safe/sso refers to [^\n]*--namespace books");
  EXPECT_THAT(copy(options).out, AllOf(warns, HasSubstr("no database for Deployment safe/sso")));
  change("books-rw.books.svc", "books-rw.books");
  EXPECT_THAT(copy(options).out, warns);
  EXPECT_THAT(copy({"--namespace", "safe", "--namespace", "books", "--force"}).out,
              AllOf(HasSubstr("Copied"), Not(warns), Not(HasSubstr("no database"))));
}

TEST_F(CopyOfACluster, AMissingRightIsPrintedAsARole) {
  write("forbidden", "postgresql.cnpg.io\nminio.min.io\n^/apis/apps/v1/[a-z]+$\nnamespaces/(operators|cnpg-system)/\n");
  const Ended refused = copy({"--namespace", "safe", "--namespace", "books"});
  EXPECT_EQ(refused.code, 2);
  EXPECT_TRUE(files().empty());
  const std::size_t start = refused.err.find("---\n");
  ASSERT_NE(start, std::string::npos) << refused.err;
  const auto roles =
      kubernetes::rendering::parse_documents(refused.err.substr(start, refused.err.rfind("---") - start), "it").value();
  ASSERT_EQ(roles.size(), 1U);
  EXPECT_EQ(roles.front().object, R"({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role",
      "metadata": {"name": "chamber-copy", "namespace": "books"},
      "rules": [{"apiGroups": ["postgresql.cnpg.io"], "resources": ["clusters", "databases"], "verbs": ["get", "list"]}]})"_json);
  // No pod of that operator is in this namespace.
  EXPECT_EQ(copy({"--namespace", "safe"}).code, 0);
}

TEST_F(CopyOfACluster, NamespacesThatMayNotBeListedAreNamed) {
  write("forbidden", "^/apis/[^/]+/v1/[a-z]+$\nnamespaces/(operators|cnpg-system|safe)/\n");
  const Ended ended = copy();
  ASSERT_EQ(ended.code, 0) << ended.err;
  EXPECT_THAT(ended.out, AllOf(HasSubstr("namespaces that you may not list: operators, safe"),
                               HasSubstr("taken     Cluster books/books"),
                               HasSubstr("the operator cloudnative-pg was not found")));
}

TEST_F(CopyOfACluster, WrongNamespacesAndOptionsAreRefused) {
  const auto refusal = [](const Ended& ended) { return ended.code == 2 ? ended.err : "no refusal"; };
  EXPECT_THAT(refusal(copy({"--namespace", "nowhere"})), HasSubstr("no namespace nowhere"));
  EXPECT_THAT(refusal(copy({"--namespace", "operators"})), HasSubstr("found no component to copy in operators"));
  EXPECT_THAT(refusal(chamber({"init", "--force"})), HasSubstr("--from-cluster"));
  EXPECT_THAT(refusal(chamber({"init", "--from-cluster", ""})), HasSubstr("name a kubectl context"));
  write("forbidden", "namespaces$\n");
  EXPECT_THAT(refusal(copy()), HasSubstr("name yours with --namespace"));
  EXPECT_TRUE(files().empty());
}

}  // namespace
}  // namespace chamber::test
