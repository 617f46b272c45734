// A stack, resolved: which components, how many nodes, with what settings. Written by scenarios/language from what the
// user wrote; read by fixtures/.
#pragma once

#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>

#include "harness/base/result.h"
#include "harness/cell/component_settings.h"

namespace chamber {

// A count of zero leaves the component out.
struct Stack {
  std::string profile;  // "production", "minimal", or "custom"
  int vault = 0;
  int postgres = 0;
  int dcs = 0;
  int loadbalancer = 0;
  int identity = 0;
  int objectstore = 0;
  VaultSettings vault_settings;
  PostgresSettings postgres_settings;
  IdentitySettings identity_settings;
  LoadBalancerSettings loadbalancer_settings;
  // The servers that must have a version or be of a series ("15"): {"vault", "1.21.1"}. The others: any that will do.
  std::map<std::string, std::string, std::less<>> versions;
  int transit = 0;  // the Vault that unseals the others
  int kms = 0;      // the key service that does
  int application = 0;
  ApplicationSettings application_settings = {};
  int metrics = 0;
  MetricsSettings metrics_settings = {};

  // How the catalogue of servers knows it: "vault", or "vault@1.21.1" where the version is asked for.
  [[nodiscard]] std::string server(std::string_view name) const;

  // Where nodes are pods: how many Kubernetes nodes these are spread over. With one it is the control-plane node; with
  // more there is one of those beside them, without pods.
  int kubernetes_nodes = 1;

  // Components whose nodes get disks that can lose their power.
  std::set<std::string, std::less<>> loses_power = {};

  // Components whose nodes get memory of their own, which can be limited.
  std::set<std::string, std::less<>> limits_memory = {};

  // Versions that nodes are to go on with while the cell lives, as the catalogue of servers knows them:
  // "vault@1.21.1".
  std::set<std::string, std::less<>> upgrades = {};

  // Components that break their promises on purpose, and how: names of fixtures/broken/breakages.h.
  std::map<std::string, std::string, std::less<>> broken = {};

  [[nodiscard]] bool is_broken(std::string_view component, std::string_view how) const {
    const auto found = broken.find(component);
    return found != broken.end() && found->second == how;
  }

  [[nodiscard]] static Stack production() { return {"production", 3, 3, 3, 2, 2, 4, {}, {}, {}, {}, {}}; }
  [[nodiscard]] static Stack minimal() { return {"minimal", 1, 1, 1, 1, 1, 1, {}, {}, {}, {}, {}}; }
};

// As it is on a substrate that may have a store for Patroni itself: the component dcs is left out where that is used.
[[nodiscard]] Stack settled(Stack stack, bool has_store);

// Both ways, without loss: how a stack gets into its cell.
[[nodiscard]] nlohmann::json to_json(const Stack& stack);
[[nodiscard]] Result<Stack> stack_from_json(const nlohmann::json& text);

}  // namespace chamber
