// What every report is made from: the value of a run folder, without its operations.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/check/verdict.h"
#include "harness/history/events.h"
#include "harness/result/run_result.h"
#include "reports/changes/changes.h"
#include "reports/evidence/alert_rules.h"
#include "reports/evidence/command_timelines.h"
#include "reports/evidence/error_examples.h"
#include "reports/evidence/failed_requests.h"
#include "reports/evidence/named_faults.h"
#include "reports/evidence/operator_work.h"
#include "reports/evidence/resources.h"
#include "reports/run/plan_values.h"
#include "reports/run/server_logs.h"
#include "reports/run/timeline.h"

namespace chamber {

struct Report {
  RunRecord record;
  Verdict verdict;
  Timeline timeline;
  ServerLogs logs = {};  // from the time of the failure; empty when no check failed
  PlanValues plan = {};
  std::vector<ErrorExample> errors = {};
  // Of a team's own services; see reports/answer/service_risks.h.
  std::string risks = {};
  std::string overload = {};
  std::vector<std::string> logged_defect_texts = {};  // the `log` texts of known defects that a server did log
  CommandTimelines commands = {};
  ResourceReport resources = {};
  std::vector<NamedFault> faults = {};
  Changes changes = {};
  std::vector<AlertRuleTimeline> alert_rules = {};
  std::vector<Unscraped> unscraped = {};
  std::vector<std::string> remarks = {};  // see RunRemark
  OperatorWork help = {};
  std::vector<RequestGroup> requests = {};
  std::string server_state = {};
  std::vector<language::LostLeader> lost_leaders = {};
  std::map<std::string, double> down_before_fault_s = {};  // by workload; see early_outage.h
  std::vector<std::string> undeclared_defects = {};        // see known_defects.h
  std::vector<ClientLimit> client_limits = {};
};

// Names inside a run folder.
inline constexpr const char* kRunFile = "run.json";
inline constexpr const char* kVerdictFile = "verdict.json";
inline constexpr const char* kHistoryFile = "history.bin";
inline constexpr const char* kHtmlFile = "report.html";
inline constexpr const char* kJunitFile = "junit.xml";
inline constexpr const char* kMarkdownFile = "summary.md";

// Reads the three input files, the plan and the logs. The history must fit into memory, as for the checks.
// An error of kind kInput names the file and what is wrong in it.
[[nodiscard]] Result<Report> load_report(const std::filesystem::path& folder);
// Fills in the timeline, the errors and the changes of a report that has its verdict and its plan.
void add_history(const History& history, const std::filesystem::path& folder, Report& report);
// For Report::logs.
[[nodiscard]] ServerLogs logs_of_failure(const std::filesystem::path& folder, const Report& report);

// What the run comes to: the checks' verdict, made worse by what no check sees. A failed clean-up or a secret in an
// artifact is a fail; a run that ended early, a history cut short, or a search for secrets or a clean-up that was not
// done is at best inconclusive.
struct Conclusion {
  Judgement judgement = Judgement::kInconclusive;
  std::vector<std::string> reasons;  // beyond the checks; one line each
};
[[nodiscard]] Conclusion conclude(const Report& report);

// "6 of 6 checks passed", "2 of 6 checks failed, 1 inconclusive", "5 of 6 checks passed, 1 not enforced".
[[nodiscard]] std::string checks_text(const Verdict& verdict);

// The components that a stand-in played, in order, and the engines that were broken on purpose.
[[nodiscard]] std::vector<std::string> stand_ins(const RunRecord& record);

}  // namespace chamber
