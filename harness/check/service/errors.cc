#include "harness/check/service/errors.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "harness/history/begun.h"

namespace chamber {
namespace {

bool contains(const std::vector<std::string>& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

}  // namespace

std::string_view error_class(const History& history, const Operation& operation) {
  return has_begun(history, operation) ? history.name(operation.error) : kTimedOut;
}

bool is_allowed(const ErrorsOptions& options, std::string_view error) {
  const auto is_in = [&](const std::vector<std::string>& names) {
    return contains(names, error) || (error == kPoolExhausted && contains(names, kTimedOut));
  };
  return (options.only.empty() || is_in(options.only)) && !is_in(options.never);
}

CheckResult check_errors(const History& history, const ErrorsOptions& options) {
  CheckResult result;
  result.check = fmt::format("errors {} {}", options.workload, to_string(options.when));
  struct Class {
    std::uint64_t count = 0;
    const Operation* first = nullptr;
  };
  std::map<std::string_view, Class> classes;
  for (const Operation* operation : operations_of(history, options.workload, options.when, options.margin)) {
    if (!is(*operation, options.which)) continue;
    ++result.operations;
    if (served(history, *operation)) continue;
    const bool in_pool = history.name(operation->error) == kPoolExhausted;
    Class& found = classes[in_pool ? kPoolExhausted : error_class(history, *operation)];
    if (found.count++ == 0) found.first = operation;
  }
  if (result.operations == 0) {
    result.summary = "there were no operations in those windows";
    return result;
  }
  result.judgement = Judgement::kPass;
  std::uint64_t wrong = 0;
  for (const auto& [name, found] : classes) {
    const bool allowed = is_allowed(options, name);
    if (!allowed) wrong += found.count;
    result.evidence.push_back(fmt::format("{} {}: {}, the first: {}", found.count, allowed ? "allowed" : "NOT allowed",
                                          name.empty() ? "no error class" : name, history.describe(*found.first)));
  }
  if (wrong > 0) result.judgement = Judgement::kFail;
  result.summary = fmt::format("{} of {} {} failed with an error that is not allowed", wrong, result.operations,
                               to_string(options.which));
  if (!options.only.empty()) result.summary += fmt::format("; allowed: {}", fmt::join(options.only, ", "));
  if (!options.never.empty()) result.summary += fmt::format("; never: {}", fmt::join(options.never, ", "));
  return result;
}

}  // namespace chamber
