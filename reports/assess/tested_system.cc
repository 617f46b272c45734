#include "reports/assess/tested_system.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "reports/answer/observations.h"
#include "reports/tested/tested.h"
#include "scenarios/language/plan.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

// Those that a request for this component passes, if the stack has them.
std::vector<std::string> components_on_path(const std::string& component, const TeamHosts& team) {
  if (component == "pooler") return {"pooler", "loadbalancer", "postgres"};  // house: the order of its clients' path
  const bool is_behind_balancer =
      std::ranges::contains(language::standard_vocabulary().component(component)->needs,
                            "loadbalancer") ||                 // house: too
      team.ports.contains("loadbalancer." + component);        // house: its ports say what it fronts
  if (is_behind_balancer) return {"loadbalancer", component};  // house: the same
  return {component};
}

ClientPath::Tier tier_of_component(const std::string& component, const TeamHosts& team, const matrix::Facts& facts) {
  ClientPath::Tier tier{component, {}};
  for (const std::string& engine : facts.engines) {
    if (engine.starts_with(component + ": ")) tier.title = spoken_list(servers_of_engine(engine));
  }
  for (std::int64_t i = 0; i < facts.setup.nodes.at(component); ++i) {
    const std::string node = fmt::format("{}-{}", component, i);
    std::vector<std::string> names = team.names_of(node);
    if (names.empty() && team.nodes.contains(node)) names = team.nodes.at(node);
    tier.hosts.push_back(names.empty() ? node : names.front());
  }
  return tier;
}

}  // namespace

std::string ClientPath::text() const {
  const auto text_of_tier = [](const Tier& tier) {
    return fmt::format("{} ({})", tier.title, fmt::join(tier.hosts, ", "));
  };
  std::string line = "Clients";
  for (const Tier& tier : tiers) line += " → " + text_of_tier(tier);
  std::vector<std::string> others;
  std::ranges::transform(behind, std::back_inserter(others), text_of_tier);
  return others.empty() ? line : line + ", with " + spoken_list(others);
}

ClientPath client_path(const language::Plan& plan, const matrix::Facts& facts) {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  const language::WorkloadSpec* const load = plan.load.empty() ? nullptr : vocabulary.workload(*plan.load[0].workload);
  if (load == nullptr || !facts.setup.nodes.contains(load->component)) return {};
  const TeamHosts team = plan.stack.own_files.value_or(TeamHosts());
  std::vector<std::string> passed = components_on_path(load->component, team);
  std::erase_if(passed, [&](const std::string& one) { return !facts.setup.nodes.contains(one); });
  ClientPath path{passed.back()};
  for (const std::string& component : passed) {
    ClientPath::Tier tier = tier_of_component(component, team, facts);
    if (team.ports.contains(component + ".pooler")) path.tiers.push_back({"PgBouncer", tier.hosts});
    path.tiers.push_back(std::move(tier));
  }
  for (const std::string& need : vocabulary.component(path.service)->needs) {
    if (facts.setup.nodes.contains(need) && !std::ranges::contains(passed, need))
      path.behind.push_back(tier_of_component(need, team, facts));
  }
  return path;
}

}  // namespace chamber
