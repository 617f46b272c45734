#include <map>
#include <mutex>

#include "fixtures/registry/registry.h"
#include "scenarios/language/invariant.h"
#include "scenarios/words/check_word.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

void add_targets_of_any(const ComponentSpec& component, std::vector<TargetSpec>& all) {
  const std::string& name = component.name;
  all.push_back({name + ".one", name, "One node, chosen by the run's seed."});
  all.push_back({name + ".all", name, "Every node."});
  if (component.production < 3) return;
  all.push_back({name + ".minority", name, "The largest minority of the nodes, chosen by the run's seed.", 3});
  all.push_back({name + ".majority", name, "The smallest majority of the nodes, chosen by the run's seed.", 3});
}

std::string why_no_page_is_repaired(const Parameters& parameters, Duration) {
  if (text_of(parameters, "how") == "damaged") return "";
  return "it verifies the repair of pages only with `how: damaged`; write that, or remove the check";
}

// Of the faults that belong to no component, few verify a guarantee.
void declare_findings(FaultSpec& fault) {
  if (fault.name == "upgrade" || fault.name == "evict_pod" || fault.name == "drain") return;
  fault.why_no_findings = fault.name == "fail_disk" ? why_no_page_is_repaired : never_has_findings;
}

Vocabulary collect_words() {
  Vocabulary words;
  words.targets = {{kClients, "", "The load's end of the links. Only `to` accepts it."}};
  words.faults = node_faults();
  for (FaultSpec& fault : pod_faults()) words.faults.push_back(std::move(fault));
  for (FaultSpec& fault : words.faults) declare_findings(fault);
  for (const Definition& definition : definitions()) {
    if (!definition.is_add_on()) words.components.push_back(definition.spec);
    words.targets.insert(words.targets.end(), definition.targets.begin(), definition.targets.end());
    words.budgets.insert(words.budgets.end(), definition.budgets.begin(), definition.budgets.end());
    words.tests.insert(words.tests.end(), definition.tests.begin(), definition.tests.end());
    for (const WorkloadDefinition& workload : definition.workloads) words.workloads.push_back(workload.spec);
    for (const ActionDefinition& action : definition.actions) words.faults.push_back(action.spec);
  }
  for (const ComponentSpec& component : words.components) add_targets_of_any(component, words.targets);
  for (const CheckWord& word : check_words()) words.checks.push_back(word.spec);
  return words;
}

}  // namespace

const Vocabulary& standard_vocabulary() {
  // One for each state of the registry, so that references to an earlier one stay valid.
  static std::map<const Definitions*, Vocabulary> made;
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  const auto [entry, is_new] = made.try_emplace(&definitions());
  if (is_new) entry->second = collect_words();
  return entry->second;
}

std::vector<std::string> components_that(bool (*holds)(const ComponentSpec& component)) {
  std::vector<std::string> names;
  for (const Definition& definition : definitions()) {
    if (holds(definition.spec)) names.push_back(definition.spec.name);
  }
  return names;
}

}  // namespace chamber::language
