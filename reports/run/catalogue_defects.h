// The defects that the scenarios of the catalogue declare, for runs that do not declare them.
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"
#include "scenarios/language/scenario.h"

namespace chamber {

struct CatalogueDefect {
  language::KnownDefect declared;
  std::string scenario;
  bool is_inherited = false;  // from a file that the scenario extends
  // The faults of that scenario, as patterns for has_faults_like(). A log text replaces them.
  std::vector<std::string> faults = {};
};

// Of every scenario in the catalogue, and of the one that `also` names.
[[nodiscard]] Result<std::vector<CatalogueDefect>> catalogue_defects(const std::string& also = "");

// Whether each pattern has a fault of its own with all its words. A component's name stands for any of its targets, and
// `a|b` for either word. A fault is written as in "partition postgres.primary to=[dcs,vault.leader]".
[[nodiscard]] bool has_faults_like(const std::vector<std::string>& patterns, std::vector<std::string> faults);

}  // namespace chamber
