// The words of the language. Faults of any node and checks are in this folder. Components, with their targets,
// workloads, actions and budgets, come from fixtures/registry.
#pragma once

#include "scenarios/language/vocabulary.h"

namespace chamber::language {

// All of them, with those of the services that are in use (fixtures/registry/registry.h).
[[nodiscard]] const Vocabulary& standard_vocabulary();

// The faults that can be done to any node; their implementations are in chaos/.
[[nodiscard]] std::vector<FaultSpec> node_faults();
// What only Kubernetes does to nodes: fixtures/substrates/kind/.
[[nodiscard]] std::vector<FaultSpec> pod_faults();

// The names of the components for which this holds.
[[nodiscard]] std::vector<std::string> components_that(bool (*holds)(const ComponentSpec& component));

// Parameters of faults on links: between nodes, or between Kubernetes nodes.
[[nodiscard]] ParameterSpec link_direction();
[[nodiscard]] ParameterSpec lost_share();

// Defaults and bounds of parameters, briefly.
inline document::Bounds<std::int64_t> between(Duration least, Duration most) {
  return {least.count(), most.count()};
}

inline ParameterValue value(Duration duration) {
  return duration;
}

inline ParameterValue value(const char* text) {
  return std::string(text);
}

}  // namespace chamber::language
