#include "matrix/run/shared_cell.h"

#include <future>

#include "harness/base/clock.h"
#include "harness/base/whole_file.h"
#include "matrix/run/outcome.h"

namespace chamber::matrix {

Result<std::filesystem::path> await_cell(SharedCell& cell, const Case& test, const std::filesystem::path& parent,
                                         const std::function<void()>& meanwhile) {
  auto prepared = std::async(std::launch::async, [&] { return cell.prepare(test, parent); });
  while (prepared.wait_for(std::chrono::milliseconds(500)) != std::future_status::ready) meanwhile();
  return prepared.get();
}

Result<Attempt> attempt_without_cell(const Error& error, const std::filesystem::path& log) {
  CHAMBER_CHECK(write_whole(log, error.message() + "\n"));
  Attempt attempt;
  attempt.status = Status::kError;
  attempt.started = wall_time_utc();
  attempt.why = error.first_line();
  attempt.cause = without_numbers(attempt.why);
  return attempt;
}

}  // namespace chamber::matrix
