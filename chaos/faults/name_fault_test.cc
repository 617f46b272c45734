#include "chaos/faults/name_fault.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/fake_substrate.h"

namespace chamber {
namespace {

using testing::HasSubstr;

class NameFaultTest : public FaultTest {
 protected:
  std::unique_ptr<Fault> broken(NameTrouble how) {
    auto made = make_fault({.kind = kBreakNames, .targets = {"vault-0"}, .names = how}, substrate_);
    EXPECT_TRUE(made) << made.error().message();
    return std::move(*made);
  }
};

TEST_F(NameFaultTest, IsSeenByALookUpAndEnds) {
  for (const auto& [how, seen] : {std::pair(NameTrouble::kNotFound, "in vault-0 vault-1 is not found"),
                                  {NameTrouble::kNoAnswer, "vault-1 has no answer"},
                                  {NameTrouble::kOldAddress, "vault-1 is 198.19.0.9"}}) {
    const auto fault = broken(how);
    ASSERT_TRUE(fault->apply());
    const auto proof = fault->prove({});
    ASSERT_TRUE(proof) << proof.error().message();
    EXPECT_THAT(*proof, HasSubstr(seen));
    ASSERT_TRUE(fault->undo());
    EXPECT_FALSE(substrate_.name_trouble.has_value());
  }
}

TEST_F(NameFaultTest, IsNotProvenWhereNamesAreFound) {
  substrate_.names_break = false;
  const auto fault = broken(NameTrouble::kNotFound);
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(fault->prove({}).error().message(), HasSubstr("vault-1 still is 198.18.0.2"));
}

}  // namespace
}  // namespace chamber
