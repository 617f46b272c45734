#include "scenarios/language/times/own_limits.h"

#include <algorithm>

#include "harness/base/home.h"
#include "scenarios/language/times/stretch.h"

namespace chamber::language {
namespace {

bool is_written_by_team(const document::Source& source) {
  if (source.file().empty()) return source.text().starts_with("--set ");
  const std::filesystem::path family = std::filesystem::absolute(source.file()).parent_path();
  std::error_code missing;  // a scenario that was given as text has no directory
  return !std::filesystem::equivalent(family / "..", home_folder() / "scenarios", missing);
}

}  // namespace

Plan stretched_keeping_own_limits(Plan plan, double times, const std::string& why) {
  if (times <= 1) return plan;
  Plan longer = stretched(plan, times, why);
  bool has_own_limit = false;
  for (std::size_t i = 0; i < plan.checks.size(); ++i) {
    for (const auto& [name, parameter] : plan.checks[i].parameters.all()) {
      const auto* const limit = std::get_if<Budget>(&parameter.value);
      if (limit == nullptr || !limit->name.empty() || !is_written_by_team(parameter.source)) continue;
      longer.checks[i].parameters.set(name, parameter);
      has_own_limit = true;
    }
  }
  if (!has_own_limit) return longer;
  if (std::ranges::any_of(plan.checks, [](const CheckEntry& check) { return check.kind == "roles_changed"; })) {
    longer.stretch = Stretch{times, why + "; your own limits stay as written"};
    return longer;
  }
  plan.stretch = Stretch{1, why + ", but without `roles_changed` your own limits may include the length of a fault"};
  return plan;
}

}  // namespace chamber::language
