// Each scenario passes, and its broken variant fails for the reason that the scenario gives.
#include <gmock/gmock.h>

#include "harness/cli/test_program.h"

namespace chamber::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;

class StorageAndMailAtNight : public ProgramTest {
 protected:
  void expect_pass(const std::string& scenario) {
    const Ended ended = chamber({"run", scenario});
    EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  }
  void expect_caught(const std::string& scenario, const std::string& check) {
    const Ended ended = chamber({"run", scenario, "--broken", "--out", root_ / "runs/broken"});
    EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
    EXPECT_THAT(ended.out, ContainsRegex("fail +" + check));
  }
  [[nodiscard]] std::string verdict() const { return text_of(root_ / "runs/broken/verdict.json"); }
};

TEST_F(StorageAndMailAtNight, OnlyComplianceModeProtectsAnArchiveFromRoot) {
  expect_pass("archive-immutable");
  expect_caught("archive-immutable", "upheld objectstore.try-archive");
  EXPECT_THAT(verdict(), ContainsRegex("broken at [^\"]*version ID with the governance bypass[^\"]*is gone"));
  EXPECT_THAT(verdict(), ContainsRegex("broken at [^\"]*batch delete[^\"]*is gone"));
  EXPECT_THAT(verdict(), ContainsRegex("broken at [^\"]*shorter retention[^\"]*Retain-Until-Date changed"));
}

TEST_F(StorageAndMailAtNight, TheStateForgetsAResourceWithoutItsLock) {
  expect_pass("state-locked");
  expect_caught("state-locked", "upheld opentofu.apply-twice");
  EXPECT_THAT(verdict(), HasSubstr("3 resources were created, and the state lacks"));
}

TEST_F(StorageAndMailAtNight, VaultInABucketNeedsItsLockInEtcd) {
  expect_pass("vault-on-objectstore");
  expect_caught("vault-on-objectstore", "linearizable vault.register");
}

TEST_F(StorageAndMailAtNight, VaultServesAgainAfterItsBucketWasAway) {
  expect_pass("vault-storage-killed-and-back");
  expect_caught("vault-storage-killed-and-back", "linearizable vault.register");
}

TEST_F(StorageAndMailAtNight, AnAlertIsMailedAfterTheOutageUnlessItHasCleared) {
  expect_pass("mail-arrives");
  expect_caught("mail-arrives", "upheld mail.watch-alerts");
  EXPECT_THAT(verdict(), ContainsRegex("a mail reports VaultDown[^\"]*no mail arrived"));
}

}  // namespace
}  // namespace chamber::test
