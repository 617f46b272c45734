#include <nlohmann/json.hpp>

#include "reports/answer/answer.h"
#include "reports/evidence/run_notes.h"
#include "reports/run/known_defects.h"
#include "reports/run/render.h"

namespace chamber {

std::string render_json(const Report& report) {
  const Conclusion conclusion = conclude(report);
  const RunResult result{
      conclusion.judgement, conclusion.reasons,      report.record,           report.verdict,
      report.timeline,      known_defect_of(report), defect_findings(report), answer_of(report).headline,
      run_notes(report)};
  return to_json(result).dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

}  // namespace chamber
