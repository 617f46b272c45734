// The parts of a substrate that reach into its nodes: their processes, their files, and commands run in them.
// These base classes are what a substrate without the part has: they see nothing and refuse every change.
#pragma once

#include <sys/types.h>

#include <array>
#include <istream>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/cell/node.h"
#include "harness/process/process.h"

namespace chamber {

struct ProcessState {
  bool started = false;                 // ever
  bool running = false;                 // a paused process runs
  bool planned = false;                 // its end was asked for through this interface
  pid_t id = 0;                         // as its node sees it; 0 where the substrate does not know it
  std::string ended_how;                // "exit code 1", "signal 9 (Killed)"; empty while it runs
  std::optional<ExitStatus> exit = {};  // where the substrate knows it

  void end_with(const ExitStatus& status);
};

// A substrate that restarts a process at once writes one of these into its log, because a poll would miss the exit.
inline constexpr const char* kDiedOfSignal = "chamber: the previous process died of signal ";
inline constexpr const char* kExitedByItself = "chamber: the previous process exited by itself";

// Whether it died of a signal that only a defect sends. A wrapper, such as a shell script, reports its child's signal
// in the exit code.
[[nodiscard]] bool is_crash(const ExitStatus& status);

struct NodeProcess {
  pid_t id = 0;
  std::string program;  // see program_names()

  bool operator==(const NodeProcess&) const = default;
};

// Of a process or container that a supervisor restarts.
struct Restarts {
  std::string name;
  int count = 0;
  Duration previous_run{};  // how long it ran before its latest exit
  Duration current_run{};
  Duration shutdown_limit{};  // if that exit had the code 0: the longest time for which it may have been shutting down
};

struct ExecResult {
  int exit_code = 0;   // 128 + signal when it was killed
  std::string output;  // standard output and error, in order, at most 1 MiB
};

class Processes {
 public:
  virtual ~Processes() = default;
  virtual Result<void> start(std::string_view node, std::string_view process);
  // The program that the process starts from now on: a path as nodes see it.
  virtual Result<void> use_program(std::string_view node, std::string_view process, const std::string& program);
  // To one process of a node, not to its children. A deadly signal marks the end as planned.
  virtual Result<void> signal(std::string_view node, std::string_view process, int signal);
  // To every process in the node, children and sidecars too. For SIGKILL it returns when none is left.
  virtual Result<void> signal_all(std::string_view node, int signal);
  // To every process in the node that runs this program, by the name that the kernel shows, so that a server dies under
  // its supervisor. kUnavailable when nothing runs it.
  virtual Result<void> signal_program(std::string_view node, std::string_view program, int signal);
  virtual Result<void> wait_ended(std::string_view node, std::string_view process, Deadline deadline);
  [[nodiscard]] virtual ProcessState state(std::string_view node, std::string_view process) const;
  // Every process in the node now.
  [[nodiscard]] virtual std::vector<NodeProcess> processes_in(std::string_view node) const;
  // Those of them that are paused (SIGSTOP).
  [[nodiscard]] virtual std::vector<NodeProcess> stopped_in(std::string_view node) const;
};

// Files under the node's folder.
class Files {
 public:
  virtual ~Files() = default;
  // Replaces the file atomically.
  virtual Result<void> write_file(std::string_view node, const NodeFile& file);
  [[nodiscard]] virtual Result<std::string> read_file(std::string_view node, std::string_view path) const;
  // For a file that may be too large for memory. kUnavailable when it does not exist.
  [[nodiscard]] virtual Result<std::unique_ptr<std::istream>> open_file(std::string_view node,
                                                                        std::string_view path) const;
  // The node's data volumes as this process sees them, and the directories in them that the node mounts separately.
  virtual Result<std::vector<std::string>> data_directories(std::string_view node);
};

class Commands {
 public:
  virtual ~Commands() = default;
  // Runs a program in the node and waits for it. The environment is PATH, HOME=/node and what is given.
  virtual Result<ExecResult> exec(std::string_view node, const ProcessSpec& process, std::string_view standard_input,
                                  Deadline deadline);
  // The same with the caller's own three streams. Returns the exit code. It is killed when its output hangs up.
  virtual Result<int> exec_interactive(std::string_view node, const ProcessSpec& process,
                                       const std::array<int, 3>& streams);
};

}  // namespace chamber

// "412 vault", for proofs.
template <>
struct fmt::formatter<chamber::NodeProcess> : fmt::formatter<std::string_view> {
  auto format(const chamber::NodeProcess& process, fmt::format_context& context) const {
    return fmt::format_to(context.out(), "{} {}", process.id, process.program);
  }
};
