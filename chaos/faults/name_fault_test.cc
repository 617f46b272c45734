#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/fake_substrate.h"

namespace chamber {
namespace {

using testing::HasSubstr;

using NameFaultTest = FaultTest;

TEST_F(NameFaultTest, IsSeenByALookUpAndEnds) {
  for (const auto& [how, seen] : {std::pair("not_found", "in vault-0 vault-1 is not found"),
                                  {"no_answer", "vault-1 has no answer"},
                                  {"old_address", "vault-1 is 198.19.0.9"}}) {
    const auto fault = make("break_names", {{"how", how}});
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
  const auto fault = make("break_names");
  ASSERT_TRUE(fault->apply());
  EXPECT_THAT(fault->prove({}).error().message(), HasSubstr("vault-1 still is 198.18.0.2"));
}

}  // namespace
}  // namespace chamber
