// Reads the outline of HCL, as in Vault's configuration, without evaluating it. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/mistakes.h"
#include "harness/document/node.h"

namespace chamber::document {

// An attribute, or a block if it has no expression.
struct HclItem {
  std::string name;
  int line = 1;
  std::string expression = {};  // as written
  std::vector<std::string> labels = {};
  std::vector<HclItem> items = {};  // of a block, or of an attribute whose value is an object
  // Offsets in the text: of its name, of its value or the brace of its block, and after its last character.
  std::size_t begin = 0;
  std::size_t value = 0;
  std::size_t end = 0;
  bool is_closed = true;  // false: the text ends inside its block
};

// For looking into text that may be a template: what is not understood is skipped.
[[nodiscard]] std::vector<HclItem> parse_hcl(std::string_view text);

// For a configuration that is going to be used: everything is understood, or it is a mistake with its position. The
// values must be literals. A label is one more level of maps, whose map is `quoted`. A repeated block repeats its key.
[[nodiscard]] Node read_hcl(std::string_view text, std::string_view name, Mistakes& mistakes);

// The expressions in `[a, b]`. Nothing for any other expression.
[[nodiscard]] std::optional<std::vector<std::string>> hcl_elements(std::string_view expression);
// The text of a string, a heredoc, a number or a boolean, with each `${…}` as written.
[[nodiscard]] std::optional<std::string> hcl_text(std::string_view expression);
[[nodiscard]] std::string without_hcl_comments(std::string_view text);

}  // namespace chamber::document
