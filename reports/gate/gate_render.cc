#include <fmt/ranges.h>

#include <ranges>

#include "harness/document/json_value.h"
#include "reports/gate/gate.h"
#include "reports/matrix/matrix_report.h"

namespace chamber {
namespace {

Document gate_summary(const GateResult& result, bool is_brief) {
  Document document;
  add_gate_verdict(document, result);
  add_gate_rules(document, result, true);
  result.tested.add_to(document, is_brief);
  document.pair("Results", Lines().add(result.sources));
  document.pair("Evaluated", is_brief ? "" : result.judged);
  return document;
}

document::Shape<GateResult> result_shape() {
  using document::any_text;
  using document::texts;
  using R = RuleResult;
  const document::Shape<RuleVerdict> verdict = document::choice<RuleVerdict>(
      "a verdict",
      {{std::string(to_string(RuleVerdict::kPass)), RuleVerdict::kPass, ""},
       {std::string(to_string(RuleVerdict::kFail)), RuleVerdict::kFail, ""},
       {std::string(to_string(RuleVerdict::kWaived)), RuleVerdict::kWaived, "It failed, and is excused."}});
  const document::Shape<R> rule =
      document::Object<R>("a rule")
          .required("rule", &R::rule, any_text(), "Its name.")
          .required("says", &R::says, any_text(), "In words.")
          .required("verdict", &R::verdict, verdict, "")
          .required("evidence", &R::evidence, any_text(), "")
          .required("offenders", &R::offenders, texts(), "")
          .optional("undecided", &R::undecided, texts(), "They do not block.")
          .optional("accept", &R::accept, any_text(), "The waiver that would accept its failing cases.")
          .required("waivers", &R::waivers, texts(), "That were used.");
  using G = GateResult;
  document::Object<G> gate("the verdict of a gate");
  add_format(gate, "chamber-gate/1");
  return gate.required("gate", &G::gate, any_text(), "")
      .required("about", &G::about, any_text(), "")
      .required("judged", &G::judged, any_text(), "The day, YYYY-MM-DD.")
      .required("pass", &G::pass, document::flag(), "")
      .required("rules", &G::rules, document::many(rule), "")
      .required("notes", &G::notes, texts(),
                "Waivers that are in use, expired or not needed, and limits of the results.")
      .required("sources", &G::sources, texts(), "The results that were evaluated, with their dates.")
      .required("not_required", &G::not_required, texts(), "Cases that did not pass and are not required.")
      .optional("flakes", &G::flakes, texts(), "Cases that needed a retry, each with its earlier attempts.")
      .optional("left_out", &G::left_out, texts(), "The combinations that are not cases, by matrix and reason.")
      .optional("stand_ins", &G::stand_ins, texts(), "The components that a stand-in played.")
      .optional("versions", &G::versions, texts(), "The versions that ran, one line for each component.")
      .optional("setups", &G::setups, texts(), "The environments and tunings of the cases.");
}

}  // namespace

void add_gate_verdict(Document& document, const GateResult& result) {
  const auto count = [&](RuleVerdict verdict) {
    return std::ranges::count(result.rules, verdict, &RuleResult::verdict);
  };
  std::string text = fmt::format("Rules met: {} of {}.", count(RuleVerdict::kPass), result.rules.size());
  if (count(RuleVerdict::kFail) > 0) text += fmt::format(" Not met: {}.", count(RuleVerdict::kFail));
  if (count(RuleVerdict::kWaived) > 0) text += fmt::format(" Waived: {}.", count(RuleVerdict::kWaived));
  if (!result.stand_ins.empty())
    text += fmt::format(" A stand-in or a deliberately broken server played {}.", fmt::join(result.stand_ins, ", "));
  document.verdict(result.pass ? Judgement::kPass : Judgement::kFail, result.pass ? "Passed" : "Failed", text,
                   "gate " + result.gate + stand_in_suffix(result.stand_ins));
}

void add_gate_rules(Document& document, const GateResult& result, bool is_for_team) {
  const std::size_t most = is_for_team ? 10 : SIZE_MAX;
  document.heading("rules", "Rules of the gate " + result.gate);
  for (const RuleResult& rule : result.rules) {
    constexpr std::array kWords{"met", "not met", "waived"};
    Lines lines{{rule.says, Phrase::kBold}, rule.evidence};
    lines.add(rule.offenders, Phrase::kItem, most);
    const auto undecided =
        rule.undecided | std::views::transform([](const std::string& one) { return "undecided: " + one; });
    lines.add(std::ranges::to<std::vector>(undecided), Phrase::kItem, most);
    if (is_for_team && !rule.accept.empty())
      lines.emplace_back("To accept it, add to `waivers`: " + rule.accept, Phrase::kCode);
    if (is_for_team && rule.verdict == RuleVerdict::kFail && !rule.kind.empty())
      lines.emplace_back("What it requires: chamber explain " + rule.kind, Phrase::kSoft);
    document.pair({kWords.at(std::to_underlying(rule.verdict)), static_cast<Judgement>(rule.verdict)},
                  std::move(lines));
  }
  document.heading("not-required", "Not required, and not passed");
  document.list(result.not_required, most);
  document.heading("flakes", "Needed a retry");
  document.list(result.flakes);
  document.heading("remarks", "Waivers and notes");
  document.list(result.notes);
  document.heading("left-out", "Left out");
  document.list(result.left_out);
}

// Nothing is wrapped, so that a waiver can be copied.
std::string render_gate_text(const GateResult& result) {
  return to_terminal(gate_summary(result, true), {.width = SIZE_MAX});
}

std::string render_gate_markdown(const GateResult& result) {
  return to_markdown(gate_summary(result, false));
}

std::string render_gate_json(const GateResult& result) {
  return write_json(result_shape(), result).dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

std::string gate_result_schema() {
  return document::json_schema(result_shape(), {"gate-result.json", "A verdict of a gate of chamber"}).dump(2) + "\n";
}

}  // namespace chamber
