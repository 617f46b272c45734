#include "harness/history/probe_reads.h"

namespace chamber {

History with_probe_reads(History history) {
  for (const Operation& probe : history.probes) {
    if (history.name(probe.label) == kProbeRead) history.operations.emplace_back(probe).function = Function::kRead;
  }
  history.sort();
  return history;
}

}  // namespace chamber
