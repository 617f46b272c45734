// What the kernel tells of processes and of the machine (proc(5)). What is asked of a
// process that has ended is empty. Any thread.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

// Those of its own process-id namespace and of all inside it, by their ids here, in no order.
[[nodiscard]] std::vector<pid_t> seen_processes();

struct ProcessStat {
  char state = '\0';              // 'T' stopped, 'Z' dead and only waiting to be reaped; '\0' when it has gone
  pid_t parent = 0;               //
  std::uint64_t cpu_ticks = 0;    // its own, and those of the children that it has waited for
  std::uint64_t start_ticks = 0;  // since the machine started: tells two processes of one id apart

  // Neither gone nor dead.
  [[nodiscard]] bool runs() const { return state != '\0' && state != 'Z' && state != 'X'; }
};
[[nodiscard]] ProcessStat process_stat(pid_t process);
// The same of the text of /proc/ID/stat, for who reads hundreds a second.
[[nodiscard]] ProcessStat parse_process_stat(std::string_view text);

struct LiveThread {
  pid_t id = 0;
  bool stopped = false;
  bool waits_in_kernel = false;  // uninterruptibly
};
[[nodiscard]] std::vector<LiveThread> live_threads(pid_t process);
// Whether it runs none of its own code until it is continued. A thread that waits in the kernel, as for a stopped child
// of vfork(2), stops only when it returns from there.
[[nodiscard]] bool is_stopped(pid_t process);

// Signals the listed processes, and returns whether there was one. SIGSTOP also reaches what they fork meanwhile.
Result<bool> signal_processes(const std::function<std::vector<pid_t>()>& list, int number);

// The whole of a file of its folder: "cmdline", "environ".
[[nodiscard]] std::string process_text(pid_t process, std::string_view file);
// "postgres".
[[nodiscard]] std::string program_name(pid_t process);
// Its ids, from this namespace of processes to its own.
[[nodiscard]] std::vector<pid_t> process_ids_inwards(pid_t process);
// The inode of one of its namespaces ("pid", "net", "mnt"); 0 when it has gone.
[[nodiscard]] ino_t namespace_of(pid_t process, const char* kind);

// In its resident memory, and how much of that is files that others may share.
struct ProcessMemory {
  std::uint64_t resident_bytes = 0;
  std::uint64_t shared_bytes = 0;
};
[[nodiscard]] ProcessMemory process_memory(pid_t process);

// A line of /proc/meminfo ("MemAvailable"), in MiB.
[[nodiscard]] double machine_memory_mib(std::string_view key);

}  // namespace chamber
