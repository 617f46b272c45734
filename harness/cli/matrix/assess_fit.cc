#include "harness/cli/matrix/assess_fit.h"

#include <algorithm>
#include <filesystem>

#include "harness/cell/target_list.h"
#include "scenarios/language/where.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// Those that its load uses and its faults hit.
std::vector<std::string> components_of_failure(const language::Plan& failure) {
  std::vector<std::string> names;
  for (const language::LoadEntry& load : failure.load) names.push_back(component_named_by(*load.workload));
  for (const language::FaultEntry& fault : failure.faults) {
    for (const std::string& one : targets_in(fault.target ? **fault.target : ""))
      names.push_back(component_named_by(one));
  }
  std::erase_if(names, [&](const std::string& name) { return failure.stack.find(name) == nullptr; });
  return names;
}

// False for one that cannot happen to the team: it is about Kubernetes on machines, or about a server that they lack.
Result<bool> has_meaning_on(const Target& target, const language::Plan& failure) {
  const SubstrateLimits& substrate = target.substrate();
  const language::Vocabulary& words = language::standard_vocabulary();
  if (!substrate.has(Capability::kPods)) {
    const auto lacking = language::unmet_capability(failure, words, substrate.capabilities(false));
    return lacking != Capability::kPods && lacking != Capability::kApiLinks;
  }
  // A partition leaves a pod's clients connected, so there `*-node-lost` stands for the loss of a host.
  if (failure.name->ends_with("-host-lost")) return false;
  if (!target.platform()) return true;
  const TeamPlatform team = CHAMBER_TRY(target.expected_platform(failure));
  return std::ranges::all_of(components_of_failure(failure), [&](const std::string& name) {
    if (language::replaced_on(substrate, failure.stack, words, name) != nullptr) return false;
    return !team.whole || std::ranges::contains(team.components, name, &FoundComponent::component) ||
           std::ranges::contains(team.built_in, name);
  });
}

}  // namespace

Result<void> fit_to_target(matrix::AssessRequest& request, const language::Catalogue& catalogue, Targets& targets) {
  // Planning reports a wrong --on, with advice.
  std::error_code error;
  if (names_platform(request.on) ? !std::filesystem::exists(request.on, error) : find_substrate(request.on) == nullptr)
    return {};
  if (!targets.contains(request.on)) targets.emplace(request.on, CHAMBER_TRY(Target::parse(request.on)));
  const Target& target = targets.at(request.on);
  request.monitoring = CHAMBER_TRY(target.monitoring());
  const language::Reader reader(language::standard_vocabulary());
  for (const language::CatalogueEntry& entry : catalogue.entries()) {
    if (entry.family + "/" != matrix::kAssessFamily) continue;
    const auto failure = language::make_plan(CHAMBER_TRY(catalogue.request(entry.family + "/" + entry.name)), reader);
    if (failure && !CHAMBER_TRY(has_meaning_on(target, *failure))) request.absent.insert(entry.name);
  }
  return {};
}

}  // namespace chamber
