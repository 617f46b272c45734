// A team's repository: what `chamber init` begins there, and how the other commands take it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <stdlib.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "harness/base/home.h"
#include "harness/base/text.h"
#include "harness/cli/commands.h"
#include "harness/cli/list_command.h"
#include "harness/cli/matrix/matrix_commands.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;
using testing::HasSubstr;
using testing::Not;

class Repository : public testing::Test {
 protected:
  void SetUp() override {
    std::string pattern = fs::temp_directory_path() / "chamber-repository-XXXXXX";
    ASSERT_NE(::mkdtemp(pattern.data()), nullptr);
    root_ = fs::canonical(pattern);
    home_ = home_folder();
    fs::current_path(root_);
  }
  void TearDown() override {
    fs::current_path(before_);
    ::unsetenv("CHAMBER_HOME");
    fs::remove_all(root_);
  }

  struct Ended {
    int code;
    std::string out;
    std::string err;
  };
  template <typename Command>
  static Ended run(const Command& command) {
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();
    const int code = command();
    std::fflush(stdout);
    return {code, testing::internal::GetCapturedStdout(), testing::internal::GetCapturedStderr()};
  }
  static Ended init(const std::string& ci = "") {
    return run([&] { return init_command({.ci = ci}); });
  }
  static Ended describe(const std::string& scenario) {
    return run([&] {
      return describe_command({.common = {}, .scenario = scenario, .overrides = {}, .part = {}, .schema = {}});
    });
  }
  void write(const fs::path& file, const std::string& text) const {
    fs::create_directories((root_ / file).parent_path());
    std::ofstream(root_ / file) << text;
  }
  [[nodiscard]] std::string text_of(const fs::path& file) const {
    std::ifstream in(root_ / file);
    return {std::istreambuf_iterator<char>(in), {}};
  }

  const fs::path before_ = fs::current_path();
  fs::path root_;
  fs::path home_;
};

TEST_F(Repository, BeginsWithWhatRunsAtOnce) {
  const Ended begun = init();
  EXPECT_EQ(begun.code, 0) << begun.err;
  EXPECT_EQ(begun.out,
            ".chamber/scenarios/ours/our-vault-fails-over.yaml\n.chamber/matrix/environments.yaml\n.chamber/matrix/"
            "quick.yaml\n"
            ".chamber/matrix/nightly.yaml\n.chamber/matrix/release.yaml\n.chamber/platform.yaml\n.chamber/gate.yaml\n");
  // A colleague's checkout of the team's repository is elsewhere, and so is their chamber.
  EXPECT_THAT(text_of(".chamber/gate.yaml"), HasSubstr("$schema=.schemas/gate.json\n"));
  EXPECT_THAT(text_of(".chamber/matrix/quick.yaml"), HasSubstr("$schema=../.schemas/matrix.json\n"));
  EXPECT_EQ(text_of(".chamber/.schemas/matrix.json"), text_of(home_ / "harness/schemas/matrix.json"));
  const Ended described = describe("ours/our-vault-fails-over");
  EXPECT_EQ(described.code, 0) << described.err;
  EXPECT_THAT(described.out, HasSubstr((root_ / ".chamber/scenarios/ours/our-vault-fails-over.yaml").string()));
  for (const char* const matrix : {"quick", "nightly", "release"}) {
    MatrixOptions options;
    options.matrix = matrix;
    const Ended planned = run([&] { return matrix_plan_command(options); });
    EXPECT_EQ(planned.code, 0) << planned.err;
    EXPECT_THAT(planned.out, HasSubstr("our-vault-fails-over")) << matrix;
  }
  write("empty.json", "{}");
  const Ended judged =
      run([] { return gate_command({.common = {}, .rules = {}, .results = {"empty.json"}, .out = {}, .today = {}}); });
  EXPECT_THAT(judged.err, Not(HasSubstr("gate.yaml"))) << "the gate can be read";
}

TEST_F(Repository, GitIgnoresTheSchemasAndInitRestoresThem) {
  ASSERT_EQ(init().code, 0);
  EXPECT_EQ(text_of(".chamber/.schemas/.gitignore"), "*\n");
  fs::remove_all(root_ / ".chamber/.schemas");
  fs::create_directory(root_ / ".chamber/services");
  ASSERT_EQ(init().code, 0);
  for (const char* const name : {".gitignore", "scenario.json", "service.json"})
    EXPECT_TRUE(fs::exists(root_ / ".chamber/.schemas" / name)) << name;
}

