#include "scenarios/words/cell_stack.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "fixtures/platform/files/team_files.h"
#include "fixtures/registry/registry.h"
#include "fixtures/service/file/stored_secrets.h"
#include "fixtures/service/host_programs.h"
#include "harness/base/home.h"
#include "harness/base/text.h"
#include "harness/cell/target_list.h"
#include "harness/process/view/needed_paths.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/words/shared_hosts.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

Result<void> add_instance(const ResolvedComponent& component, TeamsFiles files, chamber::Stack& cell) {
  const Definition* const definition = find_definition(definitions(), component.name);
  if (definition == nullptr) return fail(ErrorKind::kInput, "there is no component {}", component.name);
  const ComponentSpec& spec = definition->spec;
  Instance instance{.nodes = static_cast<int>(*component.nodes),
                    .engine = *component.engine,
                    .settings = component.settings,
                    .declaration = component.declaration};
  if (!component.version.source.is_default())
    cell.versions[server_of_engine(spec, *component.engine)] = *component.version;
  for (const std::string& server : spec.version_settings) {
    if (const auto version = CHAMBER_TRY(component.settings.maybe<std::string>(server)))
      cell.versions[server] = *version;
  }
  const auto broken = CHAMBER_TRY(component.settings.maybe<std::string>("broken"));
  if (broken && *broken != kNotBroken) cell.broken[component.name] = *broken;
  if (CHAMBER_TRY(component.settings.maybe<bool>("can_lose_power")).value_or(false))
    cell.loses_power.insert(component.name);
  if (CHAMBER_TRY(component.settings.maybe<bool>("can_limit_memory")).value_or(false))
    cell.limits_memory.insert(component.name);
  for (const char* const taken : {"broken", "can_lose_power", "can_limit_memory", kRpo})
    instance.settings.all().erase(taken);
  // A stored plan may have been edited.
  for (const ParameterSpec& setting : spec.settings) {
    const auto* const given = instance.settings.find(setting.name);
    if (given == nullptr || !setting.fallback || given->value.index() == setting.fallback->index()) continue;
    return fail(ErrorKind::kInput, "stack.{}.{} has a value of the wrong type", component.name, setting.name);
  }
  if (files == TeamsFiles::kRead && component.declaration) {
    for (const std::string& name : service::users_variables(*component.declaration)) {
      if (const char* const value = std::getenv(name.substr(service::kUsersVariable.size()).c_str()))
        instance.settings.set(name, {std::string(value), {}});
    }
  }
  if (files == TeamsFiles::kRead && definition->read_files != nullptr)
    CHAMBER_CHECK(definition->read_files(instance.settings));
  cell.instances[component.name] = std::move(instance);
  return {};
}

bool requires_capability(const FaultEntry& fault, Capability capability) {
  return standard_vocabulary().fault_requires(*fault.kind, capability);
}

std::set<std::string, std::less<>> targeted_components(const FaultEntry& fault) {
  std::set<std::string, std::less<>> components;
  if (!fault.target) return components;
  for (const std::string& member : targets_in(**fault.target)) components.insert(component_named_by(member));
  return components;
}

// The plan's `directories`, the programs whose paths its commands have, and the project's virtual environment.
Result<std::vector<std::string>> paths_of_commands(const Plan& plan, const std::filesystem::path& project) {
  NeededPaths needed(project);
  for (const Located<std::string>& directory : plan.directories)
    needed.add(CHAMBER_TRY(service::listed_directory(directory, project)));
  for (const WrittenCommand& command : commands_in(plan)) {
    std::string text = *command.text;
    const auto is_one_of = [](std::string_view signs) { return [signs](char one) { return signs.contains(one); }; };
    std::ranges::replace_if(text, is_one_of("'\"<>!)#"), ' ');
    std::ranges::replace_if(text, is_one_of(";|&("), '\n');
    for (const std::string& line : text::lines(text)) {
      std::istringstream words(line);
      bool is_first = true;
      for (std::string word; words >> word;
           is_first = word == "exec" || word == "if" || word == "then" || word == "do") {
        // An argument may be data that happens to be executable.
        const std::filesystem::path path(word);
        if (path.has_parent_path() && (is_first || path.parent_path().filename() == "bin")) needed.add_program(word);
        if (word.ends_with("/bin/activate")) needed.add_program(path.parent_path() / "python");
      }
    }
  }
  if (!project.empty()) needed.add_program(".venv/bin/python");
  return needed.paths();
}

}  // namespace

