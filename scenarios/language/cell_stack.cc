#include "scenarios/language/cell_stack.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "fixtures/broken/breakages.h"
#include "harness/cell/target_list.h"
#include "harness/document/parse.h"

namespace chamber::language {
namespace {

// The faults that take a disk of ours (harness/disk).
constexpr std::array kOnDisks{"lose_power", "fill_disk", "stall_disk", "fail_disk"};

// The settings of a component, when the stack has it.
template <typename T>
Result<void> take_settings(const ResolvedStack& stack, std::string_view component, T& settings) {
  const ResolvedComponent* const found = stack.find(component);
  if (found != nullptr) settings = CHAMBER_TRY(T::table().read(found->settings));
  return {};
}

// In place of the name of a team's file what stands in it: the cell may not see the file.
Result<void> read_teams_file(const ResolvedStack& stack, std::string_view name, std::string& setting) {
  if (setting == MetricsSettings::kNoFile) return {};
  const auto* const written = stack.find("metrics")->settings.find(name);
  const std::filesystem::path file = std::filesystem::path(written->source.file()).parent_path() / setting;
  setting = CHAMBER_TRY(document::read_text(file).context(written->source.text()));
  if (name != "dashboard") return {};
  try {
    setting = nlohmann::json::parse(setting).dump();
  } catch (const nlohmann::json::parse_error& problem) {
    const std::string_view before = std::string_view(setting).substr(0, problem.byte - 1);
    return fail(ErrorKind::kInput, "{}:{}:{}: this is no JSON; right would be a dashboard as Grafana exports it",
                file.string(), std::ranges::count(before, '\n') + 1, before.size() - before.rfind('\n'));
  }
  return {};
}

std::set<std::string, std::less<>> targeted_components(const FaultEntry& fault) {
  std::set<std::string, std::less<>> components;
  if (!fault.target) return components;
  for (const std::string& member : targets_in(**fault.target)) components.insert(component_named_by(member));
  return components;
}

}  // namespace

Result<chamber::Stack> cell_stack(const ResolvedStack& stack, TeamsFiles files) {
  chamber::Stack cell;
  cell.profile = *stack.profile;
  cell.kubernetes_nodes = static_cast<int>(*stack.kubernetes_nodes);
  if (stack.kubernetes_version) cell.versions["kubernetes"] = **stack.kubernetes_version;
  const std::array<std::pair<const char*, int*>, 10> counts = {{{"vault", &cell.vault},
                                                                {"postgres", &cell.postgres},
                                                                {"dcs", &cell.dcs},
                                                                {"loadbalancer", &cell.loadbalancer},
                                                                {"identity", &cell.identity},
                                                                {"objectstore", &cell.objectstore},
                                                                {"transit", &cell.transit},
                                                                {"kms", &cell.kms},
                                                                {"application", &cell.application},
                                                                {"metrics", &cell.metrics}}};
  for (const auto& [name, count] : counts) *count = static_cast<int>(stack.nodes(name));
  for (const ResolvedComponent& component : stack.components) {
    if (component.version.source.is_default()) continue;
    // The servers are named as the engines are. Of the identity provider the real one is meant, unless the stand-in was
    // asked for.
    cell.versions[*component.engine == "auto" ? "zitadel" : *component.engine] = *component.version;
  }
  if (const ResolvedComponent* const postgres = stack.find("postgres")) {
    const auto patroni = CHAMBER_TRY(postgres->settings.maybe<std::string>("patroni"));
    if (patroni) cell.versions["patroni"] = *patroni;
  }
  CHAMBER_CHECK(take_settings(stack, "vault", cell.vault_settings));
  CHAMBER_CHECK(take_settings(stack, "postgres", cell.postgres_settings));
  CHAMBER_CHECK(take_settings(stack, "identity", cell.identity_settings));
  CHAMBER_CHECK(take_settings(stack, "loadbalancer", cell.loadbalancer_settings));
  CHAMBER_CHECK(take_settings(stack, "application", cell.application_settings));
  CHAMBER_CHECK(take_settings(stack, "metrics", cell.metrics_settings));
  if (files == TeamsFiles::kRead) {
    CHAMBER_CHECK(read_teams_file(stack, "rules", cell.metrics_settings.rules));
    CHAMBER_CHECK(read_teams_file(stack, "dashboard", cell.metrics_settings.dashboard));
  }
  if (const ResolvedComponent* const identity = stack.find("identity"))
    cell.identity_settings.engine = *identity->engine;
  for (const ResolvedComponent& component : stack.components) {
    const auto broken = CHAMBER_TRY(component.settings.maybe<std::string>("broken"));
    if (broken && *broken != kNotBroken) cell.broken[component.name] = *broken;
    const auto can_lose_power = CHAMBER_TRY(component.settings.maybe<bool>("can_lose_power"));
    if (can_lose_power.value_or(false)) cell.loses_power.insert(component.name);
    const auto can_limit_memory = CHAMBER_TRY(component.settings.maybe<bool>("can_limit_memory"));
    if (can_limit_memory.value_or(false)) cell.limits_memory.insert(component.name);
  }
  return cell;
}

Result<chamber::Stack> cell_stack(const Plan& plan, TeamsFiles files) {
  chamber::Stack cell = CHAMBER_TRY(cell_stack(plan.stack, files));
  cell.loses_power.merge(losing_power(plan));
  cell.limits_memory.merge(limited_in_memory(plan));
  cell.upgrades = upgrades_of(plan);
  return cell;
}

std::set<std::string, std::less<>> losing_power(const Plan& plan) {
  std::set<std::string, std::less<>> components;
  for (const FaultEntry& fault : plan.faults) {
    if (std::ranges::find(kOnDisks, *fault.kind) != kOnDisks.end()) components.merge(targeted_components(fault));
  }
  return components;
}

std::set<std::string, std::less<>> limited_in_memory(const Plan& plan) {
  std::set<std::string, std::less<>> components;
  for (const FaultEntry& fault : plan.faults) {
    if (*fault.kind == "limit_memory") components.merge(targeted_components(fault));
  }
  return components;
}

std::string exchanged_server(std::string_view component) {
  constexpr std::array<std::pair<std::string_view, const char*>, 4> kServers = {
      {{"vault", "vault"}, {"postgres", "patroni"}, {"objectstore", "minio"}, {"identity", "zitadel"}}};
  for (const auto& [name, server] : kServers) {
    if (name == component) return server;
  }
  return "";
}

std::set<std::string, std::less<>> upgrades_of(const Plan& plan) {
  std::set<std::string, std::less<>> servers;
  for (const FaultEntry& fault : plan.faults) {
    const auto to = fault.parameters.maybe<std::string>("to");
    if (!to || !*to) continue;
    if (*fault.kind == "postgres.upgrade") servers.insert("postgresql@" + **to);
    if (*fault.kind != "upgrade" || !fault.target) continue;
    // The members of a list are of one component here (scenarios/language/validate.cc).
    const std::string server = exchanged_server(component_named_by(**fault.target));
    if (!server.empty()) servers.insert(fmt::format("{}@{}", server, **to));
  }
  return servers;
}

}  // namespace chamber::language
