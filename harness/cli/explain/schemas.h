// The JSON Schemas of chamber's files, made from the definitions that read and write them.
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/document/node.h"

namespace chamber {

[[nodiscard]] std::vector<std::string> schema_names();
// kInput for another name.
[[nodiscard]] Result<std::string> schema_text(const std::string& name);

// The schema of a file that users write, by its top-level keys: "gate". It is "scenario" unless another has more of
// them.
[[nodiscard]] Result<std::string> schema_of_file(const document::Node& root);

}  // namespace chamber
