// `chamber selftest --mutants`: which defects the checks of each scenario would miss.
#include <algorithm>
#include <atomic>
#include <cstdio>
#include <nlohmann/json.hpp>
#include <thread>

#include "harness/cli/commands.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/wire_format.h"
#include "matrix/assess/assessment.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/times/limit_scope.h"
#include "scenarios/mutants/mutation.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

struct MutatedScenario {
  language::Plan plan;
  Result<mutants::MutationResult> mutants = {};

  [[nodiscard]] std::string name() const { return plan.family + "/" + *plan.name; }
  [[nodiscard]] std::ptrdiff_t killed() const {
    return mutants ? std::ranges::count_if(mutants->applied, &mutants::Mutant::killed) : 0;
  }
  [[nodiscard]] std::ptrdiff_t survived() const { return mutants ? std::ssize(mutants->applied) - killed() : 0; }
};

Result<std::vector<MutatedScenario>> scenarios_to_mutate(const SelftestCommandOptions& options) {
  const language::Catalogue catalogue = CHAMBER_TRY(language::Catalogue::open());
  std::vector<std::string> names = options.only;
  if (names.empty()) {
    for (const language::CatalogueEntry& entry : catalogue.entries()) names.push_back(entry.family + "/" + entry.name);
  }
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  const language::Reader reader(vocabulary);
  std::vector<MutatedScenario> scenarios;
  for (const std::string& name : names) {
    language::PlanRequest request = CHAMBER_TRY(catalogue.request(name));
    request.overrides = options.overrides;
    scenarios.push_back({CHAMBER_TRY(language::make_plan(request, reader))});
  }
  return scenarios;
}

// The standard failures have no limit on purpose: `chamber assess` reports each outage. Lost data must still fail them.
void leave_outages_to_assessment(MutatedScenario& scenario) {
  if (!scenario.mutants || !scenario.name().starts_with(matrix::kAssessFamily) ||
      !language::is_from_catalogue(scenario.plan.name.source))
    return;
  const auto is_outage = [](const mutants::Mutant& one) {
    return !one.killed() && (one.name.ends_with(" stalled") || one.name == "returns late" || one.name == "flaps" ||
                             one.name == "no failover");
  };
  for (const mutants::Mutant& one : scenario.mutants->applied) {
    if (is_outage(one))
      scenario.mutants->not_applied.push_back({one.name, one.subject, "an assessment measures it, and has no limit"});
  }
  std::erase_if(scenario.mutants->applied, is_outage);
}

void mutate_all(std::vector<MutatedScenario>& scenarios, int jobs) {
  std::atomic<std::size_t> next = 0;
  std::vector<std::jthread> threads(static_cast<std::size_t>(jobs));
  for (std::jthread& thread : threads) {
    thread = std::jthread([&] {
      for (std::size_t i = next++; i < scenarios.size() && !interrupted(); i = next++) {
        scenarios[i].mutants = mutants::test_mutants(scenarios[i].plan);
        leave_outages_to_assessment(scenarios[i]);
      }
    });
  }
}

nlohmann::json mutants_json(const MutatedScenario& scenario) {
  nlohmann::json out = {
      {"scenario", scenario.name()}, {"killed", scenario.killed()}, {"survived", scenario.survived()}};
  if (!scenario.mutants) {
    out["error"] = scenario.mutants.error().message();
    return out;
  }
  for (const mutants::Mutant& mutant : scenario.mutants->applied) {
    out["mutants"].push_back({{"mutant", mutant.name},
                              {"of", mutant.subject},
                              {"about", mutant.about},
                              {"verdict", to_string(mutant.verdict)},
                              {"failed_checks", mutant.failed_checks}});
  }
  out["not_applied"] = nlohmann::json::array();
  for (const mutants::UnappliedMutant& mutant : scenario.mutants->not_applied)
    out["not_applied"].push_back({{"mutant", mutant.name}, {"of", mutant.subject}, {"reason", mutant.reason}});
  return out;
}

std::string mutants_text(const MutatedScenario& scenario) {
  if (!scenario.mutants) return fmt::format("{:56} not tested: {}\n", scenario.name(), scenario.mutants.error());
  std::string text =
      fmt::format("{:56} {:3} killed, {} survived\n", scenario.name(), scenario.killed(), scenario.survived());
  for (const mutants::Mutant& mutant : scenario.mutants->applied) {
    if (mutant.killed()) continue;
    text += fmt::format("  survived: {}, {}: {} (verdict: {}); {}\n", mutant.subject, mutant.name, mutant.about,
                        to_string(mutant.verdict), mutant.advice);
  }
  for (const mutants::UnappliedMutant& mutant : scenario.mutants->not_applied)
    text += fmt::format("  not applied: {}, {}: {}\n", mutant.subject, mutant.name, mutant.reason);
  return text;
}

}  // namespace

int mutants_command(const SelftestCommandOptions& options) {
  const Instant started = now();
  auto scenarios = scenarios_to_mutate(options);
  if (!scenarios) return report_error(scenarios.error());
  mutate_all(*scenarios, options.jobs);
  if (interrupted()) return exit_code_of(ErrorKind::kInterrupted);
  std::ptrdiff_t killed = 0;
  std::ptrdiff_t survived = 0;
  std::ptrdiff_t untested = 0;
  std::size_t not_applied = 0;
  nlohmann::json out = nlohmann::json::array();
  std::string text;
  for (const MutatedScenario& scenario : *scenarios) {
    killed += scenario.killed();
    survived += scenario.survived();
    untested += scenario.mutants ? 0 : 1;
    not_applied += scenario.mutants ? scenario.mutants->not_applied.size() : 0;
    out.push_back(mutants_json(scenario));
    text += mutants_text(scenario);
  }
  text +=
      fmt::format("{} mutants killed, {} survived in {} scenarios; {} not tested; {} mutants not applied; {}", killed,
                  survived, std::ssize(*scenarios) - untested, untested, not_applied, human(now() - started));
  std::puts(options.common.json ? out.dump(2).c_str() : text.c_str());
  if (survived > 0) return exit_code(Judgement::kFail);
  return exit_code(untested > 0 ? Judgement::kInconclusive : Judgement::kPass);
}

}  // namespace chamber
