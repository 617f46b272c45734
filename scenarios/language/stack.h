// The stack of a scenario, as written and resolved.
//
//   stack: production
//   stack: {vault: 3, postgres: {nodes: 3, replication: asynchronous}}
//   stack: {profile: production, postgres: {replication: asynchronous}}
//   stack: {profile: production, kubernetes: {nodes: 3}}
//   stack: {vault: 3, versions: current, tuning: fast}
//
// A stack that leaves a component out brings up what is named and what that needs (ComponentSpec::needs). How many
// nodes such a needed component has: as in `production` when the one that needs it has more than one node, else one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/vocabulary.h"

namespace chamber::language {

// A component as it was written: only what was.
struct ComponentEntry {
  document::Source source;
  std::optional<Located<std::int64_t>> nodes;
  std::optional<Located<std::int64_t>> tolerates;
  std::optional<Located<std::string>> engine;
  std::optional<Located<std::string>> version;
  Parameters settings;
};

// What the nodes are spread over where they are pods.
struct KubernetesEntry {
  Located<std::int64_t> nodes = {1, {}};
  std::optional<Located<std::string>> version = {};
  std::optional<Located<std::int64_t>> zones = {};
};

struct StackEntry {
  document::Source source;
  std::optional<Located<std::string>> profile;  // "minimal" or "production"
  std::optional<KubernetesEntry> kubernetes = {};
  std::map<std::string, ComponentEntry> components;
  std::optional<Located<std::string>> versions = {};  // "pinned" or "current"
  std::optional<Located<std::string>> tuning = {};    // tuning/tuning.h; none: fast
  std::optional<TeamHosts> own_files = {};            // an environment writes it
};

// Whether `versions: current` chose the value of this source.
[[nodiscard]] bool is_current_version(const document::Source& source);
// A team's service may be named `versions`, so the value decides what that key of a stack means.
[[nodiscard]] bool is_choice_of_versions(std::string_view key, const document::Node& value);
[[nodiscard]] document::Shape<std::string> versions_shape();
// A server is named like its engine. For "auto" it is the first real engine.
[[nodiscard]] std::string server_of_engine(const ComponentSpec& spec, const std::string& engine);

// A component with everything that wasn't written filled in.
struct ResolvedComponent {
  std::string name;
  Located<std::int64_t> nodes;
  Located<std::int64_t> tolerates;  // so many of its nodes may be hurt at once, and every promise is kept
  Located<std::string> engine;
  Located<std::string> version;  // "default": any that fixtures/servers.yaml allows
  Parameters settings;
  std::optional<Declaration> declaration = {};  // of a team's own service
};

struct ResolvedStack {
  Located<std::string> profile;               // "minimal", "production" or "custom"
  std::vector<ResolvedComponent> components;  // in the order of the vocabulary
  Located<std::int64_t> kubernetes_nodes = {1, {}};
  std::optional<Located<std::string>> kubernetes_version = {};
  std::optional<Located<std::int64_t>> kubernetes_zones = {};  // none: each Kubernetes node is a zone of its own
  Located<std::string> tuning = {"fast", {}};
  std::optional<std::string> environment = {};  // the name of the one that was applied
  std::optional<TeamHosts> own_files = {};      // of these components, without their contents

  // Null when the stack is without it.
  [[nodiscard]] const ResolvedComponent* find(std::string_view component) const;
  // 0 when the stack is without it.
  [[nodiscard]] std::int64_t nodes(std::string_view component) const;
};

[[nodiscard]] document::Shape<TeamHosts> own_files_shape();
[[nodiscard]] document::Shape<StackEntry> stack_shape(const Vocabulary& vocabulary);

// Fills in counts, needed components, engines, settings; adds a mistake where a component's rule is broken.
[[nodiscard]] ResolvedStack resolve_stack(const StackEntry& entry, const Vocabulary& vocabulary,
                                          document::Mistakes& mistakes);

// Rewrites the short forms of a stack ("production", "vault: 3") as the full ones, so that an override can set one
// setting of a component: --set stack.vault.performance_multiplier=5.
void expand_short_forms(document::Node& stack);

}  // namespace chamber::language
