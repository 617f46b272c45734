// The configuration files of an environment, and what a cell does with them.
#pragma once

#include <string>
#include <vector>

#include "matrix/environment.h"
#include "scenarios/language/tuning/file_key.h"

namespace chamber::matrix {

struct EnvironmentFiles {
  TeamHosts team;  // as a plan has it
  std::vector<language::FileKey> keys;
  Settings settings;  // what a plan must know of them, in the form of an environment's `settings`
};

// kInput for a file that cannot be read or is a template, and for every mistake of syntax.
[[nodiscard]] Result<EnvironmentFiles> read_files_of(const Environment& environment,
                                                     const language::Vocabulary& vocabulary);

// kInput, with all keys that are not supported and the `ignore` that accepts them.
[[nodiscard]] Result<void> require_supported(const std::vector<language::FileKey>& keys,
                                             const std::string& environment);

}  // namespace chamber::matrix
