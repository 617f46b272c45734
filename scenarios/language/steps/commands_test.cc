#include "scenarios/language/steps/commands.h"

#include <gmock/gmock.h>

#include "scenarios/language/invariant.h"
#include "scenarios/language/times/stretch.h"
#include "scenarios/language/where.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

using testing::HasSubstr;

// The setup is on line 5, the faults are on line 6, and the checks on line 7.
Result<Plan> plan_with_commands(const std::string& setup, const std::string& faults,
                                const std::string& checks = "{outage: postgres.append, at_most: 9s}") {
  return make_plan({.file = "ours/s.yaml",
                    .text = fmt::format("{{name: s, about: A test.,\nstack: {{postgres: 3}},\nduration: 40s,\n"
                                        "load: [{{workload: postgres.append, rate: 9/s}}],\nsetup: [{}],\n"
                                        "faults: [{}],\nchecks: [{}]}}",
                                        setup, faults, checks)},
                   standard_vocabulary());
}

TEST(OwnCommands, AListOfArgumentsStaysText) {
  const Plan plan = plan_with_commands(R"({run: [psql, -c, "select '$HOME'; x", ""]}, {run: [A=b]})", "").value();
  EXPECT_EQ(*plan.setup.at(0).run, R"(psql -c 'select '\''$HOME'\''; x' '')");
  EXPECT_EQ(*plan.setup.at(1).run, "exec A=b");
}

TEST(OwnCommands, ASavedPlanHasThemWithTheirPlaces) {
  const Plan plan = plan_with_commands(R"({run: "a\nb", on: postgres.all})", "{at: 1s, do: run, command: true}",
                                       "{command: c, prints: '', when: end, within: 3s}")
                        .value();
  const Plan again = plan_from_json(to_json(plan).dump(), "plan.json").value();
  EXPECT_EQ(to_json(again), to_json(plan));
  EXPECT_EQ(again.setup.at(0).run.source.text(), "ours/s.yaml:5:15");
  EXPECT_EQ(commands_text(again),
            "This scenario runs these commands:\n  setup[0] on postgres.all: a\n      b\n  faults[0].command: true\n"
            "  checks[0]: c\n");
}

TEST(OwnCommands, OnlyAScenarioWithCommandsGetsTheOperatorsNode) {
  const Plan without = plan_with_commands("", "").value();
  EXPECT_FALSE(cell_stack(without).value().operator_node);
  EXPECT_FALSE(to_json(without).at("plan").contains("setup"));
  EXPECT_EQ(commands_text(without), "");
  const chamber::Stack stack = cell_stack(plan_with_commands("", "", "{command: a}").value()).value();
  EXPECT_THAT(stack_from_json(chamber::to_json(stack)).value().operator_node.value().servers,
              testing::ElementsAre("postgresql", "patroni"));
}

TEST(OwnCommands, ChecksHaveNamesOfTheirOwn) {
  const Plan plan =
      plan_with_commands("", "", R"({command: "a\nb"}, {command: "a\nc"}, {command: a, name: mine})").value();
  EXPECT_EQ(command_check_name(plan.checks.at(0), plan.checks), "command a …");
  EXPECT_EQ(command_check_name(plan.checks.at(1), plan.checks), "command a … (2)");
  EXPECT_EQ(command_check_name(plan.checks.at(2), plan.checks), "command mine");
}

TEST(OwnCommands, ANameMayHaveSpacesButNoPunctuation) {
  const auto naming = [](const std::string& name) {
    return plan_with_commands("", fmt::format("{{at: 1s, do: run, command: a, target: postgres.primary, as: '{0}'}}, "
                                              "{{at: 2s, when: {{end_of: '{0}'}}, within: 9s, do: kill, for: 1s, "
                                              "target: 'postgres.hit_by.{0}'}}",
                                              name));
  };
  EXPECT_TRUE(naming("Take the 2nd backup"));
  for (const char* const name : {"a, b", "a.one", "a ", "1", "Null"}) EXPECT_FALSE(naming(name)) << name;
}

