// Linearizability without a search, for histories in which every state that somebody saw can have come about in one way
// only: a value that one operation wrote, a text that one sequence of writes and appends makes.
//
// Such a state was there once and without a break. States that had to follow one another at once (a compare-and-set
// after the value that it expected, an append after the text that it went on) form a chain, which was there without a
// break as well: from the first end of its operations, at the latest, to the last start of them, at the earliest. Of
// two chains one comes first, whole; that can be said of all of them together when it can be said of each two (Gibbons
// and Korach, "Testing shared memories", 1997, have it for a register without compare-and-set). So the time it takes is
// that of sorting, whether there is an order or not.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "harness/check/linearizability/linear_search.h"

namespace chamber {

// A state that was there once.
struct SeenState {
  static constexpr std::uint32_t kNone = UINT32_MAX;
  std::uint32_t entry = kNone;     // the operation that brought it about
  std::uint32_t previous = kNone;  // the state that had to be there just before; kNone: any
};

class StateChains {
 public:
  // States by number; 0 is the first of all, which nothing brings about. `looks`: of each operation the state that it
  // saw, SeenState::kNone for those that bring one about.
  StateChains(std::span<const TimedOperation> operations, std::span<const SeenState> states,
              std::span<const std::uint32_t> looks);

  // None: there is an order. Otherwise operations, by number, that have none among themselves.
  [[nodiscard]] std::optional<std::vector<std::uint32_t>> contradiction();

 private:
  static constexpr std::uint32_t kNone = SeenState::kNone;
  // When operations that may change places with each other began and ended.
  struct Times {
    std::int64_t first_end = INT64_MAX;
    std::int64_t last_start = INT64_MIN;
    void add(const TimedOperation& operation);
    void add(const Times& others);
  };
  struct Zone {
    Times times;
    std::uint32_t chain;  // its first state
    // Whether it was surely there from first_end to last_start.
    [[nodiscard]] bool lasts() const { return times.first_end < times.last_start; }
  };
  using Pair = std::pair<std::uint32_t, std::uint32_t>;  // of states whose chains contradict each other, or themselves

  [[nodiscard]] std::optional<Pair> find_needed();
  [[nodiscard]] std::optional<Pair> link();
  [[nodiscard]] std::optional<Pair> measure();
  [[nodiscard]] std::optional<Pair> compare();
  [[nodiscard]] std::vector<std::uint32_t> operations_of(Pair states) const;

  std::span<const TimedOperation> operations_;
  std::span<const SeenState> states_;
  std::span<const std::uint32_t> looks_;
  std::vector<bool> needed_;         // surely was there
  std::vector<std::uint32_t> next_;  // the state that followed at once
  std::vector<Times> looked_;        // at each state
  std::vector<Zone> lasting_;        // chains that do, by first_end
  std::vector<Zone> brief_;          // the others: a moment is enough for them
};

}  // namespace chamber
