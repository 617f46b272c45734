// The candidates, and their patches as git applies them.
#include "harness/cli/matrix/fix_proposals.h"

#include <gmock/gmock.h>

#include <cstdlib>
#include <random>
#include <set>

#include "harness/base/text.h"
#include "harness/base/whole_file.h"
#include "harness/document/parse.h"
#include "harness/history/test_files.h"
#include "matrix/assess/fixes.h"
#include "matrix/environments/server_files.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class FixProposals : public testing::Test {
 protected:
  using Settings = std::map<std::string, std::string>;

  void give(const std::string& kind, const std::string& name, const std::string& text) {
    ASSERT_TRUE(write_whole(folder_ / name, text));
    request_.environment.directory = folder_ / "";
    auto& files = request_.environment.files[kind];
    if (!std::ranges::contains(files, name, &document::Located<std::string>::value)) files.push_back({name, {}});
  }

  // `changed` lies over settings that leave room for every fix but those of PostgreSQL's parameters.
  std::vector<FixProposal> proposed(const std::string& failure, AssessFinding::Kind kind, const std::string& cause = "",
                                    const Settings& changed = {}) {
    Settings settings{{"postgres.manager", "patroni"},
                      {"postgres.nodes", "3"},
                      {"postgres.replication", "asynchronous"},
                      {"postgres.ttl", "1m"},
                      {"postgres.loop_wait", "10s"},
                      {"postgres.retry_timeout", "5s"},
                      {"postgres.synchronous_commit", "on"},
                      {"vault.storage", "raft"},
                      {"vault.nodes", "3"},
                      {"vault.performance_multiplier", "5"},
                      {"loadbalancer.sessions", "keep"},
                      {"loadbalancer.check_every", "3s"},
                      {"loadbalancer.rise", "2"}};
    for (const auto& [path, value] : changed) settings[path] = value;
    FailureOutcome outcome{.failure = failure, .about = "", .findings = {{kind, failure, "", 9, cause}}};
    for (const auto& [path, value] : settings) outcome.settings["stack." + path] = value;
    auto found = proposals_for({outcome}, request_, {"postgres-stalls", "vault-stalls", failure});
    EXPECT_TRUE(found) << found.error().message();
    return found.value_or({});
  }
  FixProposal for_loss() { return proposed("postgres-lags-and-dies", AssessFinding::Kind::kData).at(0); }
  FixProposal for_ttl() { return proposed("postgres-dies", AssessFinding::Kind::kOutage, "stack.postgres.ttl").at(0); }

  void apply(const FixProposal& fix) const {
    ASSERT_TRUE(write_whole(folder_ / "patch", fix.patch));
    const std::string command =
        fmt::format("git -C {} apply --unidiff-zero --whitespace=nowarn patch", fix.patch_directory);
    // NOLINTNEXTLINE(cert-env33-c,concurrency-mt-unsafe,bugprone-command-processor): the test made the directory's name
    ASSERT_EQ(std::system(command.c_str()), 0) << fix.patch;
    EXPECT_THAT(fix.patch, Not(HasSubstr("\n ")));
  }
  [[nodiscard]] std::string text_of(const std::string& name) const {
    return document::read_bytes(folder_ / name).value();
  }
  // As the next assessment reads it.
  [[nodiscard]] std::string setting(const std::string& component, const std::string& name) const {
    const auto files = matrix::read_files_of(request_.environment, language::standard_vocabulary());
    if (!files) return files.error().message();
    const document::Node* const own = files->settings.find(component);
    return own == nullptr || own->find(name) == nullptr ? "" : own->find(name)->text;
  }

  TestFolder folder_;
  matrix::AssessRequest request_;
};

TEST_F(FixProposals, MoveEachKeyInOneDirectionOnly) {
  std::map<std::string, std::set<std::string>> values;
  for (matrix::CandidateFix fix : matrix::candidate_fixes().value()) {
    fix.changes.append_range(fix.also);
    std::map<std::string, std::string> after;
    for (const matrix::FixChange& one : fix.changes) {
      values[one.key].insert(one.value);
      after[one.setting()] = one.set.substr(one.setting().size() + 1);
    }
    fix.when.clear();
    EXPECT_THAT(matrix::changes_to_make(fix, after), IsEmpty());
  }
  ASSERT_THAT(values, Not(IsEmpty()));
  for (const auto& [key, all] : values) EXPECT_EQ(all.size(), 1U) << key;
}

