#include "harness/cell/parts/processes.h"

#include <gtest/gtest.h>

#include <csignal>

namespace chamber {
namespace {

template <typename T>
bool is_refused_for_node(const Result<T>& result) {
  // eventually() would retry the kinds that mean "not yet".
  return !result && result.error().kind() == ErrorKind::kHarness && result.error().message().ends_with(" vault-0");
}

TEST(MissingPart, ProcessesAreNeitherSeenNorChanged) {
  Processes processes;
  EXPECT_TRUE(is_refused_for_node(processes.start("vault-0", "vault")));
  EXPECT_TRUE(is_refused_for_node(processes.use_program("vault-0", "vault", "/bin/vault")));
  EXPECT_TRUE(is_refused_for_node(processes.signal("vault-0", "vault", SIGKILL)));
  EXPECT_TRUE(is_refused_for_node(processes.signal_all("vault-0", SIGKILL)));
  EXPECT_TRUE(is_refused_for_node(processes.signal_program("vault-0", "vault", SIGKILL)));
  EXPECT_TRUE(is_refused_for_node(processes.wait_ended("vault-0", "vault", Deadline::in(std::chrono::seconds(1)))));
  EXPECT_FALSE(processes.state("vault-0", "vault").started);
  EXPECT_TRUE(processes.processes_in("vault-0").empty());
  EXPECT_TRUE(processes.stopped_in("vault-0").empty());
}

TEST(MissingPart, FilesAndCommandsAreRefused) {
  Files files;
  EXPECT_TRUE(is_refused_for_node(files.write_file("vault-0", {"config/vault.hcl", ""})));
  EXPECT_TRUE(is_refused_for_node(files.read_file("vault-0", "config/vault.hcl")));
  Commands commands;
  EXPECT_TRUE(is_refused_for_node(commands.exec("vault-0", {}, "", Deadline::in(std::chrono::seconds(1)))));
  EXPECT_TRUE(is_refused_for_node(commands.exec_interactive("vault-0", {}, {0, 1, 2})));
}

}  // namespace
}  // namespace chamber
