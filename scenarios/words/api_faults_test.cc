#include <gmock/gmock.h>

#include "scenarios/language/where.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

using testing::HasSubstr;

Result<Plan> plan_with_api_fault(const std::string& fault) {
  const std::string text =
      "name: api\nabout: A test.\nstack: {vault: 3, kubernetes: {nodes: 2}}\nload: [{workload: vault.register, rate: "
      "10/s}]\n"
      "duration: 20s\nchecks: [{outage: vault.register, at_most: 1s}]\nfaults: [{at: 1s, for: 5s, " +
      fault + "}]\n";
  return make_plan({.file = "api.yaml", .text = text}, standard_vocabulary());
}

TEST(ApiFaults, NeedACluster) {
  for (const char* const fault :
       {"do: stop_api", "do: stop_api, how: refuse", "do: partition, target: vault.all, to: kubernetes.api",
        "do: delay, add: 1s, target: vault.leader, to: [kubernetes.api, vault.standby]",
        "do: loss, share: 5%, target: vault-0, to: kubernetes.api"}) {
    const auto plan = plan_with_api_fault(fault);
    ASSERT_TRUE(plan) << plan.error().message();
    EXPECT_THAT(why_not_on(*find_substrate(kLocal), *plan, standard_vocabulary()), HasSubstr("use --on kind"));
    EXPECT_EQ(why_not_on(*find_substrate(kKind), *plan, standard_vocabulary()), "");
  }
}

TEST(ApiFaults, MistakesHaveAPlaceAndARemedy) {
  for (const auto& [fault, remedy] :
       {std::pair("do: kill, target: kubernetes.api", "write `do: stop_api`"),
        {"do: partition_node, target: vault.leader, to: kubernetes.api", "use partition, delay or loss"},
        {"do: partition, target: vault.all, to: kubernetes.api, port: 8200", "remove `port`"},
        {"do: stop_api}, {at: 3s, for: 5s, do: stop_api", "merge the two"},
        {"do: stop_api, target: vault.all", "target"}}) {
    const auto plan = plan_with_api_fault(fault);
    ASSERT_FALSE(plan) << fault;
    EXPECT_THAT(plan.error().message(), testing::AllOf(HasSubstr("api.yaml:7:"), HasSubstr(remedy)));
  }
}

}  // namespace
}  // namespace chamber::language
