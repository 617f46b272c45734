// `chamber explain WORD`.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/explain/explanation.h"
#include "harness/session/options.h"

namespace chamber {

// Everything with this name. A check may be followed by its subject, as reports name it. kInput, with the nearest
// words, if there is nothing.
[[nodiscard]] Result<Explanations> explanations_of(const std::string& word);

// For completion, which must be fast: all but the keys that only a schema has. A hyphen stands for a space.
[[nodiscard]] std::vector<std::string> explained_words();

int explain_command(const CommonOptions& common, const std::vector<std::string>& words);

}  // namespace chamber
