#include "reports/run/report.h"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>

#include "harness/cell/found.h"
#include "harness/document/special_file.h"
#include "harness/history/events.h"
#include "harness/history/memory_limit.h"
#include "harness/history/reader.h"
#include "reports/answer/service_risks.h"
#include "reports/evidence/command_timelines.h"
#include "reports/evidence/lag_timelines.h"
#include "reports/evidence/outage_spans.h"
#include "reports/format/figures.h"
#include "reports/run/failure_time.h"
#include "reports/run/known_defects.h"

namespace chamber {
namespace {

Result<nlohmann::json> load_json(const std::filesystem::path& path) {
  CHAMBER_CHECK(document::refuse_special_file(path));
  errno = 0;
  std::ifstream file(path, std::ios::binary);
  if (!file) return fail(ErrorKind::kInput, "{}: {}", path.string(), errno_text(errno));
  const std::string text((std::istreambuf_iterator<char>(file)), std::istreambuf_iterator<char>());
  try {
    return nlohmann::json::parse(text);
  } catch (const nlohmann::json::exception& error) {
    return fail(ErrorKind::kInput, "{}: not JSON: {}", path.string(), error.what());
  }
}

std::string joined(const std::vector<std::string>& parts) {
  return fmt::format("{}", fmt::join(parts, ", "));
}

// For result.json: the rows that began during each part.
void add_warnings_of_parts(Report& report) {
  constexpr std::size_t kMostWarnings = 3;
  constexpr std::size_t kLongestWarning = 160;
  const auto add_to = [&](OutagePart& part) {
    for (const ChangeRow& row : report.changes.rows) {
      if (part.warnings.size() == kMostWarnings || !part.setting.empty()) return;
      if (row.source != ChangeSource::kLog || row.level == LogLevel::kInfo || row.is_routine) continue;
      if (row.first_s >= part.start_s && row.first_s < part.end_s)
        part.warnings.push_back(
            fmt::format("{} logged \"{}\"", nodes_text(row), quotable(row.message, kLongestWarning)));
    }
  };
  for (WorkloadTimeline& workload : report.timeline.workloads) {
    for (OutageSpan& outage : workload.outages) std::ranges::for_each(outage.parts, add_to);
  }
}

}  // namespace

Result<Report> load_report(const std::filesystem::path& folder) {
  Report report;
  const auto run = CHAMBER_TRY(load_json(folder / kRunFile));
  report.record = CHAMBER_TRY(run_record_from_json(run).context((folder / kRunFile).string()));
  const auto verdict = CHAMBER_TRY(load_json(folder / kVerdictFile));
  report.verdict = CHAMBER_TRY(verdict_from_json(verdict).context((folder / kVerdictFile).string()));
  report.plan = load_plan_values(folder / "plan.json");
  const std::filesystem::path history = folder / kHistoryFile;
  const auto read_history = [&]() -> Result<void> {
    add_history(CHAMBER_TRY(load_history(history)), folder, report);
    return {};
  };
  CHAMBER_CHECK(unless_out_of_memory(history.string(), read_history));
  report.logs = logs_of_failure(folder, report);
  return report;
}

void add_history(const History& history, const std::filesystem::path& folder, Report& report) {
  TimelineBuilder builder;
  for (const Operation& operation : history.operations) builder.add(operation);
  report.timeline = builder.finish(history);
  for (WorkloadTimeline& workload : report.timeline.workloads) {
    workload.probes = static_cast<std::uint64_t>(
        std::ranges::count(history.probes, history.find_name(workload.name).value_or(0), &Operation::workload));
  }
  report.logged_defect_texts = logged_defect_texts(folder, report.record);
  const auto defects = undeclared_defects(folder, report);
  report.undeclared_defects =
      defects ? *defects : std::vector{"The known defects could not be read: " + defects.error().message()};
  report.timeline.lags = lag_timelines(history, report.verdict);
  report.commands = command_timelines(history, report.verdict, report.plan);
  report.faults = named_faults(history, report.plan);
  report.alert_rules = alert_rule_timelines(history);
  for (const auto& [at, one] : history.all<Unscraped>()) report.unscraped.push_back(one);
  for (const auto& [at, remark] : history.all<RunRemark>()) {
    if (!std::ranges::contains(report.remarks, remark.text)) report.remarks.push_back(remark.text);
  }
  for (const auto& [at, one] : history.all<ClientLimit>()) report.client_limits.push_back(one);
  report.help = operator_work(history);
  report.resources = resource_report(history);
  report.errors = error_examples(history);
  report.lost_leaders = language::lost_leaders(history, report.plan.failover_rules);
  add_outage_spans(history, folder, report);
  report.requests = failed_requests(history, report);
  report.server_state = server_state(history, report.requests);
  report.changes = what_changed(history, folder, report);
  add_warnings_of_parts(report);
  report.risks = risk_sentences(history, report);
  report.overload = overload_sentences(history, report);
}

ServerLogs logs_of_failure(const std::filesystem::path& folder, const Report& report) {
  const std::optional<FailureTime> time = failure_time(report.verdict, report.timeline);
  if (!time) return {};
  return load_server_logs(folder, report.record, report.timeline.origin_wall, time->from_s, time->until_s);
}

Conclusion conclude(const Report& report) {
  Conclusion conclusion{.judgement = report.verdict.overall, .reasons = {}};
  const auto worsen = [&](Judgement to, std::string reason) {
    if (conclusion.judgement != Judgement::kFail) conclusion.judgement = to;
    conclusion.reasons.push_back(std::move(reason));
  };
  const RunRecord& record = report.record;
  if (record.incomplete) worsen(Judgement::kInconclusive, "The run ended early: " + *record.incomplete);
  if (record.partial_from)
    worsen(Judgement::kInconclusive,
           fmt::format("This is a partial run from the step {}, without load.", *record.partial_from));
  if (!report.timeline.complete) {
    worsen(Judgement::kInconclusive, "The history was cut short: " + report.timeline.incomplete_reason);
  }
  if (!record.cleanup) {
    worsen(Judgement::kInconclusive, "The run did not record a clean-up. Run `chamber reap`.");
  } else if (!record.cleanup->ok) {
    worsen(Judgement::kFail, record.cleanup->left.empty() ? "The clean-up failed."
                                                          : "The clean-up left: " + joined(record.cleanup->left));
  }
  if (!record.secrets) {
    worsen(Judgement::kInconclusive, "The artifacts were not searched for secrets.");
  } else if (!record.secrets->found.empty()) {
    worsen(Judgement::kFail, "A secret was found in an artifact: " + joined(record.secrets->found));
  }
  if (!record.platform) return conclusion;
  // The checks saw another platform than the user's: one without a Job's work, or without a part of the change.
  for (const RunRecord::Platform::Fact& remark : record.platform->remarks) {
    if (remark.affects == kAffectsInstallation || remark.affects == kAffectsChange)
      worsen(Judgement::kInconclusive, fmt::format("{}: {}.", remark.seen_in, remark.text));
  }
  return conclusion;
}

std::string checks_text(const Verdict& verdict) {
  const auto count = [&](Judgement judgement) {
    return static_cast<std::uint64_t>(
        std::count_if(verdict.results.begin(), verdict.results.end(),
                      [&](const CheckResult& result) { return result.judgement == judgement; }));
  };
  const std::uint64_t all = verdict.results.size();
  const std::uint64_t failed = count(Judgement::kFail);
  const std::uint64_t inconclusive = count(Judgement::kInconclusive);
  if (all == 0) return "No checks ran";
  const auto not_enforced = static_cast<std::uint64_t>(
      std::ranges::count_if(verdict.results, [](const CheckResult& result) { return !result.not_enforced.empty(); }));
  std::string text;
  if (failed + inconclusive == 0) text = fmt::format("{} of {} passed", all - not_enforced, plural(all, "check"));
  if (failed > 0) text = fmt::format("{} of {} failed", failed, plural(all, "check"));
  if (inconclusive > 0) {
    text += failed > 0 ? fmt::format(", {} inconclusive", inconclusive)
                       : fmt::format("{} of {} inconclusive", inconclusive, plural(all, "check"));
  }
  if (not_enforced > 0) text += fmt::format(", {} not enforced", not_enforced);
  return text;
}

std::vector<std::string> stand_ins(const RunRecord& record) {
  std::vector<std::string> names;
  for (const auto& engine : record.engines) {
    if (engine.engine == kStandIn) names.push_back(engine.component);
    if (engine.is_broken_on_purpose()) names.push_back(engine.engine);
  }
  return names;
}

}  // namespace chamber