TEST(OwnCommands, ABrokenVariantNamesACheckAsTheReportDoes) {
  const auto naming = [](const std::string& name) {
    return make_plan({.file = "ours/s.yaml",
                      .text = "name: s\nabout: A test.\nstack: {postgres: 1}\nduration: 9s\n"
                              "load: [{workload: postgres.append, rate: 9/s}]\n"
                              "faults: [{at: 1s, do: run, command: a}]\nchecks: [{command: b, name: my rows}]\n"
                              "fails_when: {about: Less., set: [duration=8s], checks: [" +
                              name + "]}"},
                     standard_vocabulary());
  };
  for (const char* const name : {"command", "command my rows", "steps succeeded"}) EXPECT_TRUE(naming(name)) << name;
  EXPECT_FALSE(naming("command b"));
}

TEST(OwnCommands, AMistakeHasItsPlaceAndWhatToWrite) {
  const std::vector<std::array<std::string, 4>> cases{
      {"{run: ' '}", "", "", "5:15: write a command"},
      {"{run: {a: b}}", "", "", "5:15: expected a command, found a map"},
      {"{run: ! a}", "", "", "5:15: tags (\"!\") are not allowed; put quotes"},
      {"{run: [ -e a ]}", "", "", "5:15: YAML takes `[ … ]` for a list"},
      {"{run: [[ -e a ]]}", "", "", "5:15: YAML takes `[ … ]` for a list"},
      {R"({run: "a\n\nvault login \\\n  made.up"})", "", "", "line 4 of the command has a secret"},
      {"{run: a, on: clients}", "", "", "5:22: a command cannot run on"},
      {"{run: a, on: vault.all}", "", "", "isn't in the stack"},
      {"{run: a, on: postgres.event_node}", "", "", "only a fault can refer to"},
      {"", "{at: 1s, do: run, command: a, for: 2s}", "", "6:45: a step without `undo`"},
      {"", "{at: 1s, do: run, command: a, undo: b}", "", "6:46: `undo` runs when"},
      {"", "{at: 1s, do: run, command: a, removes: true}", "", "add `target`"},
      {"", "{at: 1s, do: run, command: a, on: postgres.hit_by.dead}", "", "no fault is named"},
      {"", "{at: 1s, do: run, command: a, target: operator}", "", "cannot be a target"},
      {"", "{at: 1s, do: run, command: a, target: postgres.all, rolls_back_to: b}", "", "no step is named \"b\""},
      {"", "{at: 1s, do: run, command: a, as: b}, {at: 2s, do: run, command: a, rolls_back_to: b}", "",
       "needs the component"},
      {"",
       "{at: 1s, do: run, command: a, as: b}, {at: 2s, do: run, command: a, undo: c, for: 1s, target: postgres.all, "
       "rolls_back_to: b}",
       "", "a restore does not last"},
      {"", "{at: 1s, do: run, command: a, as: b, target: postgres.all, rolls_back_to: b}", "", "not an earlier step"},
      {"", "{at: 1s, do: partition, target: postgres-0, to: operator, for: 1s}", "", "only a scenario with commands"},
      {"", "", "{command: a, within: 1s}", "`within` belongs to `when: end`"},
      {"", "", "{command: a, at_least: 2, at_most: 1}", "no number passes"},
      {"", "", "{command: a, when: fault}", "the scenario has no fault"},
      {"", "", "{command: a, name: n}, {command: b, name: n}", "a second check with this name"}};
  for (const auto& [setup, faults, checks, message] : cases) {
    const auto plan = checks.empty() ? plan_with_commands(setup, faults) : plan_with_commands(setup, faults, checks);
    ASSERT_FALSE(plan) << message;
    EXPECT_THAT(plan.error().message(), HasSubstr(message));
  }
}

