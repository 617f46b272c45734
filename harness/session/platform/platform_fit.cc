#include "harness/session/platform/platform_fit.h"

#include <algorithm>
#include <array>
#include <map>

#include "fixtures/broken/breakages.h"
#include "harness/cell/target_list.h"
#include "scenarios/language/cell_stack.h"

namespace chamber {
namespace {

// What asks of their nodes, or of what is behind them, what only those that we made have.
constexpr std::array kNeedsOurs{
    "vault.audited",           "vault.static_login",         "vault.database_credentials", "vault.block-audit",
    "vault.rotate-audit",      "vault.rotate-static-role",   "vault.rotate-database-root", "vault.watch-passwords",
    "vault.restore",           "vault.try-access",           "vault.short-certificates",   "vault.watch-certificates",
    "objectstore.rotate-keys", "postgres.reload-certificate"};

constexpr std::array kOfDatabaseEngine{"vault.static_login", "vault.database_credentials", "vault.rotate-static-role",
                                       "vault.rotate-database-root", "vault.watch-passwords"};

// Whether a target, or any member of a list, is of this component or role.
bool aims_at(const std::string& target, const std::string& what) {
  return std::ranges::any_of(targets_in(target), [&](const std::string& member) { return member.starts_with(what); });
}

// The first fault that is of this component or role, or is aimed at it; empty: none is.
std::string fault_of(const language::Plan& plan, const std::string& what) {
  for (const language::FaultEntry& fault : plan.faults) {
    const std::string to = fault.parameters.maybe<std::string>("to").value_or(std::nullopt).value_or("");
    if (fault.kind->starts_with(what) || (fault.target && aims_at(**fault.target, what)) || aims_at(to, what)) {
      return fault.name();
    }
  }
  return "";
}

std::string why_not_with_database(const FoundComponent& found, const language::Plan& plan) {
  std::vector<std::string> lacks{"loadbalancer", "dcs"};
  if (!found.has_patroni) lacks.insert(lacks.end(), {"postgres.sync", "postgres.switchover"});
  for (const std::string& what : lacks) {
    const std::string fault = fault_of(plan, what);
    if (!fault.empty()) return fmt::format("{} needs what their postgres doesn't have: {}", fault, what);
  }
  if (found.has_patroni || found.failover_s > 0 || fault_of(plan, "postgres").empty()) return "";
  return "nothing tells how long a failover of theirs may take; write `postgres: {failover: 60s}` into the platform "
         "file";
}

std::string word_that_needs_ours(const FoundComponent& found, const language::Plan& plan) {
  const auto needs_ours = [&](const std::string& name) {
    if (name.starts_with("platform.")) return true;
    if (found.component == "postgres" && std::ranges::find(kOfDatabaseEngine, name) != kOfDatabaseEngine.end())
      return true;
    return name.starts_with(found.component + ".") && std::ranges::find(kNeedsOurs, name) != kNeedsOurs.end();
  };
  for (const language::CheckEntry& check : plan.checks) {
    if (check.kind == "disk_use" && *check.subject == found.component) return check.kind;
  }
  for (const language::LoadEntry& load : plan.load) {
    if (needs_ours(*load.workload)) return *load.workload;
  }
  for (const language::FaultEntry& fault : plan.faults) {
    if (needs_ours(*fault.kind)) return *fault.kind;
    const bool replaces =
        *fault.kind == "drain" || (fault.kind->ends_with("_pod") && aims_at(**fault.target, found.component));
    if (replaces && !found.pods.front().has_successors()) return *fault.kind;
  }
  return "";
}

// Theirs is as they configured it: what the plan asks of ours must be what it asks of any.
std::string setting_of_ours(const FoundComponent& found, const language::Plan& plan) {
  const language::ResolvedComponent* const asked = plan.stack.find(found.component);
  if (asked == nullptr) return "";
  const auto differs = [&](const std::string& name, const std::string& text) {
    if (found.component == "vault") {
      return (name == "seal" && text != "shamir") || (name == "certificates" && text != "authority") ||
             (name == "backups" && text == "true");
    }
    if (found.component != "postgres") return false;
    if (name == "patroni") return true;
    const document::Parameters usual = PostgresSettings::table().write({});
    const auto* const value = usual.find(name);
    return value != nullptr && document::to_text(value->value) != text;
  };
  for (const auto& [name, value] : asked->settings.all()) {
    const std::string text = document::to_text(value.value);
    if (!differs(name, text)) continue;
    const bool is_set = value.source.text().starts_with("--set");
    return fmt::format("stack.{0}.{1} is {2}, and their {0} is as they configured it{3}", found.component, name, text,
                       is_set ? "; leave that --set out, or in a matrix take `environment: [as-written]`" : "");
  }
  return "";
}

// What may be lost of so many is what the plan is about.
std::string other_number(const FoundComponent& found, const language::Plan& plan) {
  const auto nodes = static_cast<std::size_t>(plan.stack.nodes(found.component));
  if (found.component == "vault" || nodes == found.pods.size() || fault_of(plan, found.component).empty()) return "";
  return fmt::format("stack.{0}.nodes is {1}, and theirs has {2}; `--set stack.{0}.nodes={2}` runs it with these",
                     found.component, nodes, found.pods.size());
}

// Whether what a broken form sets would leave theirs as it is: nothing would be broken, and the checks blamed.
bool misses_theirs(const FoundComponent& found, const std::string& assignment) {
  if (found.component == "postgres" && assignment.starts_with("stack.loadbalancer.")) return true;
  const std::string start = "stack." + found.component + ".";
  if (!assignment.starts_with(start)) return false;
  const std::size_t is = assignment.find('=');
  const std::string key = assignment.substr(start.size(), is - start.size());
  const std::string value = assignment.substr(is + 1);
  if (key == "nodes") return value != std::to_string(found.pods.size());
  if (key == "broken") {
    const Breakage* const breakage = find_breakage(found.component, value);
    return breakage != nullptr && breakage->by == BrokenBy::kConfiguration;
  }
  // The harness does these itself, by Vault's API.
  if (key == "threshold" || key == "shares") return !found.login.secret.empty();
  return key != "attended" && key != "root_revoked";
}

std::string why_not_broken(const FoundComponent& found, const language::Plan& plan) {
  if (!plan.is_broken || !plan.fails_when) return "";
  for (const std::string& assignment : *plan.fails_when->set) {
    if (!misses_theirs(found, assignment)) continue;
    return fmt::format(
        "its broken form sets {}, which does not reach their {}; make that mistake in their values, and run it without "
        "--broken",
        assignment, found.component);
  }
  return "";
}

// The component that a verdict on this target, workload, action or role is about; empty for any other name. Supporting
// servers count as the component that they support.
std::string component_judged_by(const std::string& name) {
  static const std::map<std::string, std::string> kComponents = {
      {"vault", "vault"},       {"application", "vault"},     {"transit", "vault"},
      {"kms", "vault"},         {"postgres", "postgres"},     {"dcs", "postgres"},
      {"identity", "identity"}, {"loadbalancer", "postgres"}, {"objectstore", "objectstore"}};
  const auto found = kComponents.find(component_named_by(name));
  return found == kComponents.end() ? "" : found->second;
}

bool may_test_built_in(const TeamPlatform& platform, const std::string& component) {
  return std::ranges::find(platform.built_in, component) != platform.built_in.end();
}

// A plan, split by whether a verdict on the platform may rest on each part.
struct Scope {
  language::Plan plan;                         // without the loads and checks of other components
  std::vector<std::string> omitted_checks;     // "latency identity.token"
  std::map<std::string, std::string> faulted;  // other components that a fault hits, each with the first such fault
  std::map<std::string, std::string> omitted;  // other components, each with its first omitted load or check
};

Scope scope_of(const TeamPlatform& platform, const language::Plan& plan) {
  const std::vector<const FoundComponent*> tested = tested_by(platform, plan);
  // Notes the component of `name` in `into` unless the verdict may be about it.
  const auto is_other = [&](const std::string& name, const std::string& cause,
                            std::map<std::string, std::string>& into) {
    const std::string component = component_judged_by(name);
    const bool is_theirs = std::ranges::find(tested, component, &FoundComponent::component) != tested.end();
    if (component.empty() || is_theirs || may_test_built_in(platform, component)) return false;
    into.emplace(component, cause);
    return true;
  };
  Scope scope{.plan = plan, .omitted_checks = {}, .faulted = {}, .omitted = {}};
  for (const language::FaultEntry& fault : plan.faults) {
    for (const std::string& name : targets_in(fault.target ? **fault.target : *fault.kind)) {
      is_other(name, "the fault " + fault.name(), scope.faulted);
    }
  }
  std::erase_if(scope.plan.load, [&](const language::LoadEntry& load) {
    return is_other(*load.workload, "the load " + *load.name(), scope.omitted);
  });
  std::erase_if(scope.plan.checks, [&](const language::CheckEntry& check) {
    const auto load = std::ranges::find_if(plan.load, [&](const auto& one) { return *one.name() == *check.subject; });
    const std::string name = check.kind + " " + *check.subject;
    if (!is_other(load == plan.load.end() ? *check.subject : *load->workload, "the check " + name, scope.omitted)) {
      return false;
    }
    scope.omitted_checks.push_back(name);
    return true;
  });
  return scope;
}

// Whether the rest still tests the scenario's guarantee. The checks of its broken variant tell which ones are central.
bool keeps_its_purpose(const Scope& scope) {
  if (scope.plan.load.empty() || scope.plan.checks.empty()) return false;
  if (!scope.plan.fails_when) return true;
  return std::ranges::all_of(*scope.plan.fails_when->checks, [&](const std::string& central) {
    const auto is_meant = [&](const std::string& check) { return language::names_check(central, check); };
    return std::ranges::none_of(scope.omitted_checks, is_meant) ||
           std::ranges::any_of(scope.plan.checks,
                               [&](const auto& check) { return is_meant(check.kind + " " + *check.subject); });
  });
}

// A verdict about a built-in component would be taken for one about the team's platform.
std::string why_not_built_in(const TeamPlatform& platform, const language::Plan& plan) {
  const Scope scope = scope_of(platform, plan);
  std::map<std::string, std::string> needed = scope.faulted;
  if (needed.empty() && !keeps_its_purpose(scope)) needed = scope.omitted;
  if (needed.empty()) return "";
  std::vector<std::string> reasons;
  std::vector<std::string> allowed = platform.built_in;
  for (const auto& [component, cause] : needed) {
    reasons.push_back(fmt::format("the built-in {} ({})", component, cause));
    allowed.push_back(component);
  }
  return fmt::format(
      "the verdict would be about {}, not about the platform; `chamber doctor --on` shows what was detected. To test "
      "built-in components too, write `test_built_in: [{}]` in the platform file",
      fmt::join(reasons, " and "), fmt::join(allowed, ", "));
}

// A pass would be taken for one of theirs.
std::string why_not_theirs(const TeamPlatform& platform, const std::vector<const FoundComponent*>& tested,
                           const language::Plan& plan) {
  if (tested.empty() && platform.built_in.empty()) return "nothing of theirs would be tested by it";
  for (const FoundComponent& found : platform.components) {
    const auto count = std::ranges::count(tested, found.component, &FoundComponent::component);
    if (count > 1)
      return fmt::format("there are {0} of {1}; write `{1}: {{pods: LABEL=VALUE}}` for one", count, found.component);
    const std::string fault = fault_of(plan, found.component);
    if (count == 0 && !fault.empty() && !may_test_built_in(platform, found.component))
      return fmt::format("{} would hurt our {}, and not theirs", fault, found.component);
  }
  return "";
}

}  // namespace

TeamPlatform as_in_cell(TeamPlatform platform, const Stack& stack) {
  for (FoundComponent& component : platform.components) component.replaces_ours = takes_place(component, stack);
  return platform;
}

std::vector<const FoundComponent*> tested_by(const TeamPlatform& platform, const language::Plan& plan) {
  std::vector<const FoundComponent*> tested;
  const auto stack = language::cell_stack(plan);
  if (!stack) return tested;  // who opens the cell says what is wrong
  for (const FoundComponent& component : platform.components) {
    if (takes_place(component, *stack)) tested.push_back(&component);
  }
  return tested;
}

std::vector<Clue> omit_built_in(const TeamPlatform& platform, language::Plan& plan) {
  Scope scope = scope_of(platform, plan);
  plan = std::move(scope.plan);
  std::vector<Clue> notes;
  for (const auto& [component, first] : scope.omitted) {
    notes.push_back({fmt::format("{0} is built in, so its loads and checks are omitted, such "
                                 "as {1}; `test_built_in: [{0}]` keeps them",
                                 component, first),
                     platform.file});
  }
  return notes;
}

std::string why_not_on(const TeamPlatform& platform, const language::Plan& plan) {
  if (*plan.stack.kubernetes_nodes > platform.kubernetes_nodes) {
    return fmt::format("it takes more Kubernetes nodes; write `kubernetes: {{nodes: {}}}` into the platform file",
                       *plan.stack.kubernetes_nodes);
  }
  const std::vector<const FoundComponent*> tested = tested_by(platform, plan);
  if (std::string why = why_not_theirs(platform, tested, plan); platform.whole && !why.empty()) return why;
  for (const FoundComponent* const found : tested) {
    if (plan.stack.nodes("metrics") > 0)
      return fmt::format("metrics needs the {} that chamber sets up", found->component);
    if (const std::string word = word_that_needs_ours(*found, plan); !word.empty()) {
      return fmt::format("{} needs the {} that chamber sets up", word, found->component);
    }
    if (std::string why = why_not_broken(*found, plan); !why.empty()) return why;
    if (std::string why = setting_of_ours(*found, plan); !why.empty()) return why;
    if (std::string why = other_number(*found, plan); platform.whole && !why.empty()) return why;
    if (found->component != "postgres") continue;
    if (std::string why = why_not_with_database(*found, plan); !why.empty()) return why;
  }
  return platform.whole ? why_not_built_in(platform, plan) : "";
}

}  // namespace chamber
