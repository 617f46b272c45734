#include "matrix/environments/recognise.h"

#include <gmock/gmock.h>
#include <unistd.h>

#include <fstream>
#include <map>

#include "harness/base/home.h"
#include "scenarios/words/words.h"

namespace chamber::matrix {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::UnorderedElementsAre;

class RecogniseTest : public testing::Test {
 protected:
  using Path = std::filesystem::path;
  using PathsByKind = std::map<std::string, std::vector<std::string>>;

  void TearDown() override { std::filesystem::remove_all(root_); }

  Path write(const Path& name, const std::string& text) const {
    std::filesystem::create_directories((root_ / name).parent_path());
    std::ofstream(root_ / name) << text;
    return root_ / name;
  }

  [[nodiscard]] PathsByKind found(const std::vector<Path>& named) const {
    const auto files = recognise_files(named);
    if (!files) return {{"error", {files.error().message()}}};
    PathsByKind all;
    for (const FilesOfKind& one : files->kinds) {
      for (const Path& path : one.paths) all[one.kind].push_back(path.lexically_relative(root_));
    }
    return all;
  }

  static auto refuses(const std::string& words) {
    return ElementsAre(testing::Pair("error", ElementsAre(HasSubstr(words))));
  }

  const Path root_ = Path(testing::TempDir()) / ("recognise-" + std::to_string(getpid()));
};

TEST_F(RecogniseTest, KnowsEveryKindByItsContent) {
  const std::map<std::string, std::string> samples{
      {"vault", R"({"storage": {"raft": {"path": "/v"}}})"},
      {"patroni", "loop_wait: 10\nttl: 30\n"},
      {"postgresql", "# Ours.\r\nfsync = off\r\n"},
      {"pg_hba", "hostssl all all 192.0.2.0/24 scram-sha-256\n"},
      {"pgbackrest", "[global]\nrepo1-type=s3\n"},
      {"haproxy", "listen rw\n  bind :5000\n"},
      {"pgbouncer", "[databases]\n[pgbouncer]\npool_mode = session\n"},
      {"zitadel", "ExternalDomain: id.example.com\n"},
      {"minio", "MINIO_VOLUMES=\"/data\"\n"},
      {"rules", "groups:\n- name: a\n  rules:\n  - alert: Down\n    annotations: {a: '{{ $value }}'}\n"}};
  for (const auto& [kind, text] : samples)
    EXPECT_THAT(found({write("copy.txt", text)}), ElementsAre(testing::Pair(kind, ElementsAre("copy.txt"))));
  for (const language::ComponentSpec& component : language::standard_vocabulary().components) {
    for (const std::string& kind : component.files.kinds) EXPECT_TRUE(samples.contains(kind)) << kind;
  }
}

TEST_F(RecogniseTest, KnowsTheExample) {
  const auto example = recognise_files({home_folder() / "matrix/assess/example"}).value();
  EXPECT_EQ(example.environment().files.size(), 3);
  EXPECT_THAT(example.skipped, testing::IsEmpty());
}

TEST_F(RecogniseTest, SkipsInADirectoryWhatItRefusesByName) {
  const std::map<std::string, std::string> others{{"admin.hcl", "path \"sys/*\" {\n  capabilities = [\"read\"]\n}\n"},
                                                  {"agent.hcl", "auto_auth {\n}\nlistener \"tcp\" {\n}\n"},
                                                  {"consul.hcl", "data_dir = \"/c\"\nui = true\n"},
                                                  {"patroni.yml", "- hosts: db\n  vars:\n    dcs: etcd\n"},
                                                  {"nginx.cfg", "server {\n  listen 80;\n}\n"}};
  for (const auto& [name, text] : others) EXPECT_THAT(found({write(name, text)}), refuses(name + ":1:1: "));
  EXPECT_THAT(found({root_}), refuses("has none of the files"));
  write("lb/haproxy.cfg", "listen rw\n");
  write("lb/haproxy.cfg.bak", "listen rw\n");
  write(".git/haproxy.cfg", "listen rw\n");
  EXPECT_THAT(found({root_}), ElementsAre(testing::Pair("haproxy", ElementsAre("lb/haproxy.cfg"))));
  EXPECT_EQ(recognise_files({root_}).value().skipped.size(), others.size() + 1);
}

TEST_F(RecogniseTest, TakesADirectoryForEachHost) {
  for (const std::string host : {"a", "b"}) {
    write(host + "/patroni.yml", "scope: s\nname: " + host + "\n");
    write(host + "/vault.d/storage.hcl", "storage \"raft\" {\n}\n");
    write(host + "/vault.d/listener.hcl", "listener \"tcp\" {\n}\n");
  }
  for (const std::string host : {"a", "b", "repo"}) write(host + "/pgbackrest.conf", "[global]\nrepo1-type=s3\n");
  EXPECT_THAT(found({root_}),
              UnorderedElementsAre(testing::Pair("patroni", ElementsAre("a/patroni.yml", "b/patroni.yml")),
                                   testing::Pair("vault", ElementsAre("a/vault.d", "b/vault.d")),
                                   testing::Pair("pgbackrest", ElementsAre("a/pgbackrest.conf"))));
  write("repo/pgbackrest.conf", "[global]\nrepo1-type=posix\n");
  EXPECT_THAT(found({root_}), refuses("not one for each of the 2 nodes"));
}

TEST_F(RecogniseTest, RefusesWhatWouldCountAsTwoNodesAndATemplate) {
  const Path node = write("patroni.yml", "scope: s\n");
  EXPECT_THAT(found({node, node}), ElementsAre(testing::Pair("patroni", ElementsAre("patroni.yml"))));
  EXPECT_THAT(found({node, write("shown.yml", "loop_wait: 5\n")}), refuses("not each the whole file of a node"));
  EXPECT_THAT(found({write("postgresql.conf", "fsync = on\n"), write("postgresql.auto.conf", "fsync = off\n")}),
              refuses("not each the whole file of a node"));
  EXPECT_THAT(found({write("patroni.yml.j2", "restapi:\n  listen: {{ address }}\n")}), refuses("is a template"));
}

TEST_F(RecogniseTest, TakesNoFileOfAStoredRun) {
  write("vault.hcl", "storage \"raft\" {\n}\n");
  write("assessed/matrix.lock", "");
  write("assessed/journal.jsonl", R"({"matrix": "assess", "digest": "0", "shard": 1})");
  write("run/history.bin", "");
  for (const char* const plan : {"assessed/cells/a/1/plan.json", "run/plan.json"}) write(plan, R"({"seal": {}})");
  EXPECT_THAT(found({root_}), ElementsAre(testing::Pair("vault", ElementsAre("vault.hcl"))));
}

TEST_F(RecogniseTest, TellsARepositoryFromAlertRules) {
  write("alerts.yaml", "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\n");
  EXPECT_FALSE(holds_manifests(root_).value());
  write("vault.yaml", "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease}\n");
  EXPECT_TRUE(holds_manifests(root_).value());
}

}  // namespace
}  // namespace chamber::matrix
