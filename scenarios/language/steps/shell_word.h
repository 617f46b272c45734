// Quoting for sh.
#pragma once

#include <string>
#include <string_view>

namespace chamber {

// As one word of a shell's command line, with quotes only where it needs them.
[[nodiscard]] std::string shell_word(std::string_view text);

}  // namespace chamber
