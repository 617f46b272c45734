#include "reports/run/known_defects.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <optional>

#include "fixtures/servers/version.h"
#include "harness/check/before_fault.h"
#include "scenarios/language/scenario.h"

namespace chamber {
namespace {

using KnownDefect = RunRecord::KnownDefect;

std::vector<std::string> split_at(std::string_view text, std::string_view separator) {
  std::vector<std::string> parts;
  for (std::size_t at = text.find(separator); at != std::string_view::npos; at = text.find(separator)) {
    parts.emplace_back(text.substr(0, at));
    text.remove_prefix(at + separator.size());
  }
  parts.emplace_back(text);
  return parts;
}

// An engine may consist of several servers: "postgresql+patroni" has the version "15.20 + 3.1.2". The last engine
// counts, because a server that only supports another of its kind is created before it.
std::string version_of_server(const std::string& server, const std::vector<RunRecord::Engine>& engines) {
  std::string version;
  for (const RunRecord::Engine& engine : engines) {
    const std::string name = engine.engine.substr(0, engine.engine.find(" (broken: "));
    const std::vector<std::string> names = split_at(name, "+");
    const std::vector<std::string> versions = split_at(engine.version, " + ");
    for (std::size_t i = 0; i < std::min(names.size(), versions.size()); ++i) {
      if (names[i] == server) version = versions[i];
    }
  }
  return version;
}

bool explains(const KnownDefect& defect, const CheckResult& result) {
  if (!defect.affected || result.judgement != Judgement::kFail || failed_before_fault(result)) return false;
  return std::ranges::any_of(defect.checks,
                             [&](const std::string& name) { return language::names_check(name, result.check); });
}

bool is_explained(const RunRecord& record, const CheckResult& result) {
  return std::ranges::any_of(record.known_defects, [&](const KnownDefect& defect) { return explains(defect, result); });
}

bool is_reproduced(const KnownDefect& defect, const Verdict& verdict) {
  return std::ranges::any_of(verdict.results, [&](const CheckResult& result) { return explains(defect, result); });
}

bool has_deliberate_breakage(const RunRecord& record) {
  return record.broken_on_purpose || std::ranges::any_of(record.engines, [](const RunRecord::Engine& engine) {
           return engine.engine.find("(broken: ") != std::string::npos;
         });
}

std::string description_of(const KnownDefect& defect) {
  std::string_view about = defect.about;
  if (about.ends_with('.')) about.remove_suffix(1);
  return fmt::format("{} ({} {}{}{})", about, defect.server, defect.versions, defect.upstream.empty() ? "" : "; ",
                     defect.upstream);
}

DefectFinding finding_of(const KnownDefect& defect, const Report& report) {
  const std::string ran = defect.server + " " + defect.ran;
  const auto finding = [&](DefectOutcome outcome, const std::string& sentence) {
    return DefectFinding{outcome, fmt::format("{}: {}.", sentence, description_of(defect))};
  };
  if (defect.ran.empty()) {
    return finding(DefectOutcome::kVersionUnknown,
                   fmt::format("The run records no version of {}, so a known defect does not apply", defect.server));
  }
  if (is_reproduced(defect, report.verdict)) {
    return finding(DefectOutcome::kReproduced, "A check of a known defect failed on " + ran);
  }
  if (defect.affected && std::ranges::any_of(report.verdict.results, failed_before_fault)) {
    return finding(DefectOutcome::kNotReproduced, "A known defect does not explain a failure before its fault");
  }
  if (defect.affected) {
    return finding(DefectOutcome::kNotReproduced, "A known defect was not reproduced in this run on " + ran);
  }
  if (conclude(report).judgement == Judgement::kPass) {
    return finding(DefectOutcome::kPassesOutside,
                   fmt::format("The scenario passes on {}, which is outside the affected versions", ran));
  }
  return finding(DefectOutcome::kNotApplicable,
                 fmt::format("A known defect does not apply to {}, which is outside the affected versions", ran));
}

}  // namespace

Result<KnownDefect> with_version_that_ran(KnownDefect defect, const std::vector<RunRecord::Engine>& engines) {
  const servers::Constraint affected = CHAMBER_TRY(servers::Constraint::parse(defect.versions));
  const std::optional<servers::Version> version = servers::Version::parse(version_of_server(defect.server, engines));
  defect.ran = version ? version->text() : "";
  defect.affected = version && affected.allows(*version);
  return defect;
}

std::vector<DefectFinding> defect_findings(const Report& report) {
  std::vector<DefectFinding> findings;
  for (const KnownDefect& defect : report.record.known_defects) findings.push_back(finding_of(defect, report));
  return findings;
}

std::string known_defect_of(const Report& report) {
  const RunRecord& record = report.record;
  const bool other_failure = std::ranges::any_of(report.verdict.results, [&](const CheckResult& result) {
    return result.judgement == Judgement::kFail && !is_explained(record, result);
  });
  if (other_failure || has_deliberate_breakage(record) || !conclude(report).reasons.empty()) return "";
  std::vector<std::string> descriptions;
  for (const KnownDefect& defect : record.known_defects) {
    if (is_reproduced(defect, report.verdict)) descriptions.push_back(description_of(defect));
  }
  return fmt::format("{}", fmt::join(descriptions, "; "));
}

Verdict without_known_failures(const Report& report) {
  std::vector<CheckResult> results = report.verdict.results;
  for (CheckResult& result : results) {
    if (is_explained(report.record, result)) result.judgement = Judgement::kInconclusive;
  }
  return Verdict::of(std::move(results));
}

}  // namespace chamber
