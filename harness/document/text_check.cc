#include "harness/document/text_check.h"

#include <fmt/format.h>

#include "harness/base/utf8.h"

namespace chamber::document {

std::optional<BadByte> find_bad_byte(std::string_view text) {
  for (std::size_t i = 0; i < text.size();) {
    const std::size_t length = utf8::first_of(text.substr(i)).bytes;
    const unsigned byte = static_cast<unsigned char>(text[i]);
    if (length == 0) {
      return BadByte{i, fmt::format("byte 0x{:02x} is not UTF-8; save the file as UTF-8", byte)};
    }
    if ((byte < 0x20 && byte != '\t' && byte != '\n' && byte != '\r') || byte == 0x7F) {
      return BadByte{i, fmt::format("the control character 0x{:02x} is not allowed; leave it out", byte)};
    }
    i += length;
  }
  return std::nullopt;
}

}  // namespace chamber::document
