// What must hold for bytes to be the text of a document: UTF-8, no control characters.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace chamber::document {

struct BadByte {
  std::size_t offset = 0;
  std::string what;
};

// The first byte that can't stand in YAML text: malformed or overlong UTF-8, surrogates, control characters other than
// tab and line ends (YAML 1.2, production 1).
[[nodiscard]] std::optional<BadByte> find_bad_byte(std::string_view text);

// YAML allows CR alone as a line end, and yaml-cpp does not know it.
[[nodiscard]] std::string without_lone_cr(std::string_view text);

// The first tab in an indentation, or Unicode space where YAML needs an ordinary one. Both are valid inside a text, so
// this only explains an error. It looks at the lines from `first_line` to `last_line`, counted from 0.
[[nodiscard]] std::optional<BadByte> find_wrong_space(std::string_view text, int first_line, int last_line);

// The first Unicode space, such as the no-break space of text that was copied from a web page.
[[nodiscard]] std::optional<BadByte> find_unicode_space(std::string_view text);

}  // namespace chamber::document
