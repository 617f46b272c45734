// Finds the windows that an operation overlaps. A night has thousands of faults and millions of operations.
#pragma once

#include <algorithm>
#include <vector>

#include "harness/check/windows.h"

namespace chamber {

class WindowIndex {
 public:
  // In the order of their starts.
  void add(const Window& window) {
    spans_.push_back(
        {window.from, window.to, spans_.empty() ? window.to : std::max(window.to, spans_.back().latest_end)});
  }

  [[nodiscard]] bool overlaps(Instant start, Instant end) const {
    const auto first = std::ranges::lower_bound(spans_, start, {}, &Span::latest_end);
    return first != spans_.end() && first->from <= end;
  }

  // Calls `visit` with the number of each window that overlaps.
  void for_each(Instant start, Instant end, const auto& visit) const {
    auto span = std::ranges::lower_bound(spans_, start, {}, &Span::latest_end);
    for (; span != spans_.end() && span->from <= end; ++span) {
      if (span->to >= start) visit(static_cast<std::size_t>(span - spans_.begin()));
    }
  }

 private:
  struct Span {
    Instant from;
    Instant to;
    Instant latest_end;  // of this one and all before it
  };
  std::vector<Span> spans_;
};

}  // namespace chamber
