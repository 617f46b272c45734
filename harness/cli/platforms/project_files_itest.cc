// Which of a team's files the commands read, warn about or refuse. No cell is started.
#include <sys/stat.h>

#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;

class ProjectFiles : public RepositoryTest {
 protected:
  void expect_refusal(const std::vector<std::string>& command, const std::string& message) {
    const Ended ended = chamber(command);
    EXPECT_EQ(ended.code, 2) << message << "\n" << ended.out << ended.err;
    EXPECT_THAT(ended.out + ended.err, HasSubstr(message));
  }
  void expect_fifo_refusal(const std::string& name, const std::vector<std::string>& command) {
    const fs::path file = root_ / "repo" / name;
    fs::create_directories(file.parent_path());
    ASSERT_EQ(mkfifo(file.c_str(), 0600), 0) << name;
    expect_refusal(command, name + ": not a regular file");
    fs::remove(file);
  }

  const std::map<std::string, std::vector<std::string>> readers_{{"gate", {"gate", "results"}},
                                                                 {"servers", {"servers"}},
                                                                 {"matrix/quick", {"matrix", "plan", "quick"}},
                                                                 {"matrix/environments", {"matrix", "plan", "quick"}},
                                                                 {"services/shop", {"list"}},
                                                                 {"scenarios/ours/x", {"describe", "x"}}};
};

TEST_F(ProjectFiles, EveryKindIsReadWithEveryEnding) {
  for (const auto& [name, command] : readers_) {
    for (const char* ending : {".yml", ".YAML", ".Yml"}) {
      const std::string file = ".chamber/" + name + ending;
      put(file, "unclosed: [\n");
      expect_refusal(command, file + ":1:");
      fs::remove(root_ / "repo" / file);
    }
  }
  put("M.YML", "unclosed: [\n");
  expect_refusal({"matrix", "plan", root_ / "repo/M.YML"}, "M.YML:1:");
}

TEST_F(ProjectFiles, NoFileHidesAnother) {
  put(".chamber/gate.yml", "name: ours\n");
  EXPECT_THAT(chamber({"init"}).out, HasSubstr("gate.yml is there already"));
  EXPECT_EQ(chamber({"list"}).err, "");
  put(".chamber/gate.yaml", "name: ours\n");
  expect_refusal({"gate", "results"}, "gate.yml have the same name");
}

TEST_F(ProjectFiles, OnlyUnusedOnesGetAWarning) {
  put(".chamber/staging.yaml", "source: [{helm: chart/, values: [./values.yaml]}]");
  for (const std::string name :
       {"values.yaml", "chart/values.yaml", "services/run.sh", "README.md", "matrix/.#quick.yaml"})
    put(".chamber/" + name, "a: 1");
  EXPECT_EQ(chamber({"list"}).err, "");
  for (const std::string name : {"Gate.yaml", "gate.yaml.txt", "gate.json", "environments.yaml", "matrices/quick.yaml",
                                 "service/shop.yml", "scenarios/x.yaml", "scenarios/ours/deep/x.yaml"}) {
    put(".chamber/" + name, "rules: []");
    const Ended ended = chamber({"list"});
    EXPECT_EQ(ended.code, 0);
    EXPECT_THAT(ended.err, HasSubstr(name + " is not used"));
  }
}

TEST_F(ProjectFiles, AFifoIsRefused) {
  for (const auto& [name, command] : readers_) expect_fifo_refusal(".chamber/" + name + ".yaml", command);
  const std::string run = root_ / "repo/run";
  expect_fifo_refusal("run/result.json", {"gate", run});
  expect_fifo_refusal("run/result.json", {"--results", root_ / "store", "results", "add", run});
  expect_fifo_refusal("run/run.json", {"report", run});
  expect_fifo_refusal("run/history.edn", {"check", run + "/history.edn"});
  expect_fifo_refusal("apps/a.yaml", {"init", "--from", root_ / "repo"});
}

TEST_F(ProjectFiles, AFifoAmongThePlatformsSourcesIsRefused) {
  put("chart/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}");
  put("overlay/kustomization.yaml", "{resources: [a.yaml], configMapGenerator: [{name: c, files: [key=c.txt]}]}");
  const std::map<std::string, std::string> sources{{"plain/a.yaml", "manifests: ../plain"},
                                                   {"overlay/a.yaml", "kustomize: ../overlay"},
                                                   {"overlay/c.txt", "kustomize: ../overlay"},
                                                   {"base/kustomization.yaml", "kustomize: ../base"},
                                                   {"chart/.helmignore", "helm: ../chart"},
                                                   {"values.yaml", "helm: ../chart, values: [../values.yaml]"},
                                                   {"helmfile.yaml", "helmfile: ../helmfile.yaml"},
                                                   {"flux/a.yaml", "flux: ../flux"},
                                                   {"argo/a.yaml", "argocd: ../argo"}};
  for (const auto& [file, source] : sources) {
    put_platform("source: [{" + source + "}]");
    expect_fifo_refusal(file, {"doctor", "--on", platform(), "--no-cluster"});
  }
}

TEST_F(ProjectFiles, ResultsAreFilteredByParsedDates) {
  const std::string store = root_ / "store";
  ASSERT_EQ(chamber({"--results", store, "results", "add", home_folder() / "ci/released/0.3.0/run"}).code, 0);
  EXPECT_THAT(chamber({"--results", store, "results", "list", "--since", "2026-2-1"}).out, HasSubstr("passed"));
  expect_refusal({"--results", store, "results", "list", "--until", "01/02/2026"}, "--until is '01/02/2026'");
}

}  // namespace
}  // namespace chamber::test
