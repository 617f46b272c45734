// `chamber assess` on real servers with a team's files.
#include <gmock/gmock.h>

#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;

using AssessTest = ProjectTest;

TEST_F(AssessTest, RanksLostRowsFirstAndLeadsToATest) {
  add_file("patroni.yml", "ttl: 20\nloop_wait: 1\nretry_timeout: 3\npostgresql: {use_pg_rewind: true}\n");
  add_file(".chamber/matrix/environments.yaml",
           "default: live\nenvironments:\n  live: {about: Ours., files: {patroni: patroni.yml}}\n");
  const Ended ended = chamber({"assess", "--only", "postgres-lags-and-dies", "--only", "postgres-stalls"});
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_THAT(ended.out,
              ContainsRegex("1. data +The PostgreSQL primary dies while its standbys lag. [0-9]+ acknowledged"));
  EXPECT_THAT(ended.out, HasSubstr("patroni.yml"));
  EXPECT_THAT(ended.out, ContainsRegex("stalls for 2 s +[0-9.]+ s +0\n"));
  const Ended copied = chamber({"new", "ours", "--from", "assess/postgres-dies", "--at-most", "45s"});
  ASSERT_EQ(copied.code, 0) << copied.err;
  EXPECT_THAT(chamber({"describe", "ours"}).out, ContainsRegex("at_most +45s"));
}

TEST_F(AssessTest, ASingleNodeStaysDownInEveryReport) {
  add_file(".chamber/matrix/environments.yaml",
           "default: live\nenvironments:\n  live: {about: Ours., settings: {vault: {nodes: 1}}}\n");
  EXPECT_EQ(chamber({"assess", "--only", "vault-dies", "--only", "vault-hands-over"}).code, 2);
  const Ended ended = chamber({"assess", "--only", "vault-dies", "--out", root_ / "assessed"});
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_THAT(ended.out, ContainsRegex("1 finding .*1. stayed down .*The Vault leader dies +at least "));
  EXPECT_EQ(json_of(root_ / "assessed/result.json").at("verdict"), "fail");
}

}  // namespace
}  // namespace chamber::test
