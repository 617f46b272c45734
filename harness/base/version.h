#pragma once

#include <string_view>

namespace chamber {

// Of this program, as the top CMakeLists.txt has it: "0.5.0".
[[nodiscard]] std::string_view version();

}  // namespace chamber