TEST_F(FixProposals, AreNotMadeForAnotherStorageOrManagerOrABetterValue) {
  using enum AssessFinding::Kind;
  EXPECT_EQ(proposed("vault-dies", kOutage).size(), 1U);
  EXPECT_THAT(proposed("vault-dies", kOutage, "", {{"vault.storage", "postgresql"}}), IsEmpty());
  EXPECT_THAT(proposed("vault-stalls", kStall, "", {{"vault.performance_multiplier", "1"}}), IsEmpty());
  EXPECT_THAT(proposed("postgres-dies", kData, "", {{"postgres.manager", "cloudnative-pg"}}), IsEmpty());
  EXPECT_THAT(proposed("postgres-dies", kData, "", {{"postgres.replication", "strict"}}), IsEmpty());
  EXPECT_THAT(proposed("postgres-dies", kOutage, "stack.postgres.ttl", {{"postgres.ttl", "15s"}}), IsEmpty());
  EXPECT_THAT(proposed("postgres-host-lost", kOutage), IsEmpty()) << "the HAProxy is chamber's own";
  EXPECT_THAT(proposed("postgres-recovery-hangs", kOutage, "", {{"postgres.primary_start_timeout", "5m"}}), IsEmpty());
  EXPECT_THAT(proposed("postgres-recovery-hangs", kOutage, "",
                       {{"postgres.primary_start_timeout", "5m"}, {"postgres.replication", "synchronous"}}),
              testing::SizeIs(1));
  EXPECT_EQ(for_ttl().title, "ttl: 20, loop_wait: 5");
  EXPECT_EQ(for_ttl().not_tried, std::vector<std::string>{"postgres-stalls"});
}

TEST_F(FixProposals, RunTheCommandThatTheyPrint) {
  give("patroni", "p.yml", "scope: a\nbootstrap:\n  dcs:\n    synchronous_mode: false # for now\n");
  const FixProposal fix = for_loss();
  const std::string command = "patronictl edit-config --force -s synchronous_mode=true";
  EXPECT_EQ(fix.instructions.at(0).commands, std::vector{command});
  EXPECT_THAT(fix.overrides.at(0), HasSubstr(command));
  EXPECT_EQ(fix.instructions.at(1).text, "The patch changes p.yml:4:");
  apply(fix);
  EXPECT_EQ(text_of("p.yml"), "scope: a\nbootstrap:\n  dcs:\n    synchronous_mode: true # for now\n");
}

TEST_F(FixProposals, EditEachNodesOwnParameterAndReload) {
  const std::string file = "scope: a\npostgresql:\n  data_dir: /d\n  parameters: {fsync: off, work_mem: 8MB}\n";
  for (const char* const name : {"db 1.yml", "db2.yml"}) give("patroni", name, file);
  const FixProposal fix =
      proposed("postgres-loses-power", AssessFinding::Kind::kData, "", {{"postgres.fsync", "false"}}).at(0);
  EXPECT_THAT(fix.overrides.at(0), AllOf(HasSubstr("systemctl reload patroni"), Not(HasSubstr("edit-config"))));
  apply(fix);
  for (const char* const name : {"db 1.yml", "db2.yml"})
    EXPECT_EQ(text_of(name), text::replaced(file, "off", "\"on\""));
}

TEST_F(FixProposals, DescribeAnEditThatIsNotSafe) {
  for (const char* const file :
       {"{scope: a, bootstrap: {dcs: {ttl: 60}}, restapi: {authentication: {username: u, password: Zebra}}}\n",
        "scope: a\nbootstrap:\n  dcs: &shared\n    ttl: 60\ntags: *shared\n",
        "scope: a\nbootstrap:\n  dcs: {ttl: 60, postgresql: {parameters: {archive_command: 'put -u a:Zebra %p'}}}\n"}) {
    give("patroni", "p.yml", file);
    const FixProposal fix = for_ttl();
    EXPECT_EQ(fix.patch, "");
    EXPECT_THAT(fix.instructions.at(1).text,
                AllOf(HasSubstr("In p.yml, write `bootstrap.dcs.ttl: 20`"), Not(HasSubstr("Zebra"))));
  }
}

TEST_F(FixProposals, PatchNoLineThatAnotherBackendHasToo) {
  const std::string servers = "  default-server inter 3s\n  server a a:5432 check port 8008\n";
  give("haproxy", "lb.cfg",
       "listen rw\n  bind :5000\n  option httpchk GET /primary\n" + servers +
           "listen ro\n  bind :5001\n  option httpchk GET /replica\n" + servers);
  const FixProposal fix = proposed("postgres-host-lost", AssessFinding::Kind::kOutage).at(0);
  EXPECT_EQ(fix.patch, "");
  EXPECT_THAT(fix.instructions.at(0).text, HasSubstr("for each server of `listen rw`"));
}

