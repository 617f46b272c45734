// Lists as the target of a fault and as the other end of its links.
#include <gmock/gmock.h>

#include "scenarios/language/plan.h"
#include "scenarios/language/where.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

// The fault is on line 6, from column 3 on.
Result<Plan> plan_with_fault(const std::string& fault) {
  const std::string text = fmt::format(
      "name: x\nabout: It works.\nstack: {{vault: 1, postgres: 3}}\nload: [{{workload: postgres.append, rate: 5/s}}]\n"
      "faults:\n- {}\nduration: 20s\nchecks: [{{no_lost_acks: postgres.append}}]\n",
      fault);
  return make_plan({.file = "x.yaml", .text = text}, standard_vocabulary());
}

std::string mistake_in_fault(const std::string& fault) {
  const auto plan = plan_with_fault(fault);
  if (plan) return "";
  EXPECT_EQ(plan.error().kind(), ErrorKind::kInput);
  return plan.error().message();
}

TEST(TargetList, HasOneSpellingThatSurvivesInASavedPlan) {
  const auto plan = plan_with_fault(
      "{target: [postgres.primary,dcs.leader], to: [vault-0, clients], at: 1s, do: partition, for: 2s}");
  ASSERT_TRUE(plan) << plan.error().message();
  const auto saved = plan_from_json(to_json(*plan).dump(), "plan.json");
  ASSERT_TRUE(saved) << saved.error().message();
  EXPECT_EQ(saved->faults.at(0).name(), "partition postgres.primary, dcs.leader");
  EXPECT_EQ(*saved->faults.at(0).parameters.get<std::string>("to"), "vault-0, clients");
  EXPECT_EQ(**plan_with_fault("{target: [vault-0], at: 1s, do: restart}")->faults.at(0).target, "vault-0");
}

TEST(TargetList, EveryMemberIsValidated) {
  using testing::HasSubstr;
  using testing::StartsWith;
  const auto restart = [](const char* target) {
    return mistake_in_fault(fmt::format("{{target: {}, at: 1s, do: restart}}", target));
  };
  EXPECT_THAT(restart("[vault-0, dcs.leeder]"), testing::AllOf(StartsWith("x.yaml:6:22: "), HasSubstr("dcs.leader")));
  EXPECT_EQ(restart("[vault-0, vault-0]"), "x.yaml:6:22: \"vault-0\" is in the list twice; remove one of them");
  EXPECT_THAT(restart("[]"), StartsWith("x.yaml:6:12: "));
  EXPECT_THAT(restart("[[vault-0]]"), StartsWith("x.yaml:6:13: "));
  EXPECT_THAT(restart("'vault-0, dcs-0'"), StartsWith("x.yaml:6:12: ")) << "a list is written as a list";
  EXPECT_THAT(restart("[dcs-0, vault.standby]"), HasSubstr("\"vault.standby\" needs at least 2 nodes of vault"));
  EXPECT_THAT(restart("[dcs-0, clients]"), HasSubstr("to: clients"));
  EXPECT_THAT(mistake_in_fault("{target: dcs-0, to: [dcs-1, objectstore.one], at: 1s, do: partition, for: 2s}"),
              HasSubstr("\"objectstore.one\" needs objectstore"));
  EXPECT_THAT(mistake_in_fault("{target: [vault-0, dcs-0], at: 1s, do: skew_clock, by: 1m, for: 2s}"),
              HasSubstr("\"dcs-0\" is of dcs"));
  EXPECT_THAT(mistake_in_fault("{target: [vault-0, postgres-0], at: 1s, do: upgrade, to: 3.3.11}"),
              HasSubstr("write one upgrade for each component"));
}

TEST(TargetList, ALinkNeedsANodeThatIsNoTarget) {
  const auto partition = [](const char* target, const char* to) {
    return mistake_in_fault(fmt::format("{{to: {}, target: {}, at: 1s, do: partition, for: 2s}}", to, target));
  };
  const auto refused = testing::StartsWith("x.yaml:6:8: every node of `to` is also a target");
  EXPECT_THAT(partition("postgres.all", "postgres.all"), refused);
  EXPECT_THAT(partition("postgres.all", "postgres.primary"), refused);
  EXPECT_THAT(partition("postgres.replica", "postgres.replica"), refused);
  EXPECT_THAT(partition("[postgres-0, dcs.all]", "[dcs.one, postgres-0]"), refused);
  EXPECT_THAT(partition("vault.one", "vault.all"), refused) << "the stack has one Vault node";
  EXPECT_EQ(partition("postgres.primary", "postgres.all"), "");
  EXPECT_EQ(partition("postgres.one", "postgres.one"), "");
  EXPECT_EQ(partition("postgres.majority", "postgres.majority"), "");
  EXPECT_EQ(partition("vault.all", "[vault.all, clients]"), "");
}

TEST(TargetList, EveryMemberCountsForWhatTheCellNeeds) {
  using testing::ElementsAre;
  const auto cell_for = [](const char* fault) { return cell_stack(plan_with_fault(fault).value()).value(); };
  EXPECT_THAT(cell_for("{target: [vault-0, dcs.all], at: 1s, do: lose_power, for: 2s}").loses_power,
              ElementsAre("dcs", "vault"));
  EXPECT_THAT(cell_for("{target: [vault-0, postgres-1], at: 1s, do: limit_memory, for: 2s}").limits_memory,
              ElementsAre("postgres", "vault"));
  EXPECT_THAT(cell_for("{target: [postgres-0, postgres-1], at: 1s, do: upgrade, to: 3.3.11}").upgrades,
              ElementsAre("patroni@3.3.11"));
  const auto with_dcs = plan_with_fault("{target: [postgres.primary, dcs.leader], at: 1s, do: restart}");
  EXPECT_THAT(why_not_on(*find_substrate(kKind), *with_dcs, standard_vocabulary()),
              testing::HasSubstr("stack.postgres.store=etcd"));
}

}  // namespace
}  // namespace chamber::language
