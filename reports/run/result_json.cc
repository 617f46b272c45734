#include "harness/document/json_value.h"
#include "reports/answer/answer.h"
#include "reports/evidence/run_notes.h"
#include "reports/run/known_defects.h"
#include "reports/run/render.h"

namespace chamber {
namespace {

using document::amount;
using document::any_number;
using document::any_text;
using document::count;
using document::flag;
using document::many;
using document::Object;
using document::Shape;

struct Document {
  Conclusion conclusion;
  RunRecord run;
  Verdict verdict;
  Timeline observed;
  std::string known_defect;
  std::vector<DefectFinding> known_defects;
  std::string headline;
  std::vector<std::string> notes;

  [[nodiscard]] int code() const { return exit_code(conclusion.judgement); }
};

Shape<LatencySummary> latency_shape() {
  using L = LatencySummary;
  return Object<L>("latencies", "Of successful operations, from their intended start. Quantiles are at most 0.8 % off.")
      .required("least", &L::least, amount(), "")
      .required("p50", &L::p50, amount(), "")
      .required("p99", &L::p99, amount(), "")
      .required("p999", &L::p999, amount(), "")
      .required("greatest", &L::greatest, amount(), "");
}

Shape<ErrorCount> error_shape() {
  using E = ErrorCount;
  const Shape<Outcome> outcome = document::choice<Outcome>(
      "an outcome", {{"ok", Outcome::kOk, ""}, {"fail", Outcome::kFail, ""}, {"unknown", Outcome::kUnknown, ""}});
  return Object<E>("an error")
      .required("error", &E::error, any_text(), "Its class.")
      .required("outcome", &E::outcome, outcome, "")
      .required("count", &E::count, count<std::uint64_t>(), "")
      .required("first_s", &E::first_s, any_number(), "")
      .required("last_s", &E::last_s, any_number(), "");
}

Shape<OutageSpan> outage_span_shape() {
  using O = OutageSpan;
  Object<O> outage("an outage");
  outage.required("start_s", &O::start_s, any_number(), "").required("end_s", &O::end_s, any_number(), "");
  add_derived<O, double>(
      outage, "length_s", any_number(), [](const O& one) { return one.length_s(); }, "");
  return outage.required("recovered", &O::recovered, flag(), "false: the load ended first.")
      .required("only", &O::only, any_text(), "The one kind of operation that was down for the whole time, or empty.")
      .required("parts", &O::parts, many(outage_part_shape()), "They add up to the outage.");
}

Shape<WorkloadTimeline> workload_shape() {
  using W = WorkloadTimeline;
  const Shape<std::uint64_t> number = count<std::uint64_t>();
  Object<W> workload("a workload");
  workload.required("name", &W::name, any_text(), "");
  add_derived<W, std::uint64_t>(
      workload, "operations", number, [](const W& one) { return one.operations(); }, "");
  workload.required("ok", &W::ok, number, "")
      .required("fail", &W::fail, number, "")
      .required("unknown", &W::unknown, number, "");
  add_nullable(workload, "latency_ms", &W::latency, latency_shape(), "null: nothing was ok.");
  return workload.required("errors", &W::errors, many(error_shape()), "")
      .optional("outages", &W::outages, many(outage_span_shape()), "");
}

Shape<FaultSpan> fault_span_shape() {
  using F = FaultSpan;
  Object<F> fault("a fault");
  fault.required("name", &F::name, any_text(), "").required("start_s", &F::start_s, any_number(), "");
  add_nullable(fault, "end_s", &F::end_s, any_number(), "null: not undone in this history.");
  add_derived<F, bool>(
      fault, "proved", flag(), [](const F& one) { return one.proved.value_or(false); }, "");
  return fault.required("proof", &F::proof, any_text(), "");
}

Shape<Timeline> observed_shape() {
  using T = Timeline;
  using R = RoleSpan;
  const Shape<R> role = Object<R>("a role")
                            .required("role", &R::role, any_text(), "")
                            .required("holder", &R::holder, any_text(), "Empty: nobody.")
                            .required("start_s", &R::start_s, any_number(), "")
                            .required("end_s", &R::end_s, any_number(), "");
  return Object<T>("what was observed", "On the run's clock, whose zero is origin.")
      .required("origin", &T::origin_wall, any_text(), "")
      .required("complete", &T::complete, flag(), "false: the history was cut short.")
      .required("workloads", &T::workloads, many(workload_shape()), "")
      .required("faults", &T::faults, many(fault_span_shape()), "")
      .required("roles", &T::roles, many(role), "");
}

Shape<DefectFinding> defect_finding_shape() {
  const Shape<DefectOutcome> outcome = document::choice<DefectOutcome>(
      "an outcome",
      {{"reproduced", DefectOutcome::kReproduced, "One of its checks failed on an affected version."},
       {"not reproduced", DefectOutcome::kNotReproduced, "None of its checks failed on an affected version."},
       {"passes outside", DefectOutcome::kPassesOutside, "The run passed on a version that is not affected."},
       {"not applicable", DefectOutcome::kNotApplicable, "The run did not pass, and its version is not affected."},
       {"version unknown", DefectOutcome::kVersionUnknown, "The run records no version of the server."}});
  return Object<DefectFinding>("the outcome of a known defect")
      .required("outcome", &DefectFinding::outcome, outcome, "")
      .required("text", &DefectFinding::text, any_text(), "");
}

Shape<Document> make_document_shape() {
  using D = Document;
  Object<D> shape("a result", "The result of one run of chamber. Times ending in _s are seconds.");
  add_format(shape, "chamber-result/1");
  add_derived<D, Judgement>(
      shape, "judgement", judgement_shape(), [](const D& one) { return one.conclusion.judgement; },
      "The verdict of the checks, downgraded by any entry in reasons.");
  add_derived<D, int>(
      shape, "exit_code", count<int>(), [](const D& one) { return one.code(); }, "0, 1 or 4.");
  add_derived<D, std::vector<std::string>>(
      shape, "reasons", document::texts(), [](const D& one) { return one.conclusion.reasons; },
      "Problems outside the checks: an early end, a failed clean-up, a secret in an artifact.");
  return shape.required("run", &D::run, run_record_shape(), "")
      .required("verdict", &D::verdict, verdict_shape(), "")
      .required("observed", &D::observed, observed_shape(), "")
      .optional("headline", &D::headline, any_text(),
                "The reason for the judgement, for people. Its wording may change.")
      .optional("known_defect", &D::known_defect, any_text(),
                "The declared defects that explain every failed check; empty for a pass and for an ordinary failure.")
      .optional("known_defects", &D::known_defects, many(defect_finding_shape()),
                "The outcome of each entry of run.known_defects, in the same order.")
      .optional("notes", &D::notes, document::texts(), "Old server versions and stretched times, for people.");
}

const Shape<Document>& document_shape() {
  static const Shape<Document> kShape = make_document_shape();
  return kShape;
}

}  // namespace

std::string render_json(const Report& report) {
  const nlohmann::json json = write_json(
      document_shape(), {conclude(report), report.record, report.verdict, report.timeline, known_defect_of(report),
                         defect_findings(report), answer_of(report).headline, run_notes(report)});
  return json.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

std::string result_schema() {
  return document::json_schema(document_shape(), {"result.json", "A result of chamber"}).dump(2) + "\n";
}

}  // namespace chamber
