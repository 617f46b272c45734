// A resolved stack: its components by name, each with its node count and settings. scenarios/words/cell_stack.h makes
// it from a scenario.
#pragma once

#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/result.h"
#include "harness/cell/declaration.h"
#include "harness/cell/team_hosts.h"
#include "harness/document/parameters.h"

namespace chamber {

// Servers that run in one container, by their names in the catalogue of servers.
struct ServerNeed {
  std::vector<std::string> names;
  std::string stand_in = {};  // a server that will do where the first cannot be had

  [[nodiscard]] bool operator==(const ServerNeed&) const = default;
};

struct Instance {
  int nodes = 1;
  std::string engine = {};
  document::Parameters settings = {};  // one that is missing has its default
  std::vector<ServerNeed> servers = {};
  std::optional<Declaration> declaration = {};  // of a team's own service
};

// What the node that runs a scenario's own commands is made of: operator_node.h.
struct OperatorNeed {
  std::vector<std::string> servers;     // that have the programs for the stack's components
  std::string project;                  // the directory that contains .chamber; empty: there is none
  std::vector<std::string> shown = {};  // further paths of this machine that the commands read
  std::string keep_program = {};        // chamber-keep on this machine
};

struct Stack {
  std::string profile = "custom";  // or "production", "minimal"
  std::map<std::string, Instance, std::less<>> instances = {};
  // The servers that must have a version or be of a series ("15"): {"vault", "1.21.1"}. The others: any that will do.
  std::map<std::string, std::string, std::less<>> versions = {};

  // Where nodes are pods: how many Kubernetes nodes these are spread over. With one it is the control-plane node; with
  // more there is one of those beside them, without pods.
  int kubernetes_nodes = 1;
  int kubernetes_zones = 0;  // 0: each of them is a zone of its own

  // Components whose nodes get disks that can lose their power.
  std::set<std::string, std::less<>> loses_power = {};

  // Components whose nodes get memory of their own, which can be limited.
  std::set<std::string, std::less<>> limits_memory = {};

  // Versions that nodes are to go on with while the cell lives, as the catalogue of servers knows them:
  // "vault@1.21.1".
  std::set<std::string, std::less<>> upgrades = {};

  // Components that break their promises on purpose, and how: names of fixtures/broken/breakages.h.
  std::map<std::string, std::string, std::less<>> broken = {};

  std::optional<OperatorNeed> operator_node = {};

  // `tuning: fast`. Otherwise a server is given only the timeouts and limits that its settings have.
  bool is_fast = true;

  TeamHosts team = {};

  [[nodiscard]] bool is_broken(std::string_view component, std::string_view how) const {
    const auto found = broken.find(component);
    return found != broken.end() && found->second == how;
  }

  // 0 when the stack leaves the component out.
  [[nodiscard]] int nodes(std::string_view component) const;

  // T has a SettingsTable and names its component. The defaults when the stack leaves that out.
  template <typename T>
  [[nodiscard]] T settings() const {
    const auto found = instances.find(T::kComponent);
    return found == instances.end() ? T() : T::table().read(found->second.settings);
  }

  // How the catalogue of servers knows it: "vault", or "vault@1.21.1" where the version is asked for.
  [[nodiscard]] std::string server(std::string_view name) const;
  // Of all components, each once.
  [[nodiscard]] std::vector<ServerNeed> servers() const;
};

// Both ways, without loss: how a stack gets into its cell.
[[nodiscard]] nlohmann::json to_json(const Stack& stack);
[[nodiscard]] Result<Stack> stack_from_json(const nlohmann::json& text);

}  // namespace chamber
