// From "this key has no order" to the smallest thing a person can look at.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "harness/check/limits.h"
#include "harness/check/linearizability/linear_search.h"
#include "harness/history/history.h"

namespace chamber {

using OperationList = std::vector<const Operation*>;

// Whether operations on one key (by start) have an order, as they stood at `cut`.
struct OrderQuestion {
  std::span<const Operation* const> operations;
  Instant cut = kNever;
  std::uint64_t most_steps = UINT64_MAX;  // of a search, where it takes one
};

struct OrderAnswer {
  SearchEnd end = SearchEnd::kGaveUp;
  OperationList conflict = {};  // some that have no order among themselves, where that was seen without a search
  std::uint64_t steps = 0;      // of the search
};

// One model, seen from here.
struct PartitionJudge {
  std::function<OrderAnswer(const OrderQuestion&, Meter&)> judge;
  // The longest order of some of them that a person would find, step by step: it may lead nowhere.
  std::function<OperationList(const OrderQuestion&, Meter&)> longest_order;
  // Groups that may be left out of a history without making it worse: if the whole has an order, so has what is left.
  std::function<std::vector<OperationList>(std::span<const Operation* const>)> removable;
};

struct Counterexample {
  Instant until;             // the shortest prefix that has no order ends here
  OperationList operations;  // of the prefix, by start: without any group of them the rest has an order
  OperationList longest;     // the longest order of some of them
  bool smallest = true;      // false: not all was tried
};

// `operations` have no order. When the limits or `most_steps` end the work early, the result is right but larger than
// need be. Steps are what usually does: what is shown then doesn't depend on how busy the machine is.
[[nodiscard]] Counterexample find_counterexample(const PartitionJudge& partition,
                                                 std::span<const Operation* const> operations, const Limits& limits,
                                                 std::uint64_t most_steps);

}  // namespace chamber
