#include "harness/session/origin/file_changes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "fixtures/platform/files/file_formats.h"
#include "reports/tested/tested.h"

namespace chamber {
namespace {

TEST(ChangesToFiles, TheFirstScreenHasAllThatAreMoreThanANewName) {
  const TeamHosts team{.files = {{.component = "postgres",
                                  .kind = "patroni",
                                  .path = "p.yml",
                                  .content = "name: a\nttl: 30\nwatchdog: on\nlog: x\nloop_wait: 20\n"}}};
  FileNode root = read_yaml_file(team.files.front()).value();
  root.set("name", "postgres-0", kOwnAddresses);
  root.set("ttl", "x", kOwnAddresses);
  root.set("ttl", 20, differs("a setting overrides it"));
  root.set("pause", false, differs("a setting overrides it"));
  root.remove({"watchdog"}, differs("a node has none"));
  root.remove({"log"}, kOwnLogs);
  root.find("loop_wait")->note(warning("Patroni lowers it"));
  root.note(assumed("there is one etcd"));
  std::vector<FileKey> keys;
  root.list("patroni", keys);
  root.list("patroni", keys);
  const RunSetup setup{.differences = changes_to_files(team, keys)};
  EXPECT_THAT(
      differences_for(setup),
      testing::ElementsAre("p.yml:5:1: warning: loop_wait: Patroni lowers it",
                           "p.yml: chamber added pause = false; chamber changed ttl to 20 (a setting overrides it)",
                           "p.yml: chamber left out watchdog (a node has none)", "p.yml: assumed: there is one etcd"));
  EXPECT_EQ(setup.differences.size(), 5U);
}

TEST(ChangesToHosts, NameOtherCounts) {
  const TeamHosts team{
      .files = {{"vault", "vault", "v.hcl"}}, .counts = {{"postgres", 3}}, .beside = {{"dcs", "postgres"}}};
  EXPECT_THAT(differences_for({.differences = changes_to_hosts(team, {{"dcs", 3}, {"postgres", 2}, {"vault", 3}})}),
              testing::ElementsAre(testing::HasSubstr("which makes 2, and the cell has 3"),
                                   "postgres: your files have 3 nodes, and the cell has 2",
                                   testing::StartsWith("vault: assumed to have 3 nodes, as the scenario")));
}

}  // namespace
}  // namespace chamber
