#include "harness/cli/matrix/assess_needs.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "harness/base/text.h"
#include "harness/session/client/cell_client.h"
#include "matrix/assess/assessment.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

constexpr std::string_view kReasonFollows = ": ";

std::string failure_name(const std::string& scenario) {
  return scenario.substr(scenario.find('/') + 1);
}

// A few are described, and more are only named.
std::string failures_text(const std::vector<std::string>& scenarios, const language::Catalogue& catalogue) {
  constexpr std::size_t kMostDescribed = 2;
  std::vector<std::string> texts;
  for (const std::string& scenario : scenarios) {
    const auto entry = std::ranges::find(catalogue.entries(), failure_name(scenario), &language::CatalogueEntry::name);
    const bool is_described = scenarios.size() <= kMostDescribed && entry != catalogue.entries().end();
    texts.push_back(is_described ? fmt::format("\"{}\"", text::trim_end(entry->about(), ".")) : failure_name(scenario));
  }
  std::ranges::sort(texts);
  return fmt::format("{}", fmt::join(texts, ", "));
}

// If no failure is left, all stay and end as not run, because nothing was tested.
void leave_out_failures(matrix::Plan& plan, const std::map<std::string, std::string>& why_by_case) {
  if (why_by_case.size() == plan.cases.size()) return;
  for (const matrix::Case& test : plan.cases) {
    if (!why_by_case.contains(test.id)) continue;
    const std::string because = "not on this machine: " + why_by_case.at(test.id);
    auto group = std::ranges::find(plan.left_out, because, &matrix::LeftOut::because);
    if (group == plan.left_out.end()) group = plan.left_out.insert(group, {because, 0, {test.id}});
    ++group->count;
    group->scenarios.push_back(test.values.back());
  }
  std::erase_if(plan.cases, [&](const matrix::Case& test) { return why_by_case.contains(test.id); });
}

}  // namespace

Result<void> keep_selected_failures(matrix::Plan& plan, std::vector<std::string> patterns) {
  for (std::string& pattern : patterns) {
    const std::string typed = pattern;
    if (!pattern.contains('/')) pattern.insert(0, matrix::kAssessFamily);
    const auto is_it = [&](const matrix::Case& test) { return matrix::fits_pattern(pattern, test.values.back()); };
    if (std::ranges::none_of(plan.cases, is_it))
      return fail(ErrorKind::kInput, "--only {}: no failure that fits has this name; --plan-only lists them", typed);
  }
  return patterns.empty() ? Result<void>() : matrix::keep_only(plan, {{"scenario", patterns}});
}

Result<void> prepare_machine(matrix::Plan& plan, const language::Catalogue& catalogue, const MatrixOptions& options,
                             Targets& targets) {
  std::map<std::string, std::string> impossible;
  std::map<std::string, std::int64_t> nodes;
  std::set<std::string> missing;
  for (const matrix::Case& test : plan.cases) {
    if (test.cannot) continue;
    const CaseNeeds needs = CHAMBER_TRY(needs_of_case(test, catalogue, options.common, targets));
    if (!needs.why_no_fault.empty()) {
      impossible[test.id] = needs.why_no_fault;
      continue;
    }
    for (const auto& [server, count] : needs.nodes) nodes[server] = std::max(nodes[server], count);
    missing.insert_range(needs.missing_servers);
  }
  leave_out_failures(plan, impossible);
  if (!options.common.json && !nodes.empty()) {
    std::vector<std::string> counts;
    for (const auto& [server, count] : nodes) counts.push_back(fmt::format("{} × {}", count, server));
    fmt::print(stderr, "{} will run. {}: {}.\n", plural(plan.cases.size(), "failure"),
               plan.cases.size() == 1 ? "It gets fresh copies of these servers"
                                      : "Each gets fresh copies of the servers that it needs, out of these",
               escape_terminal(fmt::format("{}", fmt::join(counts, ", "))));
  }
  if (missing.empty() || options.plan_only) return {};
  fmt::print(stderr, "Fetching the servers that this machine lacks: {}\n", fmt::join(missing, ", "));
  const int code =
      servers_get_command({.common = options.common, .names = {missing.begin(), missing.end()}, .is_aside = true});
  if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted");
  if (code == 0) return {};
  return fail(ErrorKind::kUnavailable, "a server could not be fetched; give it with --server NAME=PATH, or use --only");
}

std::vector<std::string> not_tested_in(const matrix::MatrixResult& result, const language::Catalogue& catalogue) {
  std::vector<std::string> lines;
  for (const matrix::LeftOut& group : result.left_out) {
    if (group.is_narrowing) {
      lines.push_back(fmt::format("{} that --only did not select.", plural(group.count, "other failure")));
    } else if (!group.scenarios.empty()) {
      // The planner begins each reason with its class.
      const std::size_t colon = group.because.find(kReasonFollows);
      lines.push_back(
          fmt::format("{}: {}.", failures_text(group.scenarios, catalogue),
                      group.because.substr(colon == std::string::npos ? 0 : colon + kReasonFollows.size())));
    }
  }
  if (result.of > 1) lines.push_back(fmt::format("The failures outside shard {}/{}.", result.shard, result.of));
  for (const std::string& line : result.cases.empty() ? std::vector<std::string>() : result.cases.front().overridden) {
    const auto has_it = [&](const matrix::CaseResult& test) { return std::ranges::contains(test.overridden, line); };
    if (std::ranges::all_of(result.cases, has_it) && !std::ranges::contains(lines, line)) lines.push_back(line);
  }
  return lines;
}

}  // namespace chamber
