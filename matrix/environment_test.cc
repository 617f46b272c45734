#include "matrix/environment.h"

#include <gtest/gtest.h>

namespace chamber::matrix {
namespace {

constexpr const char* kOurs = R"(
environments:
  development: {about: small, profile: minimal}
  production: {about: large, profile: production, settings: {vault: {seal: transit}}}
configurations:
  minimal: {about: named ones, components: named}
)";

TEST(Environments, ATeamsOwnTakeThePlaceOfOursByName) {
  Environments all = read_environments(kOurs, "ours.yaml").value();
  const auto theirs = read_environments(
      "environments: {production: {about: theirs, profile: minimal}, edge: {about: new, profile: minimal}}",
      "theirs.yaml");
  ASSERT_TRUE(theirs) << theirs.error().message();
  put_over(all, *theirs);
  EXPECT_EQ(all.environments.size(), 3U);
  EXPECT_EQ(*all.environments.at("production").about, "theirs");
  EXPECT_TRUE(all.environments.at("production").settings.entries.empty()) << "as a whole";
  EXPECT_EQ(all.configurations.size(), 1U);
}

}  // namespace
}  // namespace chamber::matrix
