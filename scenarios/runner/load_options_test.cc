#include "scenarios/runner/load_options.h"

#include <gtest/gtest.h>

#include "scenarios/words/words.h"

namespace chamber {
namespace {

TEST(LoadOptions, SustainedForExtendsOnlyTheLoadThatItChecks) {
  const auto plan = language::make_plan(
      {.file = "scenarios/failover/vault-leader-killed.yaml",
       .overrides =
           {"checks=[{linearizable: vault.register}, {outage: identity.token, at_most: 2s, sustained_for: 3s}]"}},
      language::standard_vocabulary());
  ASSERT_TRUE(plan) << plan.error().message();
  EXPECT_EQ(load_options(plan->load.at(0), *plan).value().calm, std::chrono::seconds(1));
  EXPECT_EQ(load_options(plan->load.at(1), *plan).value().calm, std::chrono::seconds(6));
}

}  // namespace
}  // namespace chamber
