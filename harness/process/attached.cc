#include "harness/process/attached.h"

#include <poll.h>

#include <cerrno>
#include <csignal>

namespace chamber {

Result<int> run_attached(SpawnOptions options, const std::array<int, 3>& streams) {
  constexpr Duration kLookEvery = std::chrono::milliseconds(50);
  options.standard_input = streams[0];
  options.standard_output = streams[1];
  options.standard_error = streams[2];
  const Process process = CHAMBER_TRY(Process::spawn(options));
  while (true) {
    const Result<ExitStatus> status = process.wait(Deadline::in(kLookEvery));
    if (status) return status->shell_code();
    if (status.error().kind() != ErrorKind::kTimeout) return std::unexpected(status.error());
    pollfd output{streams[1], 0, 0};
    // A pipe without a reader reports an error.
    const bool hung_up = poll(&output, 1, 0) > 0 && (output.revents & (POLLHUP | POLLERR)) != 0;
    // It leads a session of its own, so its ID is also that of its group.
    if (hung_up && kill(-process.pid(), SIGKILL) != 0 && errno != ESRCH)
      return fail_errno(errno, "killing {}", options.arguments.front());
  }
}

}  // namespace chamber
