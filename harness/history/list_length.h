// Each read records its whole list or set. Lists therefore have to stay short for a history to grow linearly.
#pragma once

#include <cstdint>

namespace chamber {

// The load replaces a key that has this many elements with a new one.
inline constexpr std::uint64_t kFullList = 32;

}  // namespace chamber