TEST_F(Repository, OnlyInitUpdatesTheSchemasAndSaysWhichLinesToChange) {
  write(".chamber/.schemas/service.json", "{}");
  write(".chamber/.schemas/scenario.json", "{}");
  const std::string gate = "# yaml-language-server: $schema=/home/me/chamber/harness/schemas/gate.json\n";
  write(".chamber/gate.yaml", gate);
  ASSERT_EQ(run([] { return new_command("ours/mine", "vault-leader-killed"); }).code, 0);
  EXPECT_EQ(text_of(".chamber/.schemas/scenario.json"), "{}");
  const Ended begun = init();
  EXPECT_THAT(begun.out, HasSubstr(".chamber/.schemas/service.json was updated\n"));
  EXPECT_EQ(text_of(".chamber/.schemas/service.json"), text_of(home_ / "harness/schemas/service.json"));
  EXPECT_THAT(begun.out, HasSubstr("Write: # yaml-language-server: $schema=.schemas/gate.json\n"));
  EXPECT_EQ(text_of(".chamber/gate.yaml"), gate);
}

TEST_F(Repository, GetsTheServersThatAMatrixNeeds) {
  const auto servers_for = [&](const std::string& scenarios) {
    write(".chamber/matrix/some.yaml",
          "name: some\nabout: Some.\naxes: {environment: [as-written], configuration: [minimal], scenario: [" +
              scenarios + "]}\n");
    const Ended listed = run([] { return servers_get_command({.matrix = "some", .dry_run = true}); });
    EXPECT_EQ(listed.code, 0) << listed.err;
    return listed.out;
  };
  std::string usual = run([] { return servers_get_command({.dry_run = true}); }).out;
  EXPECT_THAT(usual, HasSubstr("patroni@4."));
  usual.erase(usual.rfind('\n', usual.find('@')) + 1);  // the current versions, which these matrices do not use
  EXPECT_THAT(usual, HasSubstr("vault\n"));
  EXPECT_EQ(servers_for("failover/vault-leader-killed"), usual);
  EXPECT_EQ(servers_for("observability/*"), usual + "alertmanager\nblackbox-exporter\nmailpit\nprometheus\n");
  EXPECT_EQ(servers_for("seal/kms-down, deployment/vault-upgraded-node-by-node"),
            usual + "local-kms\nvault@1.21.0\nvault@1.21.1\n");
  EXPECT_EQ(run([] { return servers_get_command({.matrix = "none", .dry_run = true}); }).code, 2);
}

TEST_F(Repository, ListsTheCasesThatCannotRunHere) {
  write(".chamber/matrix/some.yaml",
        "name: some\nabout: Some.\naxes: {environment: [as-written], configuration: [minimal], "
        "scenario: [failover/vault-step-down]}\n");
  MatrixOptions options;
  options.matrix = "some";
  options.check = true;
  options.common.servers["vault"] = root_ / "no-vault";
  const Ended checked = run([&] { return matrix_plan_command(options); });
  EXPECT_EQ(checked.code, 4) << checked.err;
  EXPECT_THAT(checked.out, HasSubstr("as-written.minimal.local.complete.vault-step-down: "));
  EXPECT_THAT(checked.out, HasSubstr("some: 0 of 1 cases can run on this machine\n"));
  options.common.json = true;
  const json listed = json::parse(run([&] { return matrix_plan_command(options); }).out);
  EXPECT_EQ(listed.at("not_run").at(0).at("id"), "as-written.minimal.local.complete.vault-step-down");
}

TEST_F(Repository, RunsTheFullStackAndWhatNeedsKubernetesOnKind) {
  const auto on_kind = [](const std::string& matrix) {
    MatrixOptions options;
    options.matrix = matrix;
    options.common.json = true;
    const json saved = json::parse(run([&] { return matrix_plan_command(options); }).out);
    std::vector<std::string> ids;
    for (const json& one : saved.at("plan").at("cells")) {
      EXPECT_FALSE(one.contains("cannot")) << one;
      if (one.at("values").at(2) == "kind") ids.push_back(one.at("id").get<std::string>());
    }
    return ids;
  };
  for (const char* const built_in : {"quick", "nightly", "release"}) EXPECT_THAT(on_kind(built_in), testing::IsEmpty());
  std::vector<std::string> expected = on_kind("full-stack");
  EXPECT_EQ(expected.size(), 8U);
  for (std::string& id : expected) id.replace(0, id.find('.'), "live");
  ASSERT_EQ(init().code, 0);
  write(".chamber/scenarios/ours/evicted.yaml", "about: Ours.\nextends: failover/pod-evicted\n");
  for (const char* const name : {"evicted", "node-drained", "drift-healed", "secret-arrives-after-outage"}) {
    expected.push_back(std::string("live.minimal.kind.complete.") + name);
  }
  EXPECT_THAT(on_kind("nightly"), testing::IsSupersetOf(expected));
  EXPECT_THAT(on_kind("release"), testing::IsSupersetOf(expected));
  EXPECT_THAT(on_kind("release"), Not(testing::Contains(HasSubstr("vault-step-down"))));
  EXPECT_THAT(on_kind("quick"), testing::IsEmpty());
}

