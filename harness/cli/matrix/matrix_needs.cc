#include "harness/cli/matrix/matrix_needs.h"

#include "scenarios/language/cell_stack.h"
#include "scenarios/language/plan.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

struct CaseRun {
  language::Plan plan;
  std::string on;
};

Result<CaseRun> run_of_case(const matrix::Case& test, const language::Catalogue& catalogue) {
  language::PlanRequest request = CHAMBER_TRY(catalogue.request(test.arguments.front()));
  std::string on = kLocal;
  for (std::size_t i = 1; i + 1 < test.arguments.size(); ++i) {
    if (test.arguments[i] == "--set") request.overrides.push_back(test.arguments[i + 1]);
    if (test.arguments[i] == "--on") on = test.arguments[i + 1];
  }
  if (test.is_broken()) request.variant = language::Variant::kBroken;
  language::Plan plan = CHAMBER_TRY(language::make_plan(request, language::standard_vocabulary()));
  return CaseRun{std::move(plan), std::move(on)};
}

Result<void> can_carry(const matrix::Case& test, const language::Catalogue& catalogue, const CommonOptions& common,
                       ForeseenPlatforms& foreseen) {
  const CaseRun asked = CHAMBER_TRY(run_of_case(test, catalogue));
  CHAMBER_CHECK(require_possible(asked.on, asked.plan, foreseen));
  return require_machine(asked.on, CHAMBER_TRY(language::cell_stack(asked.plan)), common.servers);
}

void add_extra_servers(const Stack& stack, std::set<std::string>& servers) {
  for (const auto& versioned : stack.versions) {
    if (versioned.first != "kubernetes") servers.insert(stack.server(versioned.first));  // that one is a node image
  }
  servers.insert(stack.upgrades.begin(), stack.upgrades.end());
  if (stack.kms > 0) servers.insert(stack.server("local-kms"));
  if (stack.metrics > 0) {
    for (const char* const name : {"prometheus", "alertmanager", "blackbox-exporter"})
      servers.insert(stack.server(name));
  }
  const std::string& engine = stack.identity_settings.engine;
  if (stack.identity > 0 && engine != "auto") servers.insert(stack.server(engine));
}

}  // namespace

std::optional<std::string> why_not_here(const matrix::Case& test, const language::Catalogue& catalogue,
                                        const CommonOptions& common, ForeseenPlatforms& foreseen) {
  const Result<void> carried = can_carry(test, catalogue, common, foreseen);
  if (carried) return std::nullopt;
  // The other lines list the places that were searched.
  const std::string message = carried.error().message();
  return message.substr(0, message.find('\n'));
}

Result<std::set<std::string>> extra_servers(const matrix::Plan& plan, const language::Catalogue& catalogue) {
  std::set<std::string> servers;
  for (const matrix::Case& test : plan.cases) {
    if (test.cannot) continue;
    const CaseRun asked = CHAMBER_TRY(run_of_case(test, catalogue).context(test.id));
    if (asked.on != kLocal) continue;
    add_extra_servers(CHAMBER_TRY(language::cell_stack(asked.plan).context(test.id)), servers);
  }
  return servers;
}

}  // namespace chamber
