// What a running child takes, with everything below it: read from /proc (proc(5)), which sees into a cell from outside.
#pragma once

#include <sys/types.h>

#include <map>

#include "harness/base/proc.h"

namespace chamber::matrix {

struct MachineUse {
  double memory_mib = 0;  // resident, less what is shared, and the files of a cell's root in memory
  double cpu_s = 0;       // used so far by what lives, and by what it has waited for
};

// All processes at one moment. Reading them is expensive, so one reading serves all children.
class ProcessForest {
 public:
  ProcessForest();

  // Zero when the process has gone.
  [[nodiscard]] MachineUse use_of(pid_t root) const;

 private:
  std::map<pid_t, ProcessStat> all_;
  std::multimap<pid_t, pid_t> children_;
};

// What this machine has to offer to this process, within its CPU affinity and the limits of its cgroups.
struct Machine {
  int cpus = 1;
  double memory_mib = 0;     // all
  double available_mib = 0;  // without swapping, now
};
[[nodiscard]] Machine this_machine();

}  // namespace chamber::matrix
