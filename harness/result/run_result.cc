#include "harness/result/run_result.h"

#include "harness/document/json_value.h"

namespace chamber {
namespace {

document::Shape<DefectFinding> defect_finding_shape() {
  const document::Shape<DefectOutcome> outcome = document::choice<DefectOutcome>(
      "an outcome",
      {{"reproduced", DefectOutcome::kReproduced, "One of its checks failed on an affected version."},
       {"not reproduced", DefectOutcome::kNotReproduced, "None of its checks failed on an affected version."},
       {"passes outside", DefectOutcome::kPassesOutside, "The run passed on a version that is not affected."},
       {"not applicable", DefectOutcome::kNotApplicable, "The run did not pass, and its version is not affected."},
       {"version unknown", DefectOutcome::kVersionUnknown, "The run records no version of the server."}});
  return document::Object<DefectFinding>("the outcome of a known defect")
      .required("outcome", &DefectFinding::outcome, outcome, "")
      .required("text", &DefectFinding::text, document::any_text(), "");
}

document::Shape<RunResult> make_run_result_shape() {
  using R = RunResult;
  document::Object<R> shape("a result", "The result of one run of chamber. Times ending in _s are seconds.");
  add_format(shape, std::string(R::kFormat));
  shape.required("judgement", &R::judgement, judgement_shape(),
                 "The verdict of the checks, downgraded by any entry in reasons.");
  document::add_derived<R, int>(
      shape, "exit_code", document::count<int>(), [](const R& one) { return exit_code(one.judgement); }, "0, 1 or 4.");
  return shape
      .required("reasons", &R::reasons, document::texts(),
                "Problems outside the checks: an early end, a failed clean-up, a secret in an artifact.")
      .required("run", &R::run, run_record_shape(), "")
      .required("verdict", &R::verdict, verdict_shape(), "")
      .required("observed", &R::observed, observed_shape(), "")
      .optional("headline", &R::headline, document::any_text(),
                "The reason for the judgement, for people. Its wording may change.")
      .optional("known_defect", &R::known_defect, document::any_text(),
                "The declared defects that explain every failed check; empty for a pass and for an ordinary failure.")
      .optional("known_defects", &R::known_defects, document::many(defect_finding_shape()),
                "The outcome of each entry of run.known_defects, in the same order.")
      .optional("notes", &R::notes, document::texts(), "Old server versions and stretched times, for people.");
}

const document::Shape<RunResult>& run_result_shape() {
  static const document::Shape<RunResult> kShape = make_run_result_shape();
  return kShape;
}

int severity_of(Judgement judgement) {
  if (judgement == Judgement::kPass) return 0;
  return judgement == Judgement::kInconclusive ? 1 : 2;
}

}  // namespace

bool is_run_result(const nlohmann::json& value) {
  return value.is_object() && value.value("format", nlohmann::json()) == std::string(RunResult::kFormat);
}

Result<RunResult> run_result_from_json(const nlohmann::json& value, std::string_view name) {
  if (!is_run_result(value)) return fail(ErrorKind::kInput, "{} is not {}", name, RunResult::kFormat);
  RunResult result = CHAMBER_TRY(read_json(run_result_shape(), value).context(name));
  for (const CheckResult& check : result.verdict.results) {
    if (severity_of(check.judgement) <= severity_of(result.judgement)) continue;
    return fail(ErrorKind::kInput, "{} contradicts itself: it says {}, and its check {} says {}", name,
                to_string(result.judgement), check.check, to_string(check.judgement));
  }
  return result;
}

nlohmann::json to_json(const RunResult& result) {
  return write_json(run_result_shape(), result);
}

std::string result_schema() {
  return document::json_schema(run_result_shape(), {"result.json", "A result of chamber"}).dump(2) + "\n";
}

}  // namespace chamber
