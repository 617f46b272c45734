#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include "chaos/fake_substrate.h"

namespace chamber {
namespace {

using testing::HasSubstr;

using MemoryFaultTest = FaultTest;

TEST_F(MemoryFaultTest, TellsWhomTheKernelEndedAndStartsItAgain) {
  const auto fault = make("limit_memory");
  ASSERT_TRUE(fault->apply());
  ASSERT_TRUE(substrate_.processes().signal_all("vault-0", SIGKILL));
  const auto proof = fault->prove({});
  ASSERT_TRUE(proof) << proof.error().message();
  EXPECT_THAT(*proof, HasSubstr("ended 1 processes of vault-0 for their memory: vault"));
  ASSERT_TRUE(fault->undo());
  EXPECT_FALSE(substrate_.fake_memories.left.has_value());
  EXPECT_TRUE(substrate_.processes().state("vault-0", "vault").running);
}

TEST_F(MemoryFaultTest, IsNotProvenWhileAllThatRanRunOn) {
  const auto fault = make("limit_memory");
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(fault->prove({}).error().message(), HasSubstr("none that ran before"));
}

TEST_F(MemoryFaultTest, IsNotProvenByWhatDiedOtherwise) {
  substrate_.fake_memories.effective = false;
  const auto fault = make("limit_memory");
  ASSERT_TRUE(fault->apply());
  ASSERT_TRUE(substrate_.processes().signal_all("vault-0", SIGKILL));
  EXPECT_THAT(fault->prove({}).error().message(), HasSubstr("it has ended 0"));
}

}  // namespace
}  // namespace chamber