TEST(OwnCommands, KindRefusesACommandOnANodeThatItLeavesOut) {
  const Plan plan = plan_with_commands("{run: a, on: dcs-0}", "").value();
  EXPECT_EQ(why_not_on(*find_substrate(kLocal), plan, standard_vocabulary()), "");
  EXPECT_THAT(why_not_on(*find_substrate(kKind), plan, standard_vocabulary()), HasSubstr("setup[0] runs on dcs"));
}

TEST(OwnCommands, ASubstrateRefusesWhatItsNodesLack) {
  const auto why = [](const char* substrate, const std::string& setup) {
    return why_not_on(*find_substrate(substrate), plan_with_commands(setup, "").value(), standard_vocabulary());
  };
  EXPECT_THAT(why(kLocal, "{run: kubectl get pods}"), HasSubstr("no Kubernetes API"));
  EXPECT_EQ(why(kKind, "{run: kubectl get pods}, {run: runbooks/a.sh $STEP_DIR}, {run: /bin/ls, on: postgres-0}"), "");
  EXPECT_EQ(why(kKind, "{run: runbooks/a.sh, on: postgres-0}"), "");
  EXPECT_THAT(why(kKind, "{run: ls $STEP_DIR, on: postgres-0}"), HasSubstr("has no $STEP_DIR"));
  EXPECT_EQ(why(kLocal, "{run: ls $STEP_DIR, on: postgres-0}"), "");
}

TEST(OwnCommands, NeedTheServerOfTheirProgram) {
  const auto plan = [](const std::string& stack, const std::string& setup) {
    const std::string text = fmt::format(
        "{{name: s, about: A test., stack: {}, setup: [{}], load: [{{workload: vault.register, rate: 9/s}}], "
        "duration: 9s, checks: [{{linearizable: vault.register}}]}}",
        stack, setup);
    return make_plan({.file = "ours/s.yaml", .text = text}, standard_vocabulary()).value();
  };
  const auto why = [&](const std::string& stack, const std::string& setup) {
    return why_not_on(*find_substrate(kKind), plan(stack, setup), standard_vocabulary());
  };
  EXPECT_EQ(why("{vault: 1, postgres: 1}", "{run: vault status}, {run: patronictl list}"), "");
  EXPECT_THAT(why("{vault: {engine: openbao}}", "{run: vault status}"), HasSubstr("whose program is bao"));
  EXPECT_THAT(why("{vault: 1, postgres: {manager: cloudnative-pg}}", "{run: patronictl list}"),
              HasSubstr("CloudNativePG instead of Patroni"));
  const auto unmet = [&](const std::string& setup) {
    return unmet_requirement(plan("{vault: 1, postgres: 1}", setup), standard_vocabulary(),
                             [](const Requirement& needed) -> std::string {
                               return needed.capability == Capability::kProvisioned ? "the built-in one" : "";
                             });
  };
  EXPECT_EQ(unmet("{run: patronictl list}"), "patronictl without `on` needs the built-in one");
  EXPECT_EQ(unmet("{run: patronictl list, on: postgres.primary}"), "");
}

TEST(OwnCommands, TimeScalingStretchesAtAndForOnly) {
  Plan written =
      plan_with_commands("", "{at: 2s, do: run, command: a, undo: b, for: 4s, timeout: 3s, target: postgres.primary}",
                         "{command: c, when: end, within: 5s, timeout: 1s}")
          .value();
  written.stretches = true;
  const Plan plan = stretched(written, {{"postgres", 2, "it is slower"}}, standard_vocabulary());
  EXPECT_EQ(*plan.faults.at(0).at, std::chrono::seconds(4));
  EXPECT_EQ(plan.faults.at(0).longest(), std::chrono::seconds(8));
  EXPECT_EQ(text_of(plan.faults.at(0).parameters, "timeout"), "3s");
  EXPECT_EQ(text_of(plan.checks.at(0).parameters, "within"), "5s");
  EXPECT_EQ(text_of(plan.checks.at(0).parameters, "timeout"), "1s");
}

}  // namespace
}  // namespace chamber::language
