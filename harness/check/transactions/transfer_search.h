// Finds a subset of transfers that changes the balances by given amounts. This is a subset sum, so the search is
// bounded.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

namespace chamber {

struct MoneyMove {
  std::size_t from = 0;
  std::size_t to = 0;       // another account
  std::int64_t amount = 0;  // positive
};

struct MoveSubset {
  enum class Is : std::uint8_t { kFound, kImpossible, kUndecided };
  Is is = Is::kUndecided;
  std::vector<bool> taken = {};  // of each move, when found
};

// Every prefix of `moves` is tried first, so the likeliest ones belong at the front.
[[nodiscard]] MoveSubset find_moves(std::span<const MoneyMove> moves, const std::vector<std::int64_t>& change,
                                    std::uint64_t most_steps);

}  // namespace chamber
