#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "harness/base/whole_file.h"
#include "reports/format/attachment.h"
#include "reports/format/figures.h"
#include "reports/matrix/matrix_report.h"
#include "reports/matrix/measured.h"

namespace chamber {

using matrix::Attempt;
using matrix::CaseResult;
using matrix::MatrixResult;
using matrix::Status;

std::vector<CauseGroup> group_by_cause(const MatrixResult& result) {
  std::map<std::pair<Status, std::string>, CauseGroup> groups;
  for (const CaseResult& test : result.cases) {
    if (test.status == Status::kPassed) continue;
    const Attempt* const last = test.telling();
    const std::string& why = last == nullptr ? test.why : last->why;
    const std::string& cause = last == nullptr ? test.why : last->cause;
    CauseGroup& group = groups[{test.status, cause}];
    const bool shorter = last != nullptr && last->evidence.size() < group.evidence.size();
    if (group.cases.empty() || shorter) {
      group.status = test.status;
      group.cause = cause;
      group.why = why;
      if (last != nullptr) group.evidence = last->evidence;
    }
    group.cases.push_back(&test);
  }
  std::vector<CauseGroup> sorted;
  for (auto& entry : groups) {
    CauseGroup& group = entry.second;
    const auto differs = [&](const CaseResult* test) {
      return test->telling() != nullptr && test->telling()->why != group.why;
    };
    if (std::ranges::any_of(group.cases, differs)) group.why += " (the figures of one case)";
    sorted.push_back(std::move(group));
  }
  const auto rank = [](Status status) {
    // Failures, errors, inconclusive, not run, known defects.
    if (status == Status::kKnownDefect) return 4;
    return status == Status::kError ? 1 : status == Status::kInconclusive ? 2 : status == Status::kNotRun ? 3 : 0;
  };
  std::stable_sort(sorted.begin(), sorted.end(), [&](const CauseGroup& a, const CauseGroup& b) {
    return std::pair(rank(a.status), -static_cast<long>(a.cases.size())) <
           std::pair(rank(b.status), -static_cast<long>(b.cases.size()));
  });
  return sorted;
}

std::vector<std::string> case_notices(const std::vector<CaseResult>& cases, const CaseNames& names) {
  constexpr std::size_t kMostNamed = 3;
  std::map<std::string, std::vector<std::string>> ids_by_text;
  for (const CaseResult& test : cases) {
    const auto add = [&](const std::string& text) {
      std::vector<std::string>& ids = ids_by_text[text];
      if (ids.empty() || ids.back() != test.id) ids.push_back(test.id);
    };
    std::ranges::for_each(test.overridden, add);
    for (const Attempt& attempt : test.attempts) {
      std::ranges::for_each(attempt.facts.known_defects, add);
      std::ranges::for_each(attempt.facts.not_enforced, add);
      std::ranges::for_each(attempt.facts.notes, add);
    }
  }
  std::vector<std::string> notices;
  for (auto& [text, ids] : ids_by_text) {
    const std::string more = ids.size() > kMostNamed ? fmt::format(" and {} more", ids.size() - kMostNamed) : "";
    ids.resize(std::min(ids.size(), kMostNamed));
    for (std::string& id : ids) id = names.of(id);
    notices.push_back(fmt::format("{}{}: {}", fmt::join(ids, ", "), more, text));
  }
  return notices;
}

std::string defect_advice(const MatrixResult& result) {
  std::set<std::string> scenarios;
  for (const CaseResult& test : result.cases) {
    if (test.status == Status::kKnownDefect && !test.accepts_defect && !test.values.empty())
      scenarios.insert(test.values.back());
  }
  if (scenarios.empty() || result.is_measurement) return "";
  return fmt::format("A known defect fails the matrix. To accept it, write into the matrix file: accept_defects: [{}]",
                     fmt::join(scenarios, ", "));
}

std::vector<std::string> matrix_notices(const MatrixResult& result, const CaseNames& names) {
  std::vector<std::string> notices = result.notes;
  if (std::string advice = defect_advice(result); !advice.empty()) notices.insert(notices.begin(), std::move(advice));
  std::ranges::move(case_notices(result.cases, names), std::back_inserter(notices));
  return notices;
}

std::string stand_in_suffix(const std::vector<std::string>& components) {
  return components.empty() ? "" : fmt::format(" (with a stand-in for {})", fmt::join(components, ", "));
}

std::string cases_text(const MatrixResult& result) {
  const std::uint64_t passed = result.count(Status::kPassed);
  std::string text = fmt::format("{} of {} passed", count_text(passed), plural(result.cases.size(), "case"));
  const auto measured =
      std::ranges::count_if(result.cases, [](const CaseResult& test) { return is_only_measured(test); });
  if (measured > 0) text += fmt::format(" ({} measured only: no limit was set for an outage that occurred)", measured);
  const auto add = [&](Status status, const char* words) {
    if (const std::uint64_t count = result.count(status); count > 0)
      text += fmt::format(", {} {}", count_text(count), words);
  };
  add(Status::kFailed, "failed");
  add(Status::kError, "had an error");
  add(Status::kInconclusive, "inconclusive");
  add(Status::kNotRun, "not run");
  if (const std::uint64_t known = result.count(Status::kKnownDefect); known > 0) {
    text += ", " + plural(known, "known defect");
    const auto refused = std::ranges::count_if(result.cases, [](const CaseResult& test) {
      return test.status == Status::kKnownDefect && !test.accepts_defect;
    });
    if (refused > 0) text += fmt::format(" ({} not accepted)", refused);
  }
  if (const std::uint64_t flakes = result.flakes(); flakes > 0) text += "; " + plural(flakes, "flake");
  return text + stand_in_suffix(matrix::stand_ins_of(result.cases));
}

std::string render_matrix_json(const MatrixResult& result) {
  return to_json(result).dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

Result<void> write_matrix_reports(const MatrixResult& result, const std::filesystem::path& folder) {
  CHAMBER_CHECK(write_whole(folder / kMatrixResultFile, render_matrix_json(result)));
  CHAMBER_CHECK(write_whole(folder / kMatrixHtmlFile, render_matrix_html(result)));
  CHAMBER_CHECK(write_whole(folder / kMatrixJunitFile, render_matrix_junit(result, seen_from(ci_workspace(), folder))));
  return write_whole(folder / kMatrixMarkdownFile, render_matrix_markdown(result));
}

}  // namespace chamber