TEST_F(FixProposals, GiveNoNodeABootstrapSection) {
  give("patroni", "a.yml", "scope: s\nname: a\nbootstrap:\n  dcs:\n    ttl: 60\n");
  give("patroni", "b.yml", "scope: s\nname: b\n");
  EXPECT_THAT(for_ttl().patch, AllOf(HasSubstr("a.yml"), Not(HasSubstr("b.yml"))));
}

TEST_F(FixProposals, PatchSeededLayoutsOfEachFile) {
  for (unsigned seed = 0; seed < 40; ++seed) {
    std::mt19937 random(seed);
    const auto any = [&](const std::vector<std::string>& choices) { return choices[random() % choices.size()]; };
    const std::string end = any({"\n", "\r\n"});
    const std::string indent = any({" ", "  ", "    "});
    const std::string remark = any({"", " # größer"});
    // ">" is one indentation, and "~" a place for a comment.
    const auto laid_out = [&](const std::string& text) {
      return text::replaced(text::replaced(text::replaced(text, ">", indent), "~", remark), "\n", end);
    };
    const std::map<std::string, std::string> files{
        {"patroni",
         any({"", "\xef\xbb\xbf"}) +
             laid_out(any({"scope: a~\nbootstrap:~\n>dcs:~\n>>ttl: 60~\n>>synchronous_mode: 'off'~",
                           "ttl: \"60\"~\nloop_wait: 9", "scope: a\nbootstrap: {dcs: {ttl: 60, synchronous_mode: no}}~",
                           "scope: é\nbootstrap:\n>dcs: {}~", "scope: a\nbootstrap:\n>dcs:~\n>initdb: [data-checksums]",
                           "# Ours\nbootstrap:~\n>initdb: [data-checksums]\nname: b",
                           "{\n>\"scope\": \"a\",\n>\"bootstrap\": {\n>>\"dcs\": {\n>>>\"ttl\": 60\n>>}\n>}\n}"}) +
                      any({"", "\n"}))},
        {"vault", laid_out(any({"storage \"raft\" {~\n>path = \"/v\"~\n}\n", "backend \"raft\" { path = \"/v\" }~",
                                "storage \"raft\" {\n>path = \"/v\"\n>performance_multiplier   = \"7\"~\n}\n",
                                "{\"storage\": {\"raft\": {\"path\": \"/v\"}}}\n"}))},
        {"haproxy",
         laid_out("defaults\n>default-server rise 3~\nlisten rw~\n>bind :5000\n>option httpchk GET /primary\n" +
                  any({"", ">default-server inter 3s~\n", ">default-server downinter 9s rise 4~\n"}) +
                  ">server a a:5432 check port 8008~\n>server rise b:5432 check " + any({"", "rise 5 "}) +
                  "port 8008\n")}};
    for (const auto& [kind, text] : files) {
      SCOPED_TRACE(text);
      request_.environment.files.clear();
      give(kind, "file", text);
      if (kind == "patroni") {
        apply(for_loss());
        apply(for_ttl());
        EXPECT_EQ(setting("postgres", "replication") + setting("postgres", "ttl"), "synchronous20s");
      } else if (kind == "vault") {
        apply(proposed("vault-dies", AssessFinding::Kind::kOutage).at(0));
        EXPECT_EQ(setting("vault", "performance_multiplier"), "1");
      } else {
        apply(proposed("postgres-dies", AssessFinding::Kind::kOutage, "stack.loadbalancer.rise").at(0));
        EXPECT_EQ(setting("loadbalancer", "check_every") + setting("loadbalancer", "rise"), "1000ms1");
        EXPECT_THAT(text_of("file"), HasSubstr("default-server rise 3"));
      }
      const std::string after = text_of("file");
      EXPECT_EQ(std::ranges::count(after, '#'), std::ranges::count(text, '#'));
      EXPECT_EQ(std::ranges::count(after, '\r'),
                end == "\n" ? 0 : std::ranges::count(after, '\n') * (text.contains('\r') ? 1 : 0));
    }
  }
}

TEST_F(FixProposals, HavePatchesThatApplyAfterEachOther) {
  give("patroni", "p.yml",
       "scope: a\nbootstrap:\n  dcs:\n    ttl: 60\n    postgresql:\n      parameters:\n        a: 1\n");
  const FixProposal first = for_loss();
  const FixProposal second =
      proposed("postgres-loses-power", AssessFinding::Kind::kData, "", {{"postgres.fsync", "false"}}).at(0);
  apply(first);
  apply(second);
  EXPECT_EQ(setting("postgres", "replication") + setting("postgres", "fsync"), "synchronoustrue");
}

}  // namespace
}  // namespace chamber
