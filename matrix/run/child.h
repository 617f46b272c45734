// A program that a matrix started, with what was seen of it. Internal to this folder.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/base/clock.h"
#include "harness/process/process.h"
#include "matrix/run/machine_use.h"

namespace chamber::matrix {

struct ChildOptions {
  std::vector<std::string> arguments;
  std::map<std::string, std::string> environment;
  std::filesystem::path log;     // what it prints
  std::filesystem::path answer;  // what it prints on standard output, apart; empty: in the log
};

// Ends with the thread that started it, whatever ends that.
class Child {
 public:
  static Result<Child> start(const ChildOptions& options);

  [[nodiscard]] std::optional<ExitStatus> exit_status() const { return process_.exit_status(); }
  // Until it ends, or for so long.
  void wait(Duration longest) const;
  // Notes what it takes of the machine.
  void look(const ProcessForest& processes);
  // SIGINT, which lets it clean up; a minute later SIGKILL, by whoever goes on calling this.
  void end(bool over_limit = false);

  [[nodiscard]] double seconds_so_far() const { return seconds(now() - begin_); }
  [[nodiscard]] const MachineUse& most() const { return most_; }
  [[nodiscard]] const std::filesystem::path& log() const { return log_; }
  [[nodiscard]] bool asked_to_end() const { return kill_at_.has_value(); }
  [[nodiscard]] bool over_limit() const { return over_limit_; }

 private:
  Child(Process process, std::filesystem::path log)
      : process_(std::move(process)), log_(std::move(log)), begin_(now()) {}

  Process process_;
  std::filesystem::path log_;
  Instant begin_;
  MachineUse most_ = {};
  std::optional<Deadline> kill_at_ = {};
  bool over_limit_ = false;
};

}  // namespace chamber::matrix
