// Encodings and quantities: what is accepted can be written and read back the same.
// Seed: "\xff\xfe" "a\0:\0 \0\x3d\xd8\0\xde"
// Seed: "\xfe\xff\0a\xd8\x3d\xde\0"
#include <cmath>
#include <cstddef>
#include <cstdint>

#include "harness/base/fuzzing.h"
#include "harness/base/utf8.h"
#include "harness/document/decode.h"
#include "harness/document/quantity.h"
#include "harness/document/text_check.h"

namespace chamber::document {
namespace {

using fuzzing::accepted;
using fuzzing::require;

void check_characters(std::string_view text) {
  std::string written;
  while (written.size() < text.size()) {
    const utf8::Character next = utf8::first_of(text.substr(written.size()));
    if (next.bytes == 0) break;
    utf8::append(written, next.code);
  }
  require(text.starts_with(written));
  const auto bad = find_bad_byte(text);
  require(bad ? bad->offset <= written.size() && !place_in(text, bad->offset).empty() : written == text);
  require(utf8::prefix(text, text.size() / 2).size() <= text.size() / 2);
}

void check_decoding(std::string_view bytes) {
  const auto text = decode(std::string(bytes), "fuzz");
  // Two bytes of UTF-16 become at most three of UTF-8.
  if (accepted(text)) require(2 * text->size() <= 3 * bytes.size());
}

template <typename T>
void check_quantity(Parsed<T> (*parse)(std::string_view), std::string_view text) {
  const Parsed<T> value = parse(text);
  require(value ? parse(to_text(*value)) == value : !value.error().empty());
}

void check_quantities(std::string_view text) {
  check_quantity(parse_duration, text);
  check_quantity(parse_rate, text);
  check_quantity(parse_percentage, text);
  check_quantity(parse_byte_size, text);
  if (const auto whole = parse_integer(text)) require(parse_integer(std::to_string(*whole)) == whole);
  if (const auto whole = parse_unsigned(text)) require(parse_unsigned(std::to_string(*whole)) == whole);
  if (const auto number = parse_number(text)) require(std::isfinite(*number));
}

}  // namespace
}  // namespace chamber::document

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = chamber::fuzzing::as_text(data, size);
  chamber::document::check_characters(text);
  chamber::document::check_decoding(text);
  chamber::document::check_quantities(text);
  return 0;
}
