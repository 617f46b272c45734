// The options `--only` and `--times`, which change a plan after it is made.
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <sstream>

#include "harness/check/old_results.h"
#include "harness/document/parse.h"
#include "matrix/plan/plan.h"

namespace chamber::matrix {
namespace {

// Released versions wrote this prefix too, so it identifies their narrowed results.

// Whether the ID has all parts of the name, in their order. Reports name a case by some of its parts.
bool is_name_of_case(const std::string& name, const std::string& id) {
  const std::string dotted = "." + id + ".";
  std::size_t at = 0;
  std::istringstream parts(name);
  for (std::string part; at != std::string::npos && std::getline(parts, part, '.');) {
    at = dotted.find("." + part + ".", at);
    if (at != std::string::npos) at += part.size() + 1;
  }
  return at != std::string::npos;
}

// Empty unless `pattern` names a case.
std::string advice_for_case_name(const Plan& plan, const std::string& pattern) {
  const auto named =
      std::ranges::find_if(plan.cases, [&](const Case& test) { return is_name_of_case(pattern, test.id); });
  if (!pattern.contains('.') || named == plan.cases.end()) return {};
  std::string options;
  for (std::size_t axis = 0; axis < plan.axes.size(); ++axis) {
    const auto differs = [&](const Case& test) { return test.values[axis] != named->values[axis]; };
    if (axis + 1 == plan.axes.size() || std::ranges::any_of(plan.cases, differs))
      options += fmt::format(" --only {}={}", plan.axes[axis], named->values[axis]);
  }
  return fmt::format("; --only takes the values of axes, so for the case {} write{}", named->id, options);
}

}  // namespace

void complete_left_out(LeftOut& group, const document::Node&) {
  group.is_narrowing = group.required || old_results::is_narrowing(group.because);
}

Result<void> keep_only(Plan& plan, const std::map<std::string, std::vector<std::string>>& wanted) {
  for (const auto& entry : wanted) {
    const std::string& name = entry.first;
    const std::vector<std::string>& patterns = entry.second;
    const auto axis = std::find(plan.axes.begin(), plan.axes.end(), name);
    if (axis == plan.axes.end()) {
      return fail(ErrorKind::kInput, "{} has no axis {}{}", plan.matrix, document::quote(name),
                  document::did_you_mean(name, plan.axes));
    }
    const auto place = static_cast<std::size_t>(axis - plan.axes.begin());
    const std::size_t before = plan.cases.size();
    const std::string advice = patterns.empty() ? "" : advice_for_case_name(plan, patterns.front());
    std::set<std::string> others;
    std::vector<SkippedCase> required;
    std::erase_if(plan.cases, [&](const Case& test) {
      const std::string& value = test.values[place];
      // A scenario is known by its name, too.
      const std::string_view name_alone = std::string_view(value).substr(value.find('/') + 1);
      const bool fits = std::any_of(patterns.begin(), patterns.end(), [&](const std::string& pattern) {
        return fits_pattern(pattern, value) || fits_pattern(pattern, name_alone);
      });
      if (!fits) others.insert(value);
      if (!fits && test.required) required.push_back({test.id, test.values.back()});
      return !fits;
    });
    if (plan.cases.empty()) {
      return fail(ErrorKind::kInput, "no case of {} has a {} that matches {}{}", plan.matrix, name,
                  fmt::join(patterns, ", "),
                  !advice.empty()
                      ? advice
                      : document::did_you_mean(patterns.front(), std::ranges::to<std::vector<std::string>>(others)));
    }
    if (before == plan.cases.size()) continue;
    plan.left_out.push_back(
        {.because = fmt::format("not asked for: the {} does not match --only {}", name, fmt::join(patterns, ", ")),
         .count = before - plan.cases.size(),
         .examples = {},
         .required = std::move(required),
         .is_narrowing = true});
    plan.pairs = {};
  }
  return {};
}

void repeat(Plan& plan, int times) {
  const std::vector<Case> once = plan.cases;
  for (int number = 2; number <= times; ++number) {
    for (Case test : once) {
      test.id += fmt::format(".{}", number);
      test.round = number;
      if (plan.shifts_faults)
        test.arguments.insert(test.arguments.end(),
                              {"--set", fmt::format("shift={:.4g}%", 100.0 * (number - 1) / times)});
      plan.cases.push_back(std::move(test));
    }
  }
}

}  // namespace chamber::matrix
