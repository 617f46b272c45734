// Finds the secrets that only their position among a command's arguments shows, as in `vault login TOKEN`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/net/auth/text_scanning.h"

namespace chamber::scanning {

struct PositionalSecret {
  Stretch value;  // may be empty
  std::string what;
};

// The words of the command from `at` on, without their quotes.
[[nodiscard]] std::vector<Stretch> arguments_at(std::string_view text, std::size_t at);

// A value may also be a variable or a command substitution.
[[nodiscard]] std::vector<PositionalSecret> secret_arguments(std::string_view text);

}  // namespace chamber::scanning
