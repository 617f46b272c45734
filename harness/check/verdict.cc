#include "harness/check/verdict.h"

#include <algorithm>
#include <array>
#include <limits>
#include <nlohmann/json.hpp>

#include "harness/document/json_value.h"

namespace chamber {
namespace {

namespace doc = document;
using nlohmann::json;

constexpr std::array<std::string_view, 3> kJudgementNames = {"pass", "fail", "inconclusive"};

doc::Shape<Duration> nanoseconds() {
  return doc::mapped<Duration, std::int64_t>(
      doc::whole({std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::int64_t>::max()}),
      [](std::int64_t count) { return Duration(count); }, [](const Duration& value) { return value.count(); });
}

doc::Shape<Budget> budget_shape() {
  doc::Object<Budget> budget("a budget");
  budget.required("name", &Budget::name, doc::any_text(), "")
      .required("limit", &Budget::limit, doc::any_number(), "")
      .required("observed", &Budget::observed, doc::any_number(), "")
      .required("unit", &Budget::unit, doc::any_text(), "")
      .required("source", &Budget::source, doc::any_text(), "Where the limit comes from.")
      .required("upper", &Budget::upper, doc::flag(), "true: the limit is the most that is allowed.");
  doc::add_derived<Budget, bool>(
      budget, "kept", doc::flag(), [](const Budget& one) { return one.kept(); }, "", false);
  return budget;
}

doc::Shape<Bar> bar_shape() {
  doc::Object<Bar> bar("an operation");
  bar.required("process", &Bar::process, doc::count<std::uint32_t>(), "")
      .required("label", &Bar::label, doc::any_text(), "")
      .required("start_ns", &Bar::start, nanoseconds(), "")
      .required("outcome", &Bar::outcome, doc::any_text(), "");
  doc::add_nullable(bar, "end_ns", &Bar::end, nanoseconds(), "null: it got no response.");
  doc::add_nullable(bar, "rank", &Bar::rank, doc::count<std::uint32_t>(),
                    "Its place in the longest order that was found; null: it has none.");
  return bar;
}

doc::Shape<CheckResult> result_shape() {
  const auto bars = doc::many(bar_shape());
  const auto reason = doc::any_text();
  doc::Object<CheckResult> result("the result of a check");
  result.required("check", &CheckResult::check, doc::any_text(), "")
      .required("judgement", &CheckResult::judgement, judgement_shape(), "")
      .required("summary", &CheckResult::summary, doc::any_text(), "")
      .required("evidence", &CheckResult::evidence, doc::texts(), "")
      .required("operations", &CheckResult::operations, doc::count<std::uint64_t>(),
                "The number of operations checked.")
      .required("took_ns", &CheckResult::took, nanoseconds(), "")
      .optional("budget", &CheckResult::budget, budget_shape(), "")
      .field(
          "drawing", "A violation, as operations over time.", false, bars.schema(),
          [bars](CheckResult& one, const doc::Node& node, doc::Mistakes& mistakes) {
            auto drawing = bars.read(node, mistakes);
            if (!drawing) return false;
            one.drawing = *std::move(drawing);
            return true;
          },
          [bars](const CheckResult& one) -> std::optional<doc::Json> {
            if (one.drawing.empty()) return std::nullopt;
            return bars.write(one.drawing);
          })
      .field(
          "not_enforced", "Why the check ran but does not count toward the verdict.", false, reason.schema(),
          [reason](CheckResult& one, const doc::Node& node, doc::Mistakes& mistakes) {
            auto text = reason.read(node, mistakes);
            if (!text) return false;
            one.not_enforced = *std::move(text);
            return true;
          },
          [reason](const CheckResult& one) -> std::optional<doc::Json> {
            if (one.not_enforced.empty()) return std::nullopt;
            return reason.write(one.not_enforced);
          });
  return result;
}

}  // namespace

std::string_view to_string(Judgement judgement) {
  return kJudgementNames.at(static_cast<std::size_t>(judgement));
}

int exit_code(Judgement judgement) {
  switch (judgement) {
    case Judgement::kPass:
      return 0;
    case Judgement::kFail:
      return 1;
    case Judgement::kInconclusive:
      return 4;
  }
  return 4;
}

Verdict Verdict::of(std::vector<CheckResult> results) {
  const auto any = [&](Judgement judgement) {
    return std::any_of(results.begin(), results.end(),
                       [&](const CheckResult& result) { return result.judgement == judgement; });
  };
  Verdict verdict;
  if (any(Judgement::kFail)) {
    verdict.overall = Judgement::kFail;
  } else if (!results.empty() && !any(Judgement::kInconclusive)) {
    verdict.overall = Judgement::kPass;
  }
  verdict.results = std::move(results);
  return verdict;
}

doc::Shape<Judgement> judgement_shape() {
  return doc::choice<Judgement>("a judgement", {{"pass", Judgement::kPass, ""},
                                                {"fail", Judgement::kFail, ""},
                                                {"inconclusive", Judgement::kInconclusive, "Never a pass."}});
}

const doc::Shape<Verdict>& verdict_shape() {
  static const doc::Shape<Verdict> kShape =
      doc::Object<Verdict>("a verdict")
          .required("overall", &Verdict::overall, judgement_shape(), "")
          .required("results", &Verdict::results, doc::many(result_shape()), "")
          .rule([](const Verdict& verdict, const doc::Node& node, doc::Mistakes& mistakes) {
            if (Verdict::of(verdict.results).overall == verdict.overall) return;
            mistakes.add(node.source, "the verdict's \"overall\" does not follow from its results");
          });
  return kShape;
}

json to_json(const Verdict& verdict) {
  return doc::write_json(verdict_shape(), verdict);
}

Result<Verdict> verdict_from_json(const json& object) {
  return doc::read_json(verdict_shape(), object).context("not a verdict");
}

}  // namespace chamber
