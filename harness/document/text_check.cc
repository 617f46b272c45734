#include "harness/document/text_check.h"

#include <fmt/format.h>

#include <algorithm>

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

std::string without_lone_cr(std::string_view text) {
  std::string lines(text);
  for (std::size_t at = lines.find('\r'); at != std::string::npos; at = lines.find('\r', at + 1)) {
    const std::size_t next = std::min(lines.find_first_not_of('\r', at), lines.size());
    if (lines[next] != '\n') lines.replace(at, next - at, next - at, '\n');
    at = next - 1;
  }
  return lines;
}

std::optional<BadByte> find_unicode_space(std::string_view text) {
  for (std::size_t i = 0; i < text.size();) {
    const utf8::Character next = utf8::first_of(text.substr(i));
    const auto code = static_cast<unsigned>(next.code);
    const char* name = nullptr;
    if (code == 0xA0 || code == 0x202F) name = "no-break space";
    if (code == 0x200B || code == 0x2060 || code == 0xFEFF) name = "zero-width space";
    if ((code >= 0x2000 && code <= 0x200A) || code == 0x3000) name = "typographic space";
    if (name != nullptr)
      return BadByte{
          i, fmt::format("a {} (U+{:04X}) is not a space in YAML; remove it or type an ordinary space", name, code)};
    i += std::max<std::size_t>(next.bytes, 1);
  }
  return std::nullopt;
}

std::optional<BadByte> find_wrong_space(std::string_view text, int first_line, int last_line) {
  std::size_t next = 0;
  for (int number = 0; number <= last_line && next < text.size(); ++number) {
    const std::size_t start = next;
    const std::string_view line = text.substr(start, text.find('\n', start) - start);
    next += line.size() + 1;
    const std::size_t content = line.find_first_not_of(" \t\r");
    if (number < first_line || content == std::string_view::npos || line[content] == '#') continue;
    if (const std::size_t tab = line.find('\t'); tab < content)
      return BadByte{start + tab, "a tab cannot indent YAML; indent by spaces"};
    const std::optional<BadByte> space = find_unicode_space(line);
    if (space && (space->offset == content || line.find_first_of(":-,", space->offset - 1) == space->offset - 1))
      return BadByte{start + space->offset, space->what};
  }
  return std::nullopt;
}

}  // namespace chamber::document
