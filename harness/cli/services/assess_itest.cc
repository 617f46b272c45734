// `chamber assess` on real servers with a team's files.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>
#include <string>

#include "harness/base/text.h"
#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::StartsWith;

class AssessTest : public ProjectTest {
 protected:
  void add_environment(const std::string& keys) {
    add_file(".chamber/matrix/environments.yaml",
             "default: live\nenvironments:\n  live: {about: Ours., " + keys + "}\n");
  }

  // Assesses one failure that has an outage, and runs its copy. `code` is 0 or 1. Returns what `assess` printed.
  std::string expect_one_verdict(const std::string& failure, int code) {
    const fs::path out = root_ / "assessed";
    const std::string store = root_ / "store";
    const Ended ended = chamber({"--results", store, "assess", "--only", failure, "--out", out});
    EXPECT_EQ(ended.code, code) << ended.out << ended.err;
    const nlohmann::json result = json_of(out / "result.json");
    const nlohmann::json& test = result.at("cells").at(0);
    const fs::path ran = out / test.at("attempts").at(0).at("folder").get<std::string>();
    for (const fs::path& folder : {out, ran}) expect_verdict_in(folder, code);
    EXPECT_THAT(text_of(out / "assess.md"), StartsWith(code == 0 ? "### ✅ measured" : "### ❌ fail"));
    EXPECT_EQ(json_of(ran / "verdict.json").at("overall"), code == 0 ? "pass" : "fail");
    EXPECT_EQ(test.at("status"), code == 0 ? "passed" : "failed");
    const auto stored = nlohmann::json::parse(chamber({"--json", "--results", store, "results", "list"}).out);
    EXPECT_EQ(stored.at(0).at("status"), test.at("status"));
    const fs::path rules = write("rules.yaml", "name: a\nabout: A test.\nrules: [{rule: required_cells}]\n");
    EXPECT_EQ(chamber({"gate", ran, "--rules", rules}).code, code);
    // The gate refuses the matrix in any case, because --only left out required cases.
    EXPECT_THAT(chamber({"gate", out, "--rules", rules}).out,
                ContainsRegex(code == 0 ? " 1 of [0-9]+ required cases passed" : failure + ": failed: self_heals"));
    EXPECT_EQ(chamber({"new", "copy", "--from", "assess/" + failure}).code, 0);
    EXPECT_EQ(run("copy").code, code);
    return ended.out;
  }

 private:
  static void expect_verdict_in(const fs::path& folder, int code) {
    SCOPED_TRACE(folder);
    EXPECT_EQ(json_of(folder / "result.json").at("exit_code"), code);
    EXPECT_EQ(text_of(folder / "junit.xml").contains("<failure"), code == 1);
    EXPECT_THAT(text_of(folder / "summary.md"), ContainsRegex(code == 0 ? "^### ✅ [a-z (]*measured" : "^### ❌ fail"));
  }
};

TEST_F(AssessTest, RanksLostRowsFirstAndLeadsToATest) {
  add_file("patroni.yml", "ttl: 20\nloop_wait: 1\nretry_timeout: 3\npostgresql: {use_pg_rewind: true}\n");
  add_environment("files: {patroni: patroni.yml}");
  const Ended ended =
      chamber({"assess", "--only", "postgres-lags-and-dies", "--only", "postgres-stalls", "--out", root_ / "assessed"});
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_THAT(ended.out,
              ContainsRegex("1. data +The PostgreSQL primary dies while its standbys lag. At least [0-9]+ "));
  EXPECT_THAT(ended.out, ContainsRegex("stalls for 2 s +[0-9.]+ s +0\n"));
  EXPECT_EQ(chamber({"matrix", "merge", root_ / "assessed", "--out", root_ / "merged"}).code, 1);
  for (const char* const folder : {"assessed", "merged"})
    EXPECT_THAT(text_of(root_ / folder / "assess.html"), HasSubstr("patroni.yml has no <code>synchronous_mode</code>"));
  const fs::path rules = write("rules.yaml", "name: a\nabout: A test.\nrules: [{rule: rpo, at_most: 1m}]\n");
  EXPECT_THAT(chamber({"gate", root_ / "assessed", "--rules", rules}).out, HasSubstr("worst loss at least"));
  const Ended copied = chamber({"new", "ours", "--from", "assess/postgres-dies", "--at-most", "45s"});
  ASSERT_EQ(copied.code, 0) << copied.err;
  EXPECT_THAT(chamber({"describe", "ours"}).out, ContainsRegex("at_most +45s"));
}

TEST_F(AssessTest, ASingleNodeStaysDownInEveryReport) {
  add_environment("settings: {vault: {nodes: 1}}");
  EXPECT_EQ(chamber({"assess", "--only", "vault-dies", "--only", "vault-hands-over"}).code, 2);
  EXPECT_THAT(expect_one_verdict("vault-dies", 1),
              ContainsRegex("1 finding .*1. stayed down .*The Vault leader dies +at least "));
}

TEST_F(AssessTest, EachFailureOfPostgresFitsBehindAPgBouncer) {
  add_file("pgbouncer.ini", "[databases]\n* = host=db\n[pgbouncer]\nlisten_addr = *\nauth_file = /etc/users\n");
  add_environment("files: {pgbouncer: pgbouncer.ini}");
  const Ended ended = chamber({"assess", "--plan-only"});
  EXPECT_EQ(ended.code, 0) << ended.err;
  EXPECT_THAT(ended.out, HasSubstr("\npostgres-many-clients "));
  const Ended as_json = chamber({"assess", "--plan-only", "--json"});
  EXPECT_EQ(as_json.code, 0) << as_json.err;
  EXPECT_FALSE((as_json.out + as_json.err).contains("does not fit")) << as_json.out;
}

// Without `option httpchk`, HAProxy sends a part of the connections to standbys, before the fault and after it.
TEST_F(AssessTest, AnOutageThatNeverEndsFailsEveryReport) {
  add_file("haproxy.cfg",
           "defaults\n  timeout connect 4s\n  timeout client 30m\n  timeout server 30m\n"
           "listen rw\n  bind *:5000\n  server db1 10.0.3.11:5432 check\n"
           "  server db2 10.0.3.12:5432 check\n  server db3 10.0.3.13:5432 check\n");
  add_environment("files: {haproxy: haproxy.cfg}");
  EXPECT_THAT(expect_one_verdict("postgres-hands-over", 1), HasSubstr("stayed down"));
  EXPECT_EQ(judgement_of("self_heals postgres.append"), "fail");
}

TEST_F(AssessTest, AFailoverAtAStallIsAFindingAndPassesEveryReport) {
  // No setting makes a failover certain within 2 s, so this installation has a longer stall.
  const fs::path data = root_ / "data";
  fs::create_directories(data / "harness");
  for (const char* const part : {"fixtures", "harness/schemas", "matrix", "scenarios"})
    fs::copy(part, data / part, fs::copy_options::recursive);
  const std::string stall = "scenarios/assess/vault-stalls.yaml";
  write("data/" + stall, text::replaced(text_of(stall), "for: 2s", "for: 10s"));
  environment_["CHAMBER_HOME"] = data;
  add_environment("settings: {vault: {performance_multiplier: 1}}");
  EXPECT_THAT(expect_one_verdict("vault-stalls", 0), ContainsRegex("^MEASURED: .*1. stall "));
}

}  // namespace
}  // namespace chamber::test
