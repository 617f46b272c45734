// The values that options of the command line take, by the names of their types (harness/cli/arguments.h).
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace chamber {

struct NamesRequest {
  std::string_view type;       // "SCENARIO"
  std::string_view begun;      // what is typed of it
  std::filesystem::path runs;  // where cells are
  std::string cell;            // for its nodes; empty: those of every cell that lives
};

// Empty for a type whose values nobody can list, such as a path. Names that live are looked up now, by the names of
// files alone, since this answers while somebody types.
[[nodiscard]] std::vector<std::string> names_of_type(const NamesRequest& request);

}  // namespace chamber
