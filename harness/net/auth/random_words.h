// A random word may be a credential that chamber has never seen, and reports are published.
#pragma once

#include <string>
#include <string_view>

namespace chamber {

// Replaces UUIDs, and words of 20 or more characters that look random.
[[nodiscard]] std::string without_random_words(std::string_view text);

}  // namespace chamber
