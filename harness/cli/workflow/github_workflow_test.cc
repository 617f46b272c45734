#include "harness/cli/workflow/github_workflow.h"

#include <gmock/gmock.h>

#include "harness/base/home.h"
#include "harness/document/parse.h"
#include "harness/process/test_tree.h"

namespace chamber {
namespace {

std::string workflow_with(std::map<std::string, std::string> files) {
  files["ci/init/github.yml"] = document::read_text(home_folder() / "ci/init/github.yml").value();
  const TestTree home(files);
  return github_workflow(home.root()).value();
}

TEST(GithubWorkflow, PinsTheCommitOfThisChamber) {
  const std::string commit(40, 'a');
  const auto pins = [](const std::string& ref) { return testing::HasSubstr("CHAMBER_GIT_REF || '" + ref + "' }}"); };
  EXPECT_THAT(workflow_with({{"commit", commit}}), pins(commit));
  EXPECT_THAT(workflow_with({{".git/HEAD", commit}, {".git/objects/none", ""}, {".git/refs/.none", ""}}), pins(commit));
  EXPECT_THAT(workflow_with({{"commit", ""}}), pins(""));
}

TEST(GithubWorkflow, GivesTheResultsStoreOnlyToTheStepsThatUseIt) {
  document::Mistakes mistakes;
  const document::Node workflow = document::parse(workflow_with({{"commit", "a"}}), "github.yml", mistakes).value();
  const auto has_store = [](const document::Node& node) {
    return node.find("env") != nullptr && node.find("env")->find("CHAMBER_RESULTS") != nullptr;
  };
  EXPECT_FALSE(has_store(workflow));
  std::vector<std::string> commands;
  for (const document::Entry& job : workflow.find("jobs")->entries) {
    EXPECT_FALSE(has_store(job.value)) << job.key;
    for (const document::Node& step : job.value.find("steps")->items) {
      if (has_store(step)) commands.push_back(step.find("run")->text);
    }
  }
  using testing::StartsWith;
  EXPECT_THAT(commands, testing::ElementsAre(StartsWith("chamber matrix run"), StartsWith("chamber gate"),
                                             StartsWith("chamber chaos")));
}

TEST(GithubWorkflow, HasMicromambaForTheServersAlsoWhenTheBuildIsCached) {
  document::Mistakes mistakes;
  const document::Node workflow = document::parse(workflow_with({{"commit", "a"}}), "github.yml", mistakes).value();
  int downloads = 0;
  for (const document::Entry& job : workflow.find("jobs")->entries) {
    bool has_micromamba = false;
    for (const document::Node& step : job.value.find("steps")->items) {
      const auto has = [&](const char* key, const char* text) {
        return step.find(key) != nullptr && step.find(key)->text.contains(text);
      };
      if (has("uses", "setup-micromamba")) has_micromamba = step.find("if") == nullptr;
      if (!has("run", "chamber servers get")) continue;
      ++downloads;
      EXPECT_TRUE(has_micromamba) << job.key;
    }
  }
  EXPECT_EQ(downloads, 1);  // the other jobs repeat both steps as aliases, which this parser leaves out
}

}  // namespace
}  // namespace chamber
