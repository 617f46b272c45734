#include "matrix/job/collector.h"

#include <gmock/gmock.h>
#include <signal.h>
#include <sys/socket.h>

#include <future>

#include "harness/process/test_tree.h"
#include "matrix/job/job.h"
#include "matrix/job/shard_link.h"
#include "matrix/job/shard_pod.h"

namespace chamber::matrix {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;
using testing::HasSubstr;

struct SilentJobWatcher : JobWatcher {
  void began(const Case& /*test*/, int /*attempt*/) override {}
  void retried(const Case& /*test*/, const Attempt& /*attempt*/) override {}
  void ended(const CaseResult& /*test*/) override {}
  void look(const Progress& /*progress*/) override {}
  void note(const std::string& /*text*/) override {}
};

// With two shards, the first has a and c.
Plan plan_of_three() {
  Plan plan{.matrix = "m", .about = "A test.", .axes = {"scenario"}};
  for (const char* id : {"a", "b", "c"}) plan.cases.push_back({.id = id, .values = {id}, .estimate = {.seconds = 1}});
  return plan;
}

class CollectorTest : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(collector_.admit(pod_)); }

  [[nodiscard]] json head() const { return {{"matrix", "m"}, {"digest", plan_.digest()}, {"shard", 1}, {"of", 2}}; }
  static json begin(const std::string& id) { return {{"begin", id}, {"attempt", 1}}; }
  static json end(const std::string& id, Status status, const std::string& folder = "") {
    Attempt attempt;
    attempt.status = status;
    attempt.folder = folder.empty() ? "cells/" + id + "/1" : folder;
    return {{"end", id}, {"attempt", to_json(attempt)}};
  }
  // The error's message; empty when the frame is accepted.
  std::string offer(const Frame& frame) {
    const Result<void> taken = collector_.take(pod_, frame);
    return taken ? "" : taken.error().message();
  }
  std::string line(const json& entry) {
    return offer({{{"is", "line"}, {"number", collector_.begin(pod_).number("lines")}}, entry.dump()});
  }
  std::string file(const std::string& path, const std::string& text = "x") {
    return offer({{{"is", "file"}, {"path", path}}, text});
  }

  // A pod in `folder` whose shard is a script, and the command's conversation with it. Gives the pod's exit code.
  int run_pod(const std::string& folder, const std::string& script) {
    signal(SIGPIPE, SIG_IGN);
    const fs::path root = tree_.root() / folder;
    fs::create_directories(root);
    std::array<int, 2> ends{};
    EXPECT_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()), 0);
    const Fd ours(ends[0]);
    const Fd theirs(ends[1]);
    const auto late = [deadline = Deadline::in(std::chrono::seconds(30))] { return deadline.expired(); };
    auto shard = std::async(std::launch::async, [&] { return run_shard(root, {"/bin/sh", "-ec", script}, late); });
    auto relay = std::async(std::launch::async, [&] {
      FrameLink link(theirs.get(), theirs.get(), late);
      return relay_shard(root, link);
    });
    FrameLink link(ours.get(), ours.get(), late);
    const Result<void> served = serve_shard(link, pod_, {{".chamber/own", tree_.root() / "own"}}, collector_, [] {});
    EXPECT_TRUE(served.ok()) << served.error().message();
    EXPECT_TRUE(relay.get().ok());
    return shard.get().value();
  }
  static std::string journaled(const json& entry) { return "echo '" + entry.dump() + "' >> out/journal.jsonl\n"; }

  const TestTree tree_{std::map<std::string, std::string>{{"own", "ours"}}};
  const Plan plan_ = plan_of_three();
  SilentJobWatcher watcher_;
  Collector collector_{plan_, 2, tree_.root() / "out", watcher_};
  ShardPod pod_{1, "first", "uid-1"};
};

