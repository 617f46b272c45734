// The built-in stack that stands for what Compose files or Ansible roles deploy.
#pragma once

#include <filesystem>
#include <string>

#include "harness/base/result.h"

namespace chamber {

// A scenario for each such deployment in the repository, with the settings that a stack accepts. Empty if there is
// none.
[[nodiscard]] Result<std::string> stack_advice(const std::filesystem::path& repository);

}  // namespace chamber
