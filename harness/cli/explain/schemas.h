// The JSON Schemas of chamber's files, made from the definitions that read and write them.
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

[[nodiscard]] std::vector<std::string> schema_names();
// kInput for another name.
[[nodiscard]] Result<std::string> schema_text(const std::string& name);

}  // namespace chamber
