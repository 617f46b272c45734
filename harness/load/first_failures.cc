#include "harness/load/first_failures.h"

#include <algorithm>

#include "harness/base/secret_search.h"
#include "harness/base/secrets.h"
#include "harness/base/utf8.h"
#include "harness/net/auth/redact.h"

namespace chamber::load {
namespace {

// Redacted before it is cut, because a cut secret is no longer recognised.
std::string quotable_line(const std::string& text, const SecretFinder& finder) {
  constexpr std::size_t kQuotedBytes = 300;
  std::string line = secrets().redact(text);
  if (!finder.find_in(line).empty()) return "‹not quoted, because it contains a secret›\n";
  std::ranges::replace(line, '\n', ' ');
  return utf8::shortened(redact_credentials(utf8::prefix(line, 10 * kQuotedBytes)), kQuotedBytes) + "\n";
}

}  // namespace

std::string first_failure_subject(std::string_view workload, std::string_view error) {
  return fmt::format("{}{}: {}", kFirstFailureNote, workload, error);
}

bool FirstFailures::is_new(const std::string& error) {
  constexpr std::size_t kMostClasses = 100;
  const std::lock_guard lock(mutex_);
  return seen_.size() < kMostClasses && seen_.insert(error).second;
}

void FirstFailures::note(const std::string& error, Instant start, const FailedCalls& calls) {
  if (recorder_ == nullptr || calls.all().empty() || !is_new(error)) return;
  const SecretFinder finder(secrets().all());
  std::string lines;
  for (const FailedCalls::Call& call : calls.all()) {
    lines += quotable_line(call.request, finder) + quotable_line(call.answer, finder);
  }
  recorder_->event(EventKind::kNote, first_failure_subject(workload_, error), lines, start);
}

}  // namespace chamber::load