TEST_F(CollectorTest, KnowsOnlyThePodsOfItsJob) {
  json pod = json::parse(R"({"metadata": {"name": "p", "uid": "u", "labels": {"job-name": "ours"},
    "annotations": {"batch.kubernetes.io/job-completion-index": "1"},
    "ownerReferences": [{"uid": "job", "controller": true}]}})");
  EXPECT_EQ(collector_.pod_of_job(pod, "job").value().shard, 2);
  EXPECT_FALSE(collector_.pod_of_job(pod, "another job"));
  pod["metadata"]["annotations"]["batch.kubernetes.io/job-completion-index"] = "2";
  EXPECT_FALSE(collector_.pod_of_job(pod, "job"));
  pod["metadata"].erase("ownerReferences");
  EXPECT_FALSE(collector_.pod_of_job(pod, "job"));
}

TEST_F(CollectorTest, TakesNothingFromAPodThatWasReplacedOrNeverAdmitted) {
  EXPECT_FALSE(collector_.take({2, "stranger", "uid-9"}, {{{"is", "alive"}}}).ok());
  ASSERT_TRUE(collector_.admit({1, "second", "uid-2"}));
  EXPECT_FALSE(collector_.admit(pod_));
  EXPECT_THAT(line(head()), HasSubstr("first is not the pod of shard 1"));
}

TEST_F(CollectorTest, StoresOnlyTheFilesOfTheShard) {
  for (const std::string& path :
       std::vector<std::string>{"../x", tree_.root() / "x", "cells/a/../../../x", "shared/../../x", "cells/b/1/x",
                                "journal.jsonl", "cells/a//x", ""}) {
    EXPECT_NE(file(path), "") << path;
  }
  EXPECT_FALSE(fs::exists(tree_.root() / "out"));
  EXPECT_FALSE(fs::exists(tree_.root() / "x"));
  EXPECT_EQ(file("cells/a/1/report.html"), "");
  EXPECT_EQ(tree_.first_word("out/shard-1/cells/a/1/report.html"), "x");
}

TEST_F(CollectorTest, RefusesJournalsThatDoNotFit) {
  json other = head();
  other["digest"] = "0000";
  EXPECT_THAT(line(other), HasSubstr("not that of shard 1/2"));
  ASSERT_EQ(line(head()), "");
  EXPECT_THAT(offer({{{"is", "line"}, {"number", 5}}, begin("a").dump()}), HasSubstr("expected line 2"));
  EXPECT_THAT(line(begin("b")), HasSubstr("is no case of the shard"));
  EXPECT_THAT(line(end("a", Status::kPassed)), HasSubstr("never began"));
  ASSERT_EQ(line(begin("a")), "");
  EXPECT_THAT(line(end("a", Status::kPassed, "../../elsewhere")), HasSubstr("never began"));
  ASSERT_EQ(line(end("a", Status::kFailed)), "");
  EXPECT_THAT(line(begin("a")), HasSubstr("already has its verdict"));
}

TEST_F(CollectorTest, RefusesAResultWithVerdictsThatItNeverSaw) {
  MatrixResult result{.matrix = "m", .about = "A test.", .digest = plan_.digest(), .axes = plan_.axes};
  Attempt passed;
  passed.status = Status::kPassed;
  result.cases.push_back(result_of(plan_.cases[0], {passed}));
  ASSERT_EQ(file("result.json", to_json(result).dump()), "");
  EXPECT_THAT(offer({{{"is", "end"}, {"whole", true}}}), HasSubstr("disagree"));
  EXPECT_FALSE(collector_.is_whole(1));
}