TEST_F(Repository, ReportsAndRefusesARequiredScenarioThatNeedsKubernetes) {
  write(".chamber/matrix/environments.yaml",
        "environments: {live: {about: Ours., settings: {vault: {seal: transit}}}}");
  write(".chamber/matrix/some.yaml",
        "name: some\nabout: Some.\naxes: {environment: [live], configuration: [minimal], "
        "scenario: [seal/unsealed-from-secret, failover/pod-*]}\nrequired: [{scenario: seal/unsealed-from-secret}]\n");
  MatrixOptions options;
  options.matrix = "some";
  options.out = root_ / "out";
  options.common.runs = root_;
  const Ended ran = run([&] { return matrix_run_command(options); });
  EXPECT_EQ(ran.code, 4) << ran.err;
  const Ended judged = run([] {
    return gate_command({.common = {}, .rules = "full-stack", .results = {"out"}, .out = "gate", .today = {}});
  });
  EXPECT_EQ(judged.code, 1) << judged.err;
  EXPECT_THAT(judged.out, HasSubstr("1 case of 1 required scenario did not run"));
  EXPECT_THAT(text_of("out/junit.xml"), HasSubstr("<error type=\"not run\" message=\"not on local: "));
  const Ended planned = run([&] { return matrix_plan_command(options); });
  for (const std::string& text : {planned.out, ran.out, judged.out, text_of("out/summary.md"),
                                  text_of("out/matrix.html"), text_of("gate/gate.md"), text_of("gate/gate.json")}) {
    EXPECT_THAT(text, HasSubstr("failover/pod-evicted"));
    EXPECT_THAT(text, HasSubstr("vault.seal=transit of the environment live is not applied"));
  }
}

TEST_F(Repository, AddsAnEnvironmentToAFileWithCrlfLineEnds) {
  const fs::path file = ".chamber/matrix/environments.yaml";
  write("patroni.yml", "scope: s\nname: a\n");
  const auto after_init = [&](const std::string& before) {
    write(file, before);
    const Ended ended = run([] { return init_command({.ci = "", .files = {"patroni.yml"}}); });
    EXPECT_EQ(ended.code, 0) << ended.err;
    return text_of(file);
  };
  ASSERT_EQ(init().code, 0);
  for (const std::string& clean :
       {text_of(file), std::string("# None yet.\nenvironments: # ours\n\n    # One.\n    one: {about: One.}\n")}) {
    const std::string expected = text::replaced(after_init(clean), "\n", "\r\n");
    EXPECT_THAT(expected, HasSubstr("patroni.yml"));
    EXPECT_EQ(after_init(text::replaced(clean, "\n", "\r\n")), expected);
    EXPECT_EQ(after_init(expected), expected);
  }
}

TEST_F(Repository, KeepsWhatIsThere) {
  write(".chamber/gate.yaml", "mine\n");
  const Ended begun = init();
  EXPECT_EQ(begun.code, 0) << begun.err;
  EXPECT_THAT(begun.out, HasSubstr(".chamber/gate.yaml is there already\n"));
  EXPECT_EQ(text_of(".chamber/gate.yaml"), "mine\n");
  EXPECT_THAT(init().out, Not(HasSubstr("quick.yaml\n")));
}

