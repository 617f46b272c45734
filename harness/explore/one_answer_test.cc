// The report, the matrix, measure, the gate and explore read one run the same way. The test is here because explore is
// the only layer above all the others.
#include <gmock/gmock.h>
#include <unistd.h>

#include "harness/base/whole_file.h"
#include "harness/check/allowed_loss/rollback.h"
#include "harness/check/run_checks.h"
#include "harness/check/safety/no_lost_acks.h"
#include "harness/explore/findings/classify.h"
#include "harness/explore/report/render.h"
#include "harness/explore/test_search.h"
#include "matrix/run/outcome.h"
#include "reports/answer/answer.h"
#include "reports/gate/gate.h"
#include "reports/matrix/downtime_report.h"
#include "reports/matrix/matrix_report.h"
#include "reports/run/render.h"
#include "reports/run/test_runs.h"

namespace chamber::explore {
namespace {

struct AnswerRow {
  const char* name;
  // The run.
  int lost_appends;
  bool has_final_read;
  enum class Checked : std::uint8_t { kEnforced, kNotEnforced, kWithinRpo, kAroundRollback, kNotAtAll } checked;
  // Its answer.
  LossState state;
  Judgement judgement;
  const char* in_report;  // how the line on data starts
  const char* in_matrix;  // likewise
  const char* in_measurement;
  int exit_code_of_measure;
};

// Appends during a kill. The final read lacks some of them.
History appends_of(const AnswerRow& row) {
  History history = test_slow_history();
  std::vector<std::int64_t> stored;
  std::int64_t value = 0;
  // A restore may take back only what was written since its backup, which is the kill here.
  const bool is_restored = row.checked == AnswerRow::Checked::kAroundRollback;
  const std::int64_t kept = is_restored ? 55 : 0;
  if (is_restored) history.events.back().at = test_instant(std::chrono::milliseconds(14'400));
  for (Operation& operation : history.operations) {
    operation.function = Function::kAppend;
    operation.value = ++value;
    const bool is_lost = value > kept && value <= kept + row.lost_appends;
    if (operation.outcome == Outcome::kOk && !is_lost) stored.push_back(value);
  }
  if (!row.has_final_read) return history;
  Operation read = history.operations.back();
  read.function = Function::kRead;
  read.value.reset();
  read.final = true;
  read.intended = read.start = read.end = history.complete_until;
  history.set_payload(read, stored);
  history.operations.push_back(read);
  return history;
}

Report report_of(const AnswerRow& row) {
  using enum AnswerRow::Checked;
  const History history = appends_of(row);
  const auto count_acks = [](const History& part) { return check_no_lost_acks(part, {.workload = "shop.orders"}); };
  Check check{"no_lost_acks shop.orders", count_acks};
  if (row.checked == kNotEnforced) check.not_enforced = "replication is asynchronous";
  if (row.checked == kWithinRpo) {
    check.run = [&](const History& whole) {
      CheckResult result = count_acks(whole);
      result.judgement = Judgement::kPass;
      for (Violation& found : result.violations) found.excused = found.count;
      return result;
    };
  }
  if (row.checked == kAroundRollback)
    check.run = [&](const History& whole) {
      return check_around_restores(whole, "kill", "kill", "shop.orders", count_acks);
    };
  if (row.checked == kNotAtAll) check.applies = [](const History&) { return false; };
  Report report;
  report.record = test_record();
  report.verdict = run_checks(history, {&check, 1});
  add_history(history, "no such folder", report);
  return report;
}

// Through the files that a run and a matrix write.
matrix::MatrixResult stored_matrix_of(const Report& report, bool is_measurement) {
  const nlohmann::json run = nlohmann::json::parse(render_json(report));
  matrix::MatrixResult result{.matrix = "m", .about = "", .digest = "d", .axes = {"scenario"}};
  result.is_measurement = is_measurement;
  matrix::CaseResult test{.id = "shop", .values = {"shop"}, .required = true};
  test.attempts = {matrix::attempt_from_result(run, "run").value()};
  test.status = matrix::status_of(test.attempts);
  result.cases = {test};
  return matrix::matrix_result_from_json(to_json(result), "matrix").value();
}

// As a running measurement reads it, before anything is stored.
matrix::Attempt measured_attempt_of(const Report& report) {
  matrix::Ended ended{};
  ended.folder = std::filesystem::path(testing::TempDir()) / fmt::format("one-answer-{}", getpid());
  ended.exit.code = exit_code(conclude(report).judgement);
  ended.is_measured = true;
  EXPECT_TRUE(std::filesystem::create_directory(ended.folder));
  EXPECT_TRUE(write_whole(ended.folder / "result.json", render_json(report), {.synced = false}));
  matrix::Attempt attempt = matrix::attempt_of(ended);
  std::filesystem::remove_all(ended.folder);
  return attempt;
}

GateResult gated(const matrix::MatrixResult& result) {
  const Gate gate = read_gate("{name: g, about: A gate., rules: [{rule: required_cells}]}", "gate.yaml").value();
  return judge(gate, evidence_of({{"matrix", result}}).value(), day_from("2026-11-21").value());
}

std::string data_line_of(const Report& report) {
  const RunAnswer answer = answer_of(report);
  const auto data = std::ranges::find(answer.lines, "Data", &RunAnswer::Line::label);
  return data == answer.lines.end() ? "" : data->text;
}

TEST(OneAnswer, EveryReaderOfARunAgreesAboutItsData) {
  using enum AnswerRow::Checked;
  using enum LossState;
  using enum Judgement;
  constexpr const char* kLostThree = "Of the 88 acknowledged writes of shop.orders, the lost";
  constexpr const char* kUnconfirmed = "This run does not show whether";
  const std::vector<AnswerRow> rows = {
      {"intact", 0, true, kEnforced, kNone, kPass, "No data was lost", "none", "0", 0},
      {"intact, not enforced", 0, true, kNotEnforced, kNone, kPass, "No data was lost", "none", "0", 0},
      {"lost", 3, true, kEnforced, kLost, kFail, kLostThree, "no_lost_acks shop.orders: 88 writes", "3", 1},
      {"excused", 3, true, kNotEnforced, kLost, kPass, kLostThree, "no_lost_acks shop.orders: would fail", "3", 1},
      {"within its RPO", 3, true, kWithinRpo, kLost, kPass, kLostThree, "no_lost_acks shop.orders: ", "3", 0},
      {"rolled back", 3, true, kAroundRollback, kRolledBack, kPass,
       "Every check of data passed in shop.orders, but the restore took back 3 of", "shop.orders: rolled back by kill",
       "rolled back", 0},
      {"inconclusive", 0, false, kEnforced, kUnknown, kInconclusive, kUnconfirmed, "unknown; ", "unknown", 4},
      {"inconclusive, not enforced", 0, false, kNotEnforced, kUnknown, kPass, kUnconfirmed, "unknown; ", "unknown", 0},
      {"not checked", 3, true, kNotAtAll, kNotChecked, kPass, "This run did not check", "", "not checked", 0}};
  const Space space = space_of({"postgres-switchover"});
  for (const AnswerRow& row : rows) {
    SCOPED_TRACE(row.name);
    const Report report = report_of(row);
    EXPECT_EQ(conclude(report).judgement, row.judgement);
    EXPECT_THAT(data_line_of(report), testing::StartsWith(row.in_report));

    const matrix::MatrixResult plain = stored_matrix_of(report, false);
    const matrix::Facts& facts = plain.cases.at(0).attempts.at(0).facts;
    const std::vector<std::string>& lines = facts.impact.value().data_lost;
    EXPECT_EQ(plain.exit_code(), exit_code(row.judgement));
    EXPECT_EQ(facts.downtimes.at(0).data_loss, row.state);
    EXPECT_EQ(lines.empty(), row.state == kNotChecked);
    EXPECT_THAT(lines, testing::Each(testing::StartsWith(row.in_matrix)));

    const matrix::MatrixResult measured = stored_matrix_of(report, true);
    const auto column = std::ranges::find(downtime_view::kColumns, "Lost writes") - downtime_view::kColumns.begin();
    const downtime_view::Cells cells = downtime_view::cells(matrix::summarize_downtime(measured).at(0).variants.at(0));
    EXPECT_EQ(cells.at(static_cast<std::size_t>(column)), row.in_measurement);
    EXPECT_EQ(measured.exit_code(), row.exit_code_of_measure);
    EXPECT_EQ(cases_text(measured).starts_with("1 of 1 case passed"), row.exit_code_of_measure == 0);
    EXPECT_EQ(to_json(measured)["counts"]["failed"] == 1, row.exit_code_of_measure == 1);
    const matrix::Attempt& stored = measured.cases.at(0).attempts.at(0);
    EXPECT_EQ(stored.status == matrix::Status::kFailed, row.exit_code_of_measure == 1);
    EXPECT_EQ(measured_attempt_of(report).status, stored.status);
    EXPECT_TRUE(matrix::matrix_result_from_json(to_json(measured), "again"));
    matrix::MatrixResult alone = plain;  // the same run, given to the gate by itself too
    alone.matrix = "run";
    EXPECT_TRUE(evidence_of({{"matrix", measured}, {.name = "run", .result = alone, .single = true}}));

    EXPECT_EQ(gated(plain).pass, row.exit_code_of_measure == 0);
    EXPECT_EQ(gated(measured).pass, row.exit_code_of_measure == 0);
    if (row.exit_code_of_measure == 1) {
      EXPECT_THAT(render_gate_text(gated(measured)), testing::HasSubstr("3 lost"));
    }

    const TrialResult trial = classify(space, {.faults = {{"kill postgres.primary"}}}, report);
    EXPECT_EQ(trial.data_loss, row.state);
    EXPECT_EQ(trial.ending == Ending::kFailed, row.judgement == kFail);
    EXPECT_EQ(trial.ending == Ending::kPassed, row.judgement == kPass);
    const Records records{
        {.number = 7, .stage = Stage::kSingle, .trial = {.faults = {{"kill postgres.primary"}}}, .result = trial}};
    const Summary search = summarise(space, records, findings_of(space, records));
    EXPECT_EQ(search.verdict == kFail, row.exit_code_of_measure == 1);
    EXPECT_EQ(summary_junit(search).contains("<failure"), search.verdict == kFail);
    const std::string shown = summary_text(search, "chamber run", "out");
    EXPECT_EQ(shown.find("lost") < shown.find('\n'), row.state == kLost) << shown;
    EXPECT_EQ(search.kept.empty(), row.judgement == kPass && row.state != kLost);
  }
}

}  // namespace
}  // namespace chamber::explore
