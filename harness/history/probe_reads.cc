#include "harness/history/probe_reads.h"

#include <algorithm>
#include <iterator>

namespace chamber {

History with_probe_reads(History history) {
  std::vector<Operation> reads;
  for (const Operation& probe : history.probes) {
    if (history.name(probe.label) == kProbeRead) reads.emplace_back(probe).function = Function::kRead;
  }
  // Merging is faster than sorting a long history again, and needs no spare capacity.
  std::vector<Operation> all;
  all.reserve(history.operations.size() + reads.size());
  const auto order = [](const Operation& one) { return std::pair(one.start, one.process); };
  std::ranges::merge(history.operations, reads, std::back_inserter(all), {}, order, order);
  history.operations = std::move(all);
  history.sort();
  return history;
}

}  // namespace chamber
