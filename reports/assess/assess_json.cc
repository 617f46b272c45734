// The output of `chamber assess --json`.
#include <nlohmann/json.hpp>

#include "reports/assess/assess_report.h"
#include "reports/assess/fix_report.h"

namespace chamber {

std::string render_assessment_json(const Assessment& assessment) {
  nlohmann::json all{{"verdict", assessment.result.verdict()}, {"exit_code", assessment.result.exit_code()},
                     {"findings", nlohmann::json::array()},    {"failures", nlohmann::json::array()},
                     {"not_tested", assessment.not_tested},    {"differences", assessment.tested.differences}};
  const auto or_null = [](const auto& value) { return value ? nlohmann::json(*value) : nlohmann::json(); };
  for (const AssessFinding& one : ranked_findings(assessment.outcomes)) {
    nlohmann::json keys = nlohmann::json::array();
    for (const WrittenKey& key : one.cause.keys) {
      keys.push_back({{"key", key.key},
                      {"value", key.value},
                      {"file", key.file},
                      {"line", or_null(key.line > 0 ? std::optional(key.line) : std::nullopt)}});
    }
    all["findings"].push_back({{"kind", one.kind_name()},
                               {"failure", one.failure},
                               {"text", one.text},
                               {"setting", one.setting},
                               {"cause", cause_text(one, assessment)},
                               {"keys", std::move(keys)}});
  }
  all["warnings"] = distinct_warnings(assessment.outcomes);
  for (const FailureOutcome& one : assessment.outcomes) {
    all["failures"].push_back({{"failure", one.failure},
                               {"down_s", or_null(one.down_s)},
                               {"at_least", one.is_lower_bound},
                               {"lost_writes", or_null(one.lost)},
                               {"lost_at_least", one.loss_is_lower_bound},
                               {"alert", one.alert},
                               {"operator_work", one.operator_work},
                               {"no_verdict", one.no_verdict}});
    for (const ClientLimit& limit : one.client_limits) {
      all["failures"].back()[limit.in_transaction ? "transactions" : "clients"] = {
          {"served", limit.clients}, {"at_least", limit.next == ClientLimit::Next::kNotTried}, {"key", limit.key}};
    }
  }
  if (assessment.trials) all["fixes"] = trials_json(*assessment.trials);
  return all.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

}  // namespace chamber