TEST_F(Repository, GetsAJobOfItsOwn) {
  // The CI files themselves are tried elsewhere.
  write("data/ci/init/github.yml", "on: push\n");
  write("data/ci/init/gitlab.yml", "include: []\n");
  for (const char* const name : {"scenarios", "matrix", "platform.yaml", "gate.yaml"}) {
    fs::copy(home_ / "ci/init" / name, root_ / "data/ci/init" / name, fs::copy_options::recursive);
  }
  fs::create_directory(root_ / "data/harness");
  fs::create_directory_symlink(home_ / "harness/schemas", root_ / "data/harness/schemas");
  ::setenv("CHAMBER_HOME", (root_ / "data").c_str(), 1);
  EXPECT_THAT(init("github").out, HasSubstr(".github/workflows/chamber.yml\n"));
  EXPECT_EQ(text_of(".github/workflows/chamber.yml"), "on: push\n");
  EXPECT_THAT(init("gitlab").out, HasSubstr(".gitlab-ci.yml:\n\ninclude: []\n"));
  const Ended wrong = init("jenkins");
  EXPECT_EQ(wrong.code, 2);
  EXPECT_THAT(wrong.err, HasSubstr("use github or gitlab"));
}

TEST_F(Repository, IsListedWithWhereEachComesFrom) {
  const auto list = [](bool as_json) {
    CommonOptions common;
    common.json = as_json;
    return run([&] { return list_command(common, {}); });
  };
  EXPECT_THAT(list(false).out, Not(HasSubstr("chamber   ")));
  write(".chamber/scenarios/failover/vault-leader-killed.yaml",
        "about: As ours.\nextends: failover/vault-leader-killed\n");
  write(".chamber/scenarios/payments/ledger.yaml", "about: No booking is lost.\nextends: failover/vault-step-down\n");
  const std::string table = list(false).out;
  EXPECT_THAT(table, HasSubstr("failover   vault-leader-killed              .chamber (hides) As ours.\n"
                               "payments   ledger                           .chamber         No booking is lost.\n"));
  EXPECT_THAT(table, HasSubstr("failover   vault-step-down                  chamber          A Vault leader"));
  const json first = json::parse(list(true).out).at(0);
  EXPECT_EQ(first.at("file"), (root_ / ".chamber/scenarios/failover/vault-leader-killed.yaml").string());
  EXPECT_EQ(first.at("hides"), (home_ / "scenarios/failover/vault-leader-killed.yaml").string());
}

TEST_F(Repository, TakesNewScenarios) {
  fs::create_directory(root_ / ".chamber");
  const auto begin = [](const std::string& name, const std::string& from) {
    return run([&] { return new_command(name, from); });
  };
  const Ended beside = begin("ledger", "vault-leader-killed");
  EXPECT_EQ(beside.out, (root_ / ".chamber/scenarios/failover/ledger.yaml").string() + "\n") << beside.err;
  EXPECT_THAT(text_of(".chamber/scenarios/failover/ledger.yaml"), HasSubstr("\nname: ledger\n"));
  // One that is called by its file has no name to change.
  write(".chamber/scenarios/payments/short.yaml", "about: Short.\nextends: failover/vault-leader-killed\n");
  EXPECT_EQ(begin("payments/long", "short").code, 0);
  EXPECT_EQ(describe("payments/long").code, 0);
  EXPECT_EQ(begin("ledger", "vault-leader-killed").code, 2) << "it is there already";
}

TEST_F(Repository, WithoutAFolderOfItsOwnTakesThemWhereOneStands) {
  // As a package lays the data out: no checkout.
  fs::create_directories(root_ / "data/fixtures");
  for (const char* const name : {"scenarios", "matrix", "fixtures/servers.yaml"})
    fs::create_symlink(home_ / name, root_ / "data" / name);
  ::setenv("CHAMBER_HOME", (root_ / "data").c_str(), 1);
  const Ended begun = run([] { return new_command("mine", "vault-leader-killed"); });
  EXPECT_EQ(begun.out, "mine.yaml\n") << begun.err;
  EXPECT_EQ(describe("mine.yaml").code, 0);
}

TEST_F(Repository, SaysWhatIsWrongWithItsPlace) {
  write(".chamber/scenarios/ours/x.yaml", "about: X.\nextends: parts/platform\n");
  const Ended missing = describe("ours/x");
  EXPECT_EQ(missing.code, 2);
  EXPECT_THAT(missing.err, HasSubstr("ours/x.yaml:2:10: there is no " + (root_ / ".chamber/scenarios/parts").string()));
  write(".chamber/scenarios/ours/x.yml", "about: X.\n");
  const Ended twice = describe("ours/x");
  EXPECT_EQ(twice.code, 2);
  EXPECT_THAT(twice.err, HasSubstr("ours/x.yml have the same name"));
}

}  // namespace
}  // namespace chamber