TEST_F(CollectorTest, AFailureOutlivesItsPodAndWhatIsMissingIsNotRun) {
  const std::string first =
      "mkdir -p out/cells/a/1; cp .chamber/own out/cells/a/1/page; ln -s page out/cells/a/1/link\n" +
      journaled(head()) + journaled(begin("a")) + journaled(end("a", Status::kFailed)) + journaled(begin("c")) +
      "printf '{\"end' >> out/journal.jsonl; kill -KILL $$";
  EXPECT_EQ(run_pod("pod-1", first), kShardCutShort);
  EXPECT_EQ(tree_.first_word("out/shard-1/cells/a/1/page"), "ours");
  EXPECT_FALSE(fs::exists(tree_.root() / "out/shard-1/cells/a/1/link"));

  pod_ = {1, "second", "uid-2"};
  ASSERT_TRUE(collector_.admit(pod_));
  EXPECT_EQ(run_pod("pod-2", "grep -c . out/journal.jsonl > lines; exit 3"), kShardCannotRun);
  EXPECT_EQ(tree_.first_word("pod-2/work/lines"), "4");

  collector_.explain(1, "its pod failed");
  const MatrixResult result = collector_.result("the Job was deleted").value();
  EXPECT_EQ(result.exit_code(), 1);
  EXPECT_EQ(result.cases[0].attempts.at(0).folder, "shard-1/cells/a/1");
  EXPECT_EQ(result.count(Status::kNotRun), 2U);
  EXPECT_EQ(result.cases[1].why, "its shard did not finish: the Job was deleted");
  EXPECT_EQ(result.cases[2].why, "its shard did not finish: its pod failed");
  EXPECT_EQ(result.cases[2].interrupted, 1);
}

// What run_job() says when a stand-in for kubectl answers as `cases`, the branches of a shell's `case "$*"`.
std::pair<std::string, std::string> job_error_and_calls(const std::string& cases) {
  const TestTree tree(
      {{"bin/kubectl", "#!/bin/sh\necho \"$3\" >> \"$CALLS\"\ncase \"$*\" in\n*config*) echo server;;\n" + cases +
                           "\n*) echo 'Error from server (NotFound): no' >&2; exit 1;;\nesac"},
       {"calls", ""}});
  fs::permissions(tree.root() / "bin/kubectl", fs::perms::owner_all);
  servers::Surroundings surroundings;
  surroundings.environment = {{"PATH", tree.root() / "bin"}, {"CALLS", tree.root() / "calls"}};
  const JobOptions options{
      .settings = {.name_space = "n", .image = "i", .shards = 1}, .folder = tree.root() / "out", .project = {}};
  SilentJobWatcher watcher;
  const auto result = run_job(plan_of_three(), kubernetes::Kubectl::find("c", surroundings).value(), options, watcher);
  EXPECT_FALSE(fs::exists(options.folder));
  std::ifstream file(tree.root() / "calls");
  std::string calls;
  for (std::string verb; file >> verb;) calls += verb + " ";
  return {result ? "" : result.error().message(), calls};
}

TEST(JobRefusals, AMissingNamespace) {
  EXPECT_THAT(job_error_and_calls(""), testing::Pair(HasSubstr("has no namespace n"), "view create "));
}

TEST(JobRefusals, AnOldClusterGetsItsJobDeleted) {
  EXPECT_THAT(job_error_and_calls(R"(*create*) echo '{"metadata": {"uid": "u"}}';;)"),
              testing::Pair(HasSubstr("Kubernetes 1.29"), "view create delete get "));
}

TEST(JobRefusals, ACreationWithoutAnAnswerIsUndone) {
  EXPECT_THAT(job_error_and_calls("*create*) echo 'error: unexpected EOF' >&2; exit 1;;"),
              testing::Pair(HasSubstr("unexpected EOF"), "view create delete get "));
}

TEST(JobRefusals, ALeaseThatCannotBeRenewed) {
  EXPECT_THAT(job_error_and_calls(R"(*replace*) echo 'Error from server (Forbidden): cannot update' >&2; exit 1;;
*delete*) : > "$CALLS.gone"; echo {};;
*create*|*" get "*) test -e "$CALLS.gone" && echo "Error from server (NotFound): no" >&2 && exit 1
  echo '{"metadata": {"uid": "u"}, "spec": {"backoffLimitPerIndex": 6}}';;)"),
              testing::Pair(HasSubstr("deadline: Forbidden: cannot update"), "view create get replace delete get "));
}

}  // namespace
}  // namespace chamber::matrix
