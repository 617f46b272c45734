#include "harness/check/transactions/transfer_search.h"

#include <algorithm>
#include <optional>

#include "harness/base/random.h"

namespace chamber {
namespace {

std::optional<std::size_t> fitting_prefix(std::span<const MoneyMove> moves, std::vector<std::int64_t> change) {
  for (std::size_t length = 0;; ++length) {
    if (std::ranges::all_of(change, [](std::int64_t rest) { return rest == 0; })) return length;
    if (length == moves.size()) return std::nullopt;
    change[moves[length].from] += moves[length].amount;
    change[moves[length].to] -= moves[length].amount;
  }
}

// One depth-first search. It decides all moves of one account after the other, so that a wrong choice shows early.
class MoveSearch {
 public:
  MoveSearch(std::span<const MoneyMove> moves, const std::vector<std::int64_t>& change, Random& random)
      : moves_(moves), accounts_(change.size()), taken_(moves.size()) {
    for (std::size_t i = 0; i < change.size(); ++i) accounts_[i].needs = change[i];
    for (std::size_t i = 0; i < moves.size(); ++i) apply(i, -1);
    choose_order(random);
  }

  MoveSubset run(std::uint64_t steps) {
    if (!std::ranges::all_of(accounts_, &Account::is_reachable)) return {MoveSubset::Is::kImpossible};
    std::vector<std::uint8_t> tries(order_.size());
    for (std::size_t depth = 0; steps > 0; --steps) {
      if (depth == order_.size()) return {MoveSubset::Is::kFound, taken_};
      const std::size_t move = order_[depth];
      const Account& from = accounts_[moves_[move].from];
      const Account& to = accounts_[moves_[move].to];
      if (tries[depth] > 0) apply(move, -1);
      if (tries[depth] == 2) {
        if (depth == 0) return {MoveSubset::Is::kImpossible};
        tries[depth--] = 0;
        continue;
      }
      taken_[move] = tries[depth]++ == 0 ? to.shortage() > from.shortage() : !taken_[move];
      apply(move, 1);
      if (from.is_reachable() && to.is_reachable()) ++depth;
    }
    return {};
  }

 private:
  struct Account {
    std::int64_t needs = 0;  // from the undecided moves
    std::int64_t can_gain = 0;
    std::int64_t can_lose = 0;

    [[nodiscard]] bool is_reachable() const { return -can_lose <= needs && needs <= can_gain; }
    // From 0 (it must lose all that it can) to 1. Most subsets lead to the middle.
    [[nodiscard]] double shortage() const {
      return static_cast<double>(needs + can_lose) / static_cast<double>(can_gain + can_lose);
    }
  };

  // With 1 the move is decided as taken_ says; -1 makes it undecided.
  void apply(std::size_t index, std::int64_t sign) {
    const MoneyMove& move = moves_[index];
    const std::int64_t amount = sign * move.amount;
    accounts_[move.from].can_lose -= amount;
    accounts_[move.to].can_gain -= amount;
    if (!taken_[index]) return;
    accounts_[move.from].needs += amount;
    accounts_[move.to].needs -= amount;
  }

  // The next account is the one with the fewest undecided moves.
  void choose_order(Random& random) {
    std::vector<std::vector<std::size_t>> open(accounts_.size());
    for (std::size_t i = 0; i < moves_.size(); ++i) {
      for (const std::size_t account : {moves_[i].from, moves_[i].to}) {
        std::vector<std::size_t>& own = open[account];
        own.push_back(i);
        std::swap(own.back(), own[random.below(own.size())]);
      }
    }
    const auto size_unless_done = [](const auto& own) { return own.empty() ? SIZE_MAX : own.size(); };
    while (order_.size() < moves_.size()) {
      const std::vector<std::size_t> next = *std::ranges::min_element(open, {}, size_unless_done);
      for (const std::size_t move : next) {
        order_.push_back(move);
        std::erase(open[moves_[move].from], move);
        std::erase(open[moves_[move].to], move);
      }
    }
  }

  std::span<const MoneyMove> moves_;
  std::vector<Account> accounts_;
  std::vector<bool> taken_;
  std::vector<std::size_t> order_;
};

}  // namespace

MoveSubset find_moves(std::span<const MoneyMove> moves, const std::vector<std::int64_t>& change,
                      std::uint64_t most_steps) {
  MoveSubset subset;
  if (const auto length = fitting_prefix(moves, change)) {
    subset = {MoveSubset::Is::kFound, std::vector<bool>(*length, true)};
    subset.taken.resize(moves.size());
  }
  // A search can get stuck below an early choice, so it starts again in another order, with more steps each time.
  Random random(1);
  for (std::uint64_t steps = 2000 + 4 * moves.size(); subset.is == MoveSubset::Is::kUndecided && most_steps > 0;
       steps += steps / 4) {
    subset = MoveSearch(moves, change, random).run(steps);
    most_steps -= std::min(steps, most_steps);
  }
  return subset;
}

}  // namespace chamber
