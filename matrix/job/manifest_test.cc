#include "matrix/job/manifest.h"

#include <gmock/gmock.h>

#include "harness/process/test_tree.h"
#include "matrix/job/project_files.h"

namespace chamber::matrix {
namespace {

using nlohmann::json;
using testing::HasSubstr;

JobSettings usual_settings() {
  return {.name_space = "shards", .image = "chamber:1", .shards = 8};
}

TEST(JobManifest, RetriesEvictionsAndExpiresByItself) {
  const json spec = job_manifest("j", usual_settings()).value()["spec"];
  EXPECT_EQ(spec["completionMode"], "Indexed");
  EXPECT_EQ(spec["completions"], 8);
  EXPECT_EQ(spec["parallelism"], 8);
  EXPECT_EQ(spec["backoffLimitPerIndex"], 6);
  EXPECT_EQ(spec["activeDeadlineSeconds"], 300);
  EXPECT_EQ(spec["ttlSecondsAfterFinished"], 300);
  EXPECT_EQ(spec["podFailurePolicy"]["rules"], json::parse(R"([
    {"action": "Count", "onPodConditions": [{"type": "DisruptionTarget", "status": "True"}]},
    {"action": "FailIndex", "onExitCodes": {"containerName": "shard", "operator": "In", "values": [2, 3]}}])"));
  const json& pod = spec["template"]["spec"];
  EXPECT_EQ(pod["restartPolicy"], "Never");
  EXPECT_EQ(pod["automountServiceAccountToken"], false);
  EXPECT_EQ(pod["containers"][0]["resources"]["limits"], json::parse(R"({"memory": "4Gi"})"));
}

TEST(JobManifest, PlacesThePods) {
  JobSettings settings = usual_settings();
  settings.parallelism = 3;
  settings.node_selectors = {"pool=a=b"};
  settings.tolerations = {"dedicated"};
  settings.service_account = "puller";
  const json spec = job_manifest("j", settings).value()["spec"];
  EXPECT_EQ(spec["parallelism"], 3);
  EXPECT_EQ(spec["template"]["spec"]["nodeSelector"], json::parse(R"({"pool": "a=b"})"));
  EXPECT_EQ(spec["template"]["spec"]["tolerations"], json::parse(R"([{"key": "dedicated", "operator": "Exists"}])"));
  EXPECT_EQ(spec["template"]["spec"]["serviceAccountName"], "puller");
}

TEST(JobManifest, NamesTheOptionThatIsWrong) {
  const std::map<std::string, std::function<void(JobSettings&)>> mistakes = {
      {"--namespace", [](JobSettings& s) { s.name_space = "a/../b"; }},
      {"--image", [](JobSettings& s) { s.image = ""; }},
      {"--shards", [](JobSettings& s) { s.shards = 257; }},
      {"--cpu", [](JobSettings& s) { s.cpu = "0"; }},
      {"--memory", [](JobSettings& s) { s.memory = "4m"; }},
      {"--node-selector", [](JobSettings& s) { s.node_selectors = {"pool"}; }},
      {"--tolerate", [](JobSettings& s) { s.tolerations = {""}; }},
      {"--abandon-after", [](JobSettings& s) { s.lease = std::chrono::seconds(5); }}};
  for (const auto& [option, make] : mistakes) {
    JobSettings settings = usual_settings();
    make(settings);
    const auto manifest = job_manifest("j", settings);
    ASSERT_FALSE(manifest.ok()) << option;
    EXPECT_EQ(manifest.error().kind(), ErrorKind::kInput);
    EXPECT_THAT(manifest.error().message(), testing::StartsWith(option));
  }
}

TEST(JobManifest, AnyMatrixGivesAValidName) {
  EXPECT_EQ(job_name("Our_seal.2", "0a1b"), "chamber-our-seal-2-0a1b");
  EXPECT_LE(job_name(std::string(200, 'x'), "0a1b2c3d").size() + std::string("-255").size(), 63U);
}

TEST(ProjectFiles, LeaveOutResultsAndFollowLinks) {
  const TestTree tree({{"p/matrix/a.yaml", ""}, {"p/results/db", ""}, {"p/out/x", ""}, {"other/s.yaml", ""}});
  std::filesystem::create_directory_symlink("../other", tree.root() / "p/scenarios");
  EXPECT_THAT(project_files(tree.root() / "p", tree.root() / "p/out").value(),
              testing::ElementsAre("matrix/a.yaml", "scenarios/s.yaml"));
  EXPECT_THAT(project_files({}, "out").value(), testing::IsEmpty());
}

TEST(ProjectFiles, NameTheLargestFileBeyondTheLimit) {
  const TestTree tree({{"a", ""}, {"dump", ""}});
  std::filesystem::resize_file(tree.root() / "dump", kMostProjectMib << 20U);
  EXPECT_THAT(project_files(tree.root(), "out").error().message(), HasSubstr("64 MiB; move large files such as dump"));
}

}  // namespace
}  // namespace chamber::matrix
