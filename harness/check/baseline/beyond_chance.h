// A limit on a share holds for each kind of operation, too. A rare kind has few operations, so that one failure can
// exceed the limit. It fails the check only when sampling can't explain the excess.
#pragma once

#include <cmath>
#include <cstdint>

namespace chamber {

// Whether `bad` of `all` is more than three standard deviations and two operations above the allowed share.
[[nodiscard]] inline bool beyond_chance(std::uint64_t bad, std::uint64_t all, double allowed_share) {
  const double expected = allowed_share * static_cast<double>(all);
  return static_cast<double>(bad) > expected + 3 * std::sqrt(expected * (1 - allowed_share)) + 2;
}

}  // namespace chamber
