#include "harness/document/decode.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "harness/base/utf8.h"
#include "harness/document/text_check.h"

namespace chamber::document {
namespace {

constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";

struct Utf16 {
  bool big_endian = false;
  std::size_t mark = 0;  // bytes of the byte-order mark
};

// None when it is no UTF-16. Without a mark: documents begin with an ASCII character, so one of its bytes is zero.
std::optional<Utf16> utf16_of(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE")) return Utf16{false, 2};
  if (bytes.starts_with("\xFE\xFF")) return Utf16{true, 2};
  if (bytes.size() < 2 || (bytes[0] == '\0') == (bytes[1] == '\0')) return std::nullopt;
  return Utf16{bytes[0] == '\0', 0};
}

Result<std::string> from_utf16(std::string_view bytes, const Utf16& form, std::string_view name) {
  const auto unit_at = [&](std::size_t i) -> char32_t {
    const auto first = static_cast<unsigned char>(bytes[i]);
    const auto second = static_cast<unsigned char>(bytes[i + 1]);
    return form.big_endian ? static_cast<char32_t>(first << 8U | second) : static_cast<char32_t>(second << 8U | first);
  };
  std::string text;
  text.reserve(bytes.size() / 2);
  const auto wrong = [&](std::string_view what) {
    return fail(ErrorKind::kInput, "{}:{}: {}; save the file as UTF-8", name, place_in(text, text.size()), what);
  };
  for (std::size_t i = form.mark; i < bytes.size(); i += 2) {
    if (i + 1 == bytes.size()) return wrong("the UTF-16 text ends in the middle of a character");
    const char32_t unit = unit_at(i);
    if (!is_surrogate(unit)) {
      utf8::append(text, unit);
      continue;
    }
    const char32_t next = i + 3 < bytes.size() ? unit_at(i + 2) : 0;
    if (!is_high_surrogate(unit) || !is_low_surrogate(next)) return wrong("unpaired UTF-16 surrogate");
    utf8::append(text, joined_surrogates(unit, next));
    i += 2;
  }
  return text;
}

void drop_zeros_at_end(std::string& text) {
  text.resize(text.find_last_not_of('\0') + 1);
}

}  // namespace

Result<std::string> decode(std::string bytes, std::string_view name) {
  if (const auto form = utf16_of(bytes)) {
    std::string text = CHAMBER_TRY(from_utf16(bytes, *form, name));
    drop_zeros_at_end(text);
    return text;
  }
  if (bytes.starts_with(kUtf8Mark)) bytes.erase(0, kUtf8Mark.size());
  drop_zeros_at_end(bytes);
  return bytes;
}

std::string place_in(std::string_view text, std::size_t offset) {
  const std::string_view before = text.substr(0, offset);
  const std::size_t line_start = before.rfind('\n') + 1;  // npos + 1 is 0
  return fmt::format("{}:{}", 1 + std::count(before.begin(), before.end(), '\n'),
                     1 + utf8::length(before.substr(line_start)));
}

}  // namespace chamber::document
