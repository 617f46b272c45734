// `chamber list`.
#pragma once

#include <string>

#include "harness/cli/commands.h"

namespace chamber {

struct ListOptions {
  std::string kind = "scenarios";  // or the words of the language of one kind (scenarios/language/explain.h)
  bool markdown = false;
  // Filters for scenarios. An empty one accepts all.
  std::string component;
  std::string fault;
  std::string substrate;
};

int list_command(const CommonOptions& common, const ListOptions& options);

}  // namespace chamber
