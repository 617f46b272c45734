// The `--set` arguments that put a scenario's stack into an environment and a configuration. Internal to this folder.
//
// The configuration takes precedence over the environment, and the scenario over both, except for `nodes`, `engine`
// and `version`. Maps are merged key by key.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "matrix/environment.h"

namespace chamber::matrix {

// The key of a stack that is not a component.
inline constexpr const char* kClusterKey = "kubernetes";

// The validated settings of an environment or a configuration.
struct Layer {
  std::string name;  // "the environment production"
  language::StackEntry stack = {};
};

// kInput, with the position, for a key or value that a stack does not take.
[[nodiscard]] Result<Layer> read_layer(std::string name, const Settings& settings,
                                       const document::Shape<language::StackEntry>& shape);

struct StackSetup {
  std::optional<std::string> profile;
  Components components = Components::kNamed;
  std::vector<Layer> layers;  // a later one takes precedence
  std::optional<std::string> versions = {};
};

// kInput when a layer breaks a component's rule without any scenario, and the other layer does not repair that.
[[nodiscard]] Result<void> check_component_rules(const StackSetup& setup, const language::Vocabulary& vocabulary);

// One value that a layer or the scenario writes.
struct WrittenValue {
  std::string owner;
  std::string path;  // "postgres.ttl", "postgres.parameters.work_mem"
  std::string value;

  // The line for plans and reports.
  [[nodiscard]] std::string not_applied(std::string_view why) const;
};

struct StackOverrides {
  std::vector<std::string> arguments;   // "stack.profile=minimal", "stack.vault.nodes=1"
  std::vector<std::string> overridden;  // one line for each value that lost to another
  std::vector<WrittenValue> applied;    // the values that hold, except those in maps
  // The node counts of the dependencies that no argument names. An argument that names one must also give its count,
  // because a named component has one node by default.
  std::map<std::string, std::int64_t> unnamed;
};

[[nodiscard]] StackOverrides stack_overrides(const language::StackEntry& written, const StackSetup& setup,
                                             const language::Vocabulary& vocabulary);

}  // namespace chamber::matrix
