#include "harness/cell/stack.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace chamber {
namespace {

TEST(Stack, GoesThroughJsonWithoutLoss) {
  Stack stack;
  Instance& postgres = stack.instances["postgres"];
  postgres = {.nodes = 3, .engine = "postgresql", .servers = {{{"postgresql", "patroni"}, "other"}}};
  postgres.settings.set("ttl", {Duration(std::chrono::seconds(20)), {}});
  postgres.settings.set("fsync", {false, {}});
  const std::string file = std::string(100'000, 'x') + "\r\n";
  postgres.settings.set("rules", {file, {}});
  stack.broken["vault"] = "never_revokes";
  stack.loses_power = {"postgres"};
  stack.limits_memory = {"vault"};
  stack.upgrades = {"vault@1.21.1"};
  stack.kubernetes_nodes = 3;
  stack.kubernetes_zones = 2;
  const auto back = stack_from_json(to_json(stack));
  ASSERT_TRUE(back) << back.error().message();
  EXPECT_EQ(to_json(*back), to_json(stack));
  EXPECT_TRUE(back->is_broken("vault", "never_revokes"));
  EXPECT_EQ(back->nodes("postgres"), 3);
  EXPECT_EQ(back->nodes("vault"), 0);
  EXPECT_EQ(back->servers(), stack.servers());
  EXPECT_EQ(*back->instances.at("postgres").settings.get<Duration>("ttl"), std::chrono::seconds(20));
  EXPECT_EQ(*back->instances.at("postgres").settings.get<std::string>("rules"), file);
}

TEST(Stack, RefusesWhatIsNone) {
  EXPECT_EQ(stack_from_json({{"profile", "production"}}).error().kind(), ErrorKind::kInput);
}

}  // namespace
}  // namespace chamber
