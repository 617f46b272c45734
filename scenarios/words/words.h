// The words of the language. Checks are in this folder, and faults of any node in chaos/. Components, with their
// targets, workloads, actions and budgets, come from fixtures/registry.
#pragma once

#include "scenarios/language/vocabulary.h"

namespace chamber::language {

// All of them, with those of the services that are in use (fixtures/registry/registry.h).
[[nodiscard]] const Vocabulary& standard_vocabulary();

// The names of the components for which this holds.
[[nodiscard]] std::vector<std::string> components_that(bool (*holds)(const ComponentSpec& component));

// Defaults of parameters, briefly.
inline ParameterValue value(Duration duration) {
  return duration;
}

inline ParameterValue value(const char* text) {
  return std::string(text);
}

}  // namespace chamber::language
