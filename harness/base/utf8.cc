#include "harness/base/utf8.h"

#include <algorithm>
#include <array>

namespace chamber::utf8 {

Character first_of(std::string_view text) {
  if (text.empty()) return {};
  const auto lead = static_cast<unsigned char>(text.front());
  if (lead < 0x80) return {lead, 1};
  if (lead < 0xC0 || lead > 0xF4) return {};
  const std::size_t more = lead >= 0xF0 ? 3 : 1 + static_cast<std::size_t>(lead >= 0xE0);
  if (more >= text.size()) return {};
  char32_t code = lead & (0x3FU >> more);
  for (const char byte : text.substr(1, more)) {
    if (!continues(byte)) return {};
    code = code << 6U | (static_cast<unsigned char>(byte) & 0x3FU);
  }
  constexpr std::array<char32_t, 4> kSmallest{0, 0x80, 0x800, 0x10000};
  const bool is_surrogate = code >= 0xD800 && code < 0xE000;
  if (code < kSmallest.at(more) || is_surrogate || code > 0x10FFFF) return {};
  return {code, more + 1};
}

void append(std::string& text, char32_t code) {
  constexpr char32_t kRest = 0x3F;
  const auto byte = [&](char32_t bits) { text += static_cast<char>(bits); };
  if (code < 0x80) {
    byte(code);
    return;
  }
  if (code < 0x800) {
    byte(0xC0 | (code >> 6U));
  } else if (code < 0x10000) {
    byte(0xE0 | (code >> 12U));
    byte(0x80 | ((code >> 6U) & kRest));
  } else {
    byte(0xF0 | (code >> 18U));
    byte(0x80 | ((code >> 12U) & kRest));
    byte(0x80 | ((code >> 6U) & kRest));
  }
  byte(0x80 | (code & kRest));
}

std::size_t length(std::string_view text) {
  return text.size() - static_cast<std::size_t>(std::ranges::count_if(text, continues));
}

std::string_view prefix(std::string_view text, std::size_t bytes) {
  if (text.size() <= bytes) return text;
  while (bytes > 0 && continues(text[bytes])) --bytes;
  return text.substr(0, bytes);
}

std::string shortened(std::string_view text, std::size_t bytes) {
  return std::string(prefix(text, bytes)) + (text.size() > bytes ? "…" : "");
}

}  // namespace chamber::utf8
