#include "matrix/run/child.h"

#include <fcntl.h>
#include <signal.h>

#include <algorithm>

#include "harness/base/fd.h"
#include "harness/base/log.h"
#include "harness/process/error_json.h"

namespace chamber::matrix {
namespace {

constexpr Duration kTidyEnd = std::chrono::seconds(60);  // after SIGINT, until SIGKILL

Result<Fd> open_for(const std::filesystem::path& file, int flags) {
  Fd opened(open(file.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | flags, 0600));
  if (!opened.valid()) return fail_errno(errno, "creating {}", file.string());
  return opened;
}

}  // namespace

Result<Child> Child::start(const ChildOptions& options) {
  const Fd log = CHAMBER_TRY(open_for(options.log, O_APPEND));
  const Fd answer = options.answer.empty() ? Fd() : CHAMBER_TRY(open_for(options.answer, O_TRUNC));
  SpawnOptions spawn;
  spawn.arguments = options.arguments;
  spawn.environment = options.environment;
  spawn.environment[kErrorFileVariable] = error_file_beside(options.log);
  spawn.working_directory = std::filesystem::current_path();
  spawn.standard_output = answer.valid() ? answer.get() : log.get();
  spawn.standard_error = log.get();
  spawn.die_with_parent = true;
  return Child(CHAMBER_TRY(Process::spawn(spawn)), options.log);
}

void Child::wait(Duration longest) const {
  // That it still runs is no error here.
  static_cast<void>(process_.wait(Deadline::in(longest)));
}

void Child::look(const ProcessForest& processes) {
  const MachineUse seen = processes.use_of(process_.pid());
  most_ = {std::max(most_.memory_mib, seen.memory_mib), std::max(most_.cpu_s, seen.cpu_s)};
}

void Child::end(bool over_limit) {
  int number = SIGINT;
  if (!kill_at_) {
    over_limit_ = over_limit;
    kill_at_ = Deadline::in(kTidyEnd);
  } else if (kill_at_->expired()) {
    number = SIGKILL;
  } else {
    return;
  }
  if (const Result<void> sent = process_.signal(number); !sent) log::warn("{}", sent.error());
}

}  // namespace chamber::matrix
