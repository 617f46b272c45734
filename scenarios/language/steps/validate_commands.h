// The rules for a scenario's own commands that no single value shows.
#pragma once

#include "scenarios/language/scenario.h"

namespace chamber::language {

void validate_commands(const Scenario& scenario, const Vocabulary& vocabulary, document::Mistakes& mistakes);

}  // namespace chamber::language