Result<chamber::Stack> cell_stack(const ResolvedStack& stack, TeamsFiles files) {
  chamber::Stack cell;
  cell.profile = *stack.profile;
  cell.is_fast = *stack.tuning == kFast;
  cell.kubernetes_nodes = static_cast<int>(*stack.kubernetes_nodes);
  if (stack.kubernetes_zones) cell.kubernetes_zones = static_cast<int>(**stack.kubernetes_zones);
  if (stack.kubernetes_version) cell.versions["kubernetes"] = **stack.kubernetes_version;
  if (stack.own_files) cell.team = *stack.own_files;
  if (stack.own_files && files == TeamsFiles::kRead)
    cell.team = CHAMBER_TRY(with_contents(service::repository_root().value_or(""), *stack.own_files));
  for (const ResolvedComponent& component : stack.components) CHAMBER_CHECK(add_instance(component, files, cell));
  for (auto& [name, instance] : cell.instances) {
    const auto& servers = find_definition(definitions(), name)->servers;
    const std::vector engine{ServerNeed{{instance.engine}}};
    instance.servers = servers != nullptr ? servers(cell) : engine;
  }
  return cell;
}

Result<chamber::Stack> cell_stack(const Plan& plan, TeamsFiles files) {
  chamber::Stack cell = CHAMBER_TRY(cell_stack(plan.stack, files));
  cell.loses_power.merge(losing_power(plan));
  cell.limits_memory.merge(limited_in_memory(plan));
  cell.upgrades = upgrades_of(plan);
  if (!has_commands(plan)) return cell;
  for (const auto& [host, node] : plan.hosts) cell.team.names[host] = *node;
  add_operator_node(cell);
  if (files == TeamsFiles::kRead)
    cell.operator_node->shown = CHAMBER_TRY(paths_of_commands(plan, cell.operator_node->project));
  return cell;
}

void add_operator_node(chamber::Stack& cell) {
  OperatorNeed need{.servers = {}, .project = service::repository_root().value_or("").string()};
  need.keep_program = program_file().parent_path() / "chamber-keep";
  need.shown = NeededPaths(need.project).paths();
  for (const auto& [name, instance] : cell.instances) {
    const auto servers = find_definition(definitions(), name)->for_operator.servers;
    if (servers != nullptr) std::ranges::move(servers(cell), std::back_inserter(need.servers));
  }
  cell.operator_node = std::move(need);
}

std::set<std::string, std::less<>> losing_power(const Plan& plan) {
  std::set<std::string, std::less<>> components;
  for (const FaultEntry& fault : plan.faults) {
    if (!requires_capability(fault, Capability::kPowerLoss) && !requires_capability(fault, Capability::kDiskFaults))
      continue;
    for (const std::string& component : targeted_components(fault)) {
      components.insert(component);
      const std::vector<std::string> nodes = node_names(component, static_cast<int>(plan.stack.nodes(component)));
      for (const std::string& node : with_nodes_on_their_hosts(plan, fault, nodes))
        components.insert(component_named_by(node));
    }
  }
  return components;
}

std::set<std::string, std::less<>> limited_in_memory(const Plan& plan) {
  std::set<std::string, std::less<>> components;
  for (const FaultEntry& fault : plan.faults) {
    if (requires_capability(fault, Capability::kMemoryLimits)) components.merge(targeted_components(fault));
  }
  return components;
}

std::string exchanged_server(std::string_view component) {
  const ComponentSpec* const spec = standard_vocabulary().component(component);
  return spec == nullptr ? "" : spec->upgraded_server;
}

std::set<std::string, std::less<>> upgrades_of(const Plan& plan) {
  std::set<std::string, std::less<>> servers;
  for (const FaultEntry& fault : plan.faults) {
    const auto to = fault.parameters.maybe<std::string>("to");
    if (!to || !*to) continue;
    const FaultSpec* const spec = standard_vocabulary().fault(*fault.kind);
    if (spec != nullptr && !spec->upgraded_server.empty()) servers.insert(spec->upgraded_server + "@" + **to);
    if (*fault.kind != "upgrade" || !fault.target) continue;
    // The members of a list are of one component here (scenarios/language/validate.cc).
    const std::string server = exchanged_server(component_named_by(targets_in(**fault.target).front()));
    if (!server.empty()) servers.insert(fmt::format("{}@{}", server, **to));
  }
  return servers;
}

}  // namespace chamber::language
