// The bytes of a file that people made, as text: the one place that knows how their programs save it.
#pragma once

#include <string>
#include <string_view>

#include "harness/base/result.h"

namespace chamber::document {

// As UTF-8 without a byte-order mark. UTF-16 of either byte order (PowerShell's `>`, Notepad's "Unicode") is known by
// its mark, or by the zeros of its first character; zeros at the end, which some programs pad with, go. Anything else
// stays as it is: find_bad_byte() tells whether it is UTF-8. kInput where UTF-16 is cut or damaged; `name` is the
// file's.
[[nodiscard]] Result<std::string> decode(std::string bytes, std::string_view name);

[[nodiscard]] constexpr bool is_high_surrogate(char32_t unit) {
  return unit >= 0xD800 && unit < 0xDC00;
}
[[nodiscard]] constexpr bool is_low_surrogate(char32_t unit) {
  return unit >= 0xDC00 && unit < 0xE000;
}
[[nodiscard]] constexpr bool is_surrogate(char32_t unit) {
  return unit >= 0xD800 && unit < 0xE000;
}
// The code point that two halves stand for.
[[nodiscard]] constexpr char32_t joined_surrogates(char32_t high, char32_t low) {
  return 0x10000 + ((high - 0xD800) << 10U) + (low - 0xDC00);
}

// "line:column" of a byte of UTF-8 text, both from 1, columns in code points.
[[nodiscard]] std::string place_in(std::string_view text, std::size_t offset);

}  // namespace chamber::document
