// The checks that a run adds by itself, so that the language has no word for them.
#pragma once

#include <span>
#include <string_view>

namespace chamber::language {

struct AutomaticCheck {
  std::string_view name;       // of its CheckKind
  std::string_view doc;        // when it passes
  std::string_view otherwise;  // its result if that does not hold
};

[[nodiscard]] std::span<const AutomaticCheck> automatic_checks();

}  // namespace chamber::language
