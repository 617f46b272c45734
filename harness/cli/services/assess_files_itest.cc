// `chamber assess FILE…` in a user's directory, and the commands that it prints.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "harness/base/text.h"
#include "harness/cli/test_program.h"

namespace chamber::test {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

class AssessFilesTest : public ProgramTest {
 protected:
  void SetUp() override {
    ProgramTest::SetUp();
    environment_.erase("CHAMBER_PROJECT");
    environment_["CHAMBER_RUNS"] = root_ / "runs";
    put("our patroni.yml", "ttl: 20\nloop_wait: 1\nretry_timeout: 3\npostgresql: {use_pg_rewind: true}\n");
  }

  void put(const fs::path& name, const std::string& text) {
    fs::create_directories((root_ / "work" / name).parent_path());
    write("work" / name, text);
  }

  // As a shell runs it in the user's directory.
  Process start_typed(const std::string& line) {
    wrapper_ = {"/bin/sh", "-c",
                fmt::format("cd '{}/work' && exec \"$0\"{}", root_.string(), line.substr(line.find(' ')))};
    Process process = start({});
    wrapper_.clear();
    return process;
  }
  Ended typed(const std::string& line) { return end_of(start_typed(line)); }

  [[nodiscard]] std::set<fs::path> users_files() const {
    return {fs::recursive_directory_iterator(root_ / "work"), {}};
  }

  static std::string command_in(const std::string& output, const std::string& words) {
    for (const std::string& line : text::lines(output)) {
      const std::string_view command = text::trim_start(line, " $");
      if (command.starts_with("chamber ") && command.contains(words)) return std::string(command);
    }
    ADD_FAILURE() << "no command has " << words << " in\n" << output;
    return "chamber --help";
  }

  // Runs the commands that keep the first finding, and returns the end of the kept test.
  Ended keep_test(const Ended& assessed) {
    const Ended copied = typed(command_in(assessed.out, " new "));
    EXPECT_EQ(copied.code, 0) << copied.err;
    return typed(command_in(assessed.out, " run "));
  }
};
using AssessFilesAtNight = AssessFilesTest;

TEST_F(AssessFilesTest, NeedsNoProjectAndIgnoresOne) {
  put(".chamber/matrix/environments.yaml", "default: gone\n");
  put(".chamber/services/api.yaml", "{{{\n");
  put("notes.txt", "Nothing.\n");
  const std::set<fs::path> before = users_files();
  const Ended planned = typed("chamber assess . --plan-only");
  EXPECT_EQ(planned.code, 0) << planned.err;
  EXPECT_THAT(planned.err,
              ContainsRegex("^Recognised\n  Patroni +our patroni.yml\nSkipped: notes.txt\n.* 3 × postgres"));
  EXPECT_THAT(planned.out, AllOf(HasSubstr("postgres-dies"), Not(HasSubstr("vault-")), Not(HasSubstr("--on kind"))));
  EXPECT_THAT(typed("chamber assess --example --plan-only").out,
              AllOf(HasSubstr("postgres-dies"), HasSubstr("vault-dies")));
  const Ended refused = typed("chamber assess 'our patroni.yml' notes.txt");
  EXPECT_EQ(refused.code, 2);
  EXPECT_THAT(refused.err, HasSubstr("notes.txt:1:1: "));
  EXPECT_EQ(typed("chamber assess . --environment staging").code, 2);
  EXPECT_EQ(users_files(), before);
  EXPECT_THAT(folders(), testing::IsEmpty());
}

TEST_F(AssessFilesTest, PatroniHasItsOwnDefaultsUnlessTheEnvironmentHasOthers) {
  const auto plan_with = [&](const std::string& options) {
    return typed("chamber assess --only postgres-dies --plan-only --json" + options).out;
  };
  EXPECT_THAT(plan_with(""), AllOf(HasSubstr("postgres.replication=asynchronous"), HasSubstr("postgres.rewind=false")));
  EXPECT_THAT(plan_with(" --environment production"), HasSubstr("postgres.replication=synchronous"));
}

TEST_F(AssessFilesTest, SavingKeepsTheOtherEnvironments) {
  const std::string ours = "default: live  # Ours.\nenvironments:\n    # First.\n    live: {about: Another.}\n";
  put(".chamber/matrix/environments.yaml", ours);
  EXPECT_THAT(typed("chamber init .").err, HasSubstr("--name"));
  EXPECT_EQ(text_of(root_ / "work/.chamber/matrix/environments.yaml"), ours);
  for (int again = 0; again < 2; ++again) EXPECT_EQ(typed("chamber init . --name db").code, 0);
  EXPECT_THAT(
      text_of(root_ / "work/.chamber/matrix/environments.yaml"),
      AllOf(testing::StartsWith("default: live  # Ours.\n"), EndsWith("# First.\n    live: {about: Another.}\n")));
  EXPECT_THAT(typed("chamber describe --environment db").out, HasSubstr("our patroni.yml"));
}

TEST_F(AssessFilesAtNight, ResumesSavesAndKeepsTheTestWithThePrintedCommands) {
  put(".chamber/matrix/environments.yaml", "default: live\nenvironments:\n  live: {about: Synchronous.}\n");
  const std::set<fs::path> before = users_files();
  const Process first = start_typed("chamber assess 'our patroni.yml' --only 'postgres-lags-*'");
  wait_for_words(first, "begin ");
  ASSERT_TRUE(first.signal(SIGINT));
  const Ended assessed = typed(command_in(end_of(first).err, " --resume"));
  ASSERT_EQ(assessed.code, 1) << assessed.out << assessed.err;
  EXPECT_THAT(assessed.err, ContainsRegex("finding +The PostgreSQL primary dies while its standbys lag"));
  EXPECT_EQ(users_files(), before);

  const std::string fixes = command_in(assessed.out, " --try-fixes");
  const Ended json = typed(text::replaced(fixes, "--try-fixes", "--json"));
  EXPECT_EQ(nlohmann::json::parse(json.out).at("failures").size(), 1U);
  EXPECT_THAT(nlohmann::json::parse(json.out).at("not_tested").get<std::vector<std::string>>(),
              ElementsAre(EndsWith("other failures that --only did not select.")));

  const std::string save = command_in(assessed.out, " init ");
  EXPECT_THAT(assessed.out, EndsWith(save + "\n"));
  ASSERT_EQ(typed(save).code, 0);
  const Ended kept = keep_test(assessed);
  EXPECT_EQ(kept.code, 1) << kept.out << kept.err;
  EXPECT_THAT(kept.out, HasSubstr("no_lost_acks"));
}

TEST_F(AssessFilesAtNight, TheLostHostOfASingleVaultHasAVerdictThatItsTestRepeats) {
  put(".chamber/matrix/environments.yaml", "environments:\n  one: {about: One node., settings: {vault: {nodes: 1}}}\n");
  const Ended assessed = typed("chamber assess --environment one --only vault-host-lost");
  ASSERT_EQ(assessed.code, 1) << assessed.out << assessed.err;
  const Ended kept = keep_test(assessed);
  EXPECT_EQ(kept.code, 1) << kept.out << kept.err;
  EXPECT_THAT(kept.out, HasSubstr("self_heals"));
}

}  // namespace
}  // namespace chamber::test
