#include "chaos/faults/upgrade.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <mutex>

#include "chaos/fake_substrate.h"

namespace chamber {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class UpgradeTest : public FaultTest {
 protected:
  std::unique_ptr<Fault> upgrade(bool all_at_once = false, bool goes_back = true) {
    const ActionRequest request{.name = "upgrade", .targets = {"vault-1", "vault-0"}};
    const Upgrade how = {.to = "1.21.1",
                         .program = "/bin/new",
                         .all_at_once = all_at_once,
                         .goes_back = goes_back,
                         .version = [this](const std::string& node) -> Result<std::string> {
                           return std::string(substrate_.program_of(node) == "/bin/new" ? "1.21.1" : "1.21.0");
                         },
                         .recover = [this](const std::string& node) -> Result<void> {
                           const std::lock_guard lock(mutex_);
                           recovered_.push_back(node);
                           if (node == stays_sealed_) return fail(ErrorKind::kTimeout, "it stays sealed");
                           return {};
                         }};
    auto made = make_upgrade(request, substrate_, how);
    EXPECT_TRUE(made) << made.error().message();
    return std::move(*made);
  }

  std::mutex mutex_;  // all at once they recover side by side
  std::vector<std::string> recovered_;
  std::string stays_sealed_;
};

TEST_F(UpgradeTest, GoesNodeByNodeAndBack) {
  const auto fault = upgrade();
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(recovered_, ElementsAre("vault-1", "vault-0"));
  const auto proof = fault->prove({});
  ASSERT_TRUE(proof) << proof.error().message();
  EXPECT_THAT(*proof, HasSubstr("vault-0 was 1.21.0, now says 1.21.1"));
  ASSERT_TRUE(fault->undo());
  EXPECT_EQ(substrate_.program_of("vault-0"), "/bin/vault");
  EXPECT_EQ(substrate_.program_of("vault-1"), "/bin/vault");
  ASSERT_EQ(fault->findings().size(), 1U);
  EXPECT_TRUE(fault->findings()[0].held);
}

TEST_F(UpgradeTest, WhatMustBeReadyIsSoBeforeTheFirstNodeStops) {
  const ActionRequest request{.name = "upgrade", .targets = {"vault-0"}};
  const Upgrade how = {.to = "1.21.1",
                       .program = "/bin/new",
                       .prepare = [this]() -> Result<void> {
                         EXPECT_EQ(substrate_.program_of("vault-0"), "/bin/vault");
                         return fail(ErrorKind::kSystem, "the database is of a newer version");
                       },
                       .version = [](const std::string&) -> Result<std::string> { return std::string("1.21.0"); },
                       .recover = [](const std::string&) { return Result<void>(); }};
  const auto fault = *make_upgrade(request, substrate_, how);
  EXPECT_THAT(fault->apply().error().message(), HasSubstr("newer version"));
  EXPECT_EQ(substrate_.program_of("vault-0"), "/bin/vault");
  EXPECT_EQ(substrate_.processes().processes_in("vault-0").size(), 1U);
}

TEST_F(UpgradeTest, StaysWithoutAnEnd) {
  const auto fault = upgrade(true, false);
  ASSERT_TRUE(fault->apply());
  ASSERT_TRUE(fault->undo());
  EXPECT_EQ(substrate_.program_of("vault-0"), "/bin/new");
  EXPECT_EQ(recovered_.size(), 2U);
}

TEST_F(UpgradeTest, IsNotProvenWhenTheServerSaysTheOldVersion) {
  substrate_.exchanges_programs = false;
  const auto fault = upgrade();
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(fault->prove({}).error().message(), HasSubstr("vault-1 says 1.21.0 as before"));
}

TEST_F(UpgradeTest, ANodeThatDoesNotComeBackHoldsUpTheOthers) {
  stays_sealed_ = "vault-1";
  const auto fault = upgrade();
  ASSERT_TRUE(fault->apply());
  EXPECT_EQ(substrate_.program_of("vault-0"), "/bin/vault");
  ASSERT_EQ(fault->findings().size(), 1U);
  EXPECT_FALSE(fault->findings()[0].held);
  EXPECT_THAT(fault->findings()[0].seen, HasSubstr("vault-1: it stays sealed"));
  const auto untouched = substrate_.processes().processes_in("vault-0");
  ASSERT_TRUE(fault->undo());
  EXPECT_EQ(substrate_.program_of("vault-1"), "/bin/vault");
  EXPECT_EQ(substrate_.processes().processes_in("vault-0"), untouched) << "it was started again for nothing";
}

}  // namespace
}  // namespace chamber
