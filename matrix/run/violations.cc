#include "matrix/run/violations.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "harness/check/kinds.h"
#include "matrix/result.h"

namespace chamber::matrix {
namespace {

constexpr std::array<std::string_view, 1> kCorruption = {"torn object"};

bool mentions_corruption(std::string_view text) {
  return std::ranges::any_of(kCorruption,
                             [&](std::string_view error) { return text.find(error) != std::string_view::npos; });
}

// The summary of a failed `errors` check lists every forbidden class. Its evidence has the ones that occurred.
bool errors_show_corruption(std::string_view why, const std::vector<std::string>& evidence) {
  bool has_classes = false;
  for (const std::string& line : evidence) {
    if (line.find("NOT allowed: ") == std::string::npos) continue;
    if (mentions_corruption(line)) return true;
    has_classes = true;
  }
  return !has_classes && mentions_corruption(why);
}

}  // namespace

bool is_corruption(std::string_view error) {
  return std::ranges::find(kCorruption, error) != kCorruption.end();
}

std::vector<std::string> violations_in(std::string_view why, const std::vector<std::string>& evidence) {
  const std::size_t end = why.find(": ");
  if (end == std::string_view::npos) return {};
  const std::string_view check = why.substr(0, end);
  // A reason need not come from a check, so an unknown name is no violation here.
  const CheckKind& kind = *CheckName(check).kind;
  const bool corrupt = kind.name == "errors" && errors_show_corruption(why, evidence);
  if (corrupt || (!kind.name.empty() && !kind.has(CheckKind::kRetryable))) return {std::string(check)};
  return {};
}

bool has_lost_writes(const Downtime& downtime) {
  return downtime.data_loss == LossState::kLost || downtime.lost_writes.value_or(0) > 0;
}

std::string measured_loss_text(const Downtime& downtime) {
  const std::uint64_t count = downtime.lost_writes.value_or(0);
  return fmt::format("{} had {}lost write{}, which fails a measurement", downtime.workload,
                     count > 0 ? fmt::format("{} ", count) : "", count == 1 ? "" : "s");
}

void fail_measured_loss(Attempt& attempt) {
  const auto lost = std::ranges::find_if(attempt.facts.downtimes, has_lost_writes);
  if (lost == attempt.facts.downtimes.end() || !attempt.facts.violations.empty()) return;
  attempt.status = Status::kFailed;
  attempt.facts.missed_only_limits = false;
  attempt.cause = "lost writes of " + lost->workload;
  attempt.facts.violations = {attempt.cause};
  if (!attempt.why.empty()) attempt.evidence.insert(attempt.evidence.begin(), attempt.why);
  attempt.why = measured_loss_text(*lost);
}

}  // namespace chamber::matrix
