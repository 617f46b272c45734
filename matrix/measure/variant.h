// A variant is a set of scenario values that a command line or a `vary` axis overrides.
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/document/source.h"

namespace chamber::matrix {

struct Assignment {
  std::string path;
  std::string value;
  document::Source source = {};

  [[nodiscard]] std::string text() const { return path + "=" + value; }
};

// "duration=30s, stack.postgres.ttl=20s"
[[nodiscard]] std::string variant_text(const std::vector<Assignment>& assignments);

// Splits "20s,30s" at the commas outside brackets and quotes. kInput for an empty or repeated value.
[[nodiscard]] Result<std::vector<std::string>> split_values(std::string_view text);

// For the id of a case: "ttl-20s", or "rate_2" with the value's number if it is unfit for a file name.
[[nodiscard]] std::string id_part(const std::string& path, const std::string& value, int number);

}  // namespace chamber::matrix
