#include "harness/check/linearizability/state_chains.h"

#include <algorithm>
#include <utility>

namespace chamber {

void StateChains::Times::add(const TimedOperation& operation) {
  first_end = std::min(first_end, operation.end);
  last_start = std::max(last_start, operation.start);
}

void StateChains::Times::add(const Times& others) {
  first_end = std::min(first_end, others.first_end);
  last_start = std::max(last_start, others.last_start);
}

StateChains::StateChains(std::span<const TimedOperation> operations, std::span<const SeenState> states,
                         std::span<const std::uint32_t> looks)
    : operations_(operations),
      states_(states),
      looks_(looks),
      needed_(states.size()),
      next_(states.size(), kNone),
      looked_(states.size()) {}

std::optional<std::vector<std::uint32_t>> StateChains::contradiction() {
  auto found = find_needed();
  if (!found) found = link();
  if (!found) found = measure();
  if (!found) found = compare();
  if (!found) return std::nullopt;
  return operations_of(*found);
}

// What surely happened, and what must have happened before it. Everything else is an operation with an unknown outcome
// that nobody saw: any order with it is one without it.
std::optional<StateChains::Pair> StateChains::find_needed() {
  const auto need = [&](std::uint32_t state) {
    for (; state != kNone && !needed_[state]; state = states_[state].previous) needed_[state] = true;
  };
  for (std::uint32_t i = 0; i < looks_.size(); ++i) {
    if (looks_[i] == kNone) continue;
    need(looks_[i]);
    looked_[looks_[i]].add(operations_[i]);
  }
  for (std::uint32_t state = 1; state < states_.size(); ++state) {
    const std::uint32_t entry = states_[state].entry;
    if (entry != kNone && operations_[entry].must()) need(state);
  }
  // Each was brought about by somebody, and nobody did so twice.
  std::vector<std::uint32_t> brought(operations_.size(), kNone);
  for (std::uint32_t state = 1; state < states_.size(); ++state) {
    if (!needed_[state]) continue;
    const std::uint32_t entry = states_[state].entry;
    if (entry == kNone) return Pair{state, state};
    const std::uint32_t other = std::exchange(brought[entry], state);
    if (other != kNone) return Pair{other, state};
  }
  return std::nullopt;
}

std::optional<StateChains::Pair> StateChains::link() {
  for (std::uint32_t state = 1; state < states_.size(); ++state) {
    const std::uint32_t previous = states_[state].previous;
    if (!needed_[state] || previous == kNone) continue;
    const std::uint32_t other = std::exchange(next_[previous], state);
    if (other != kNone) return Pair{other, state};
  }
  return std::nullopt;
}

// Along each chain: nobody may have ended before one began who had to come first.
std::optional<StateChains::Pair> StateChains::measure() {
  std::vector<bool> measured(states_.size());
  for (std::uint32_t first = 0; first < states_.size(); ++first) {
    if ((first != 0 && !needed_[first]) || states_[first].previous != kNone) continue;
    Zone zone{{}, first};
    if (first == 0) zone.times.first_end = INT64_MIN;  // it was there before anything began
    for (std::uint32_t state = first; state != kNone; state = next_[state]) {
      measured[state] = true;
      if (states_[state].entry != kNone) {
        const TimedOperation& entry = operations_[states_[state].entry];
        if (entry.end < zone.times.last_start) return Pair{state, state};
        zone.times.add(entry);
      }
      if (looked_[state].first_end < zone.times.last_start) return Pair{state, state};
      zone.times.add(looked_[state]);
    }
    (zone.lasts() ? lasting_ : brief_).push_back(zone);
  }
  // What no chain has reached follows itself in a circle.
  for (std::uint32_t state = 1; state < states_.size(); ++state) {
    if (needed_[state] && !measured[state]) return Pair{state, state};
  }
  return std::nullopt;
}

// Two chains contradict each other when each has an operation that ended before one of the other's began.
std::optional<StateChains::Pair> StateChains::compare() {
  const auto earlier = [](const Zone& a, const Zone& b) { return a.times.first_end < b.times.first_end; };
  std::sort(lasting_.begin(), lasting_.end(), earlier);
  for (std::size_t i = 1; i < lasting_.size(); ++i) {
    if (lasting_[i].times.first_end < lasting_[i - 1].times.last_start) {
      return Pair{lasting_[i - 1].chain, lasting_[i].chain};
    }
  }
  // The lasting ones are apart from each other now, so that of those that began to be there before a brief one's last
  // start only the latest can go on beyond its first end.
  for (const Zone& brief : brief_) {
    const auto behind = std::partition_point(lasting_.begin(), lasting_.end(), [&](const Zone& lasting) {
      return lasting.times.first_end < brief.times.last_start;
    });
    if (behind == lasting_.begin()) continue;
    const Zone& around = *std::prev(behind);
    if (brief.times.first_end < around.times.last_start) return Pair{around.chain, brief.chain};
  }
  return std::nullopt;
}

std::vector<std::uint32_t> StateChains::operations_of(Pair states) const {
  enum class Part : std::uint8_t { kUnknown, kYes, kNo };
  std::vector<Part> parts(states_.size(), Part::kUnknown);
  for (std::uint32_t state : {states.first, states.second}) {
    for (; state != kNone && parts[state] != Part::kYes; state = states_[state].previous) parts[state] = Part::kYes;
  }
  std::vector<std::uint32_t> way;
  const auto is_part = [&](std::uint32_t state) {
    way.clear();
    Part part = Part::kUnknown;
    for (; state != kNone && part == Part::kUnknown; state = states_[state].previous) {
      part = parts[state];
      parts[state] = Part::kNo;  // unless it leads to one that is: a circle ends here
      way.push_back(state);
    }
    if (part != Part::kYes) part = Part::kNo;
    for (const std::uint32_t passed : way) parts[passed] = part;
    return part == Part::kYes;
  };
  std::vector<std::uint32_t> result;
  for (std::uint32_t i = 0; i < looks_.size(); ++i) {
    if (looks_[i] != kNone && is_part(looks_[i])) result.push_back(i);
  }
  for (std::uint32_t state = 1; state < states_.size(); ++state) {
    if (states_[state].entry != kNone && needed_[state] && is_part(state)) result.push_back(states_[state].entry);
  }
  std::sort(result.begin(), result.end());
  result.erase(std::unique(result.begin(), result.end()), result.end());
  return result;
}

}  // namespace chamber
