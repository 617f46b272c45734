#include "harness/check/verdict.h"

#include <algorithm>
#include <array>
#include <limits>
#include <nlohmann/json.hpp>

#include "harness/check/old_results.h"
#include "harness/document/json_value.h"

namespace chamber {
namespace {

namespace doc = document;
using nlohmann::json;

constexpr std::array<std::string_view, 3> kJudgementNames = {"pass", "fail", "inconclusive"};

constexpr std::array<std::string_view, 11> kClassNames = {
    "lost", "duplicated", "invented", "stale", "wrong_data", "unsafe", "down", "errors", "slow", "unhealthy", "other"};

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
  doc::add_unless_empty(budget, "is_total", &Budget::is_total, doc::flag(), "It limits the sum of the outages.");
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

doc::Shape<ViolationClass> violation_class_shape() {
  std::vector<doc::Option<ViolationClass>> classes;
  classes.reserve(kClassNames.size());
  for (const std::string_view name : kClassNames)
    classes.push_back({std::string(name), static_cast<ViolationClass>(classes.size()), ""});
  return doc::choice<ViolationClass>("a class of violation", classes);
}

doc::Shape<Violation> violation_shape() {
  const auto count = doc::count<std::uint64_t>();
  doc::Object<Violation> found("a violation");
  found.required("class", &Violation::type, violation_class_shape(), "")
      .required("count", &Violation::count, count, "All of them, also the excused ones.")
      .optional("from_ns", &Violation::from, nanoseconds(), "")
      .optional("until_ns", &Violation::until, nanoseconds(), "");
  doc::add_unless_empty(found, "excused", &Violation::excused, count,
                        "How many a fault is allowed to cause on this stack.");
  doc::add_unless_empty(found, "after_unknown_write", &Violation::after_unknown_write, count,
                        "How many follow a write of the same key with an unknown outcome.");
  doc::add_unless_empty(found, "ongoing", &Violation::ongoing, doc::flag(), "It had not ended when the load did.");
  doc::add_unless_empty(found, "nodes", &Violation::nodes, doc::texts(), "");
  doc::add_unless_empty(found, "operations", &Violation::operations, doc::many(bar_shape()), "A few that show it.");
  doc::add_unless_empty(found, "detail", &Violation::detail, doc::any_text(), "");
  return found;
}

doc::Shape<Undecided> undecided_shape() {
  return doc::choice<Undecided>("a reason", {{"other", Undecided::kOther, ""},
                                             {"clock_jumped", Undecided::kClockJumped, ""},
                                             {"machine_busy", Undecided::kMachineBusy, ""},
                                             {"too_few_clients", Undecided::kTooFewClients, ""},
                                             {"fault_not_proven", Undecided::kFaultNotProven, ""},
                                             {"too_short", Undecided::kTooShort, ""},
                                             {"ended_by_undo", Undecided::kEndedByUndo, ""},
                                             {"failing_before_fault", Undecided::kFailingBefore, ""}});
}

// Version 0.7.0 wrote only "would_fail".
void add_own_judgement(doc::Object<CheckResult>& result) {
  const auto set = [](CheckResult& one, const doc::Node& node, doc::Mistakes& mistakes) {
    const std::optional<bool> would_fail = doc::flag().read(node, mistakes);
    if (would_fail.value_or(false)) one.unenforced_judgement = Judgement::kFail;
    return would_fail.has_value();
  };
  const auto get = [](const CheckResult& one) {
    return one.would_fail() ? std::optional(doc::flag().write(true)) : std::nullopt;
  };
  result.field("would_fail", "If it were enforced.", false, doc::flag().schema(), set, get)
      .optional("own_judgement", &CheckResult::unenforced_judgement, judgement_shape(),
                "What a check that is not enforced concluded; its judgement is always pass.");
}

// The stored parts count, unless they do not make up the name.
void complete_result(CheckResult& result, const doc::Node& node) {
  const auto part = [&](const char* key) { return node.find(key) == nullptr ? "" : node.find(key)->text; };
  if (const CheckName parts(part("kind"), part("subject"), part("scope")); !parts.word.empty() && parts == result.check)
    result.check = parts;
  old_results::complete(result, /*has_fields=*/node.find("kind") != nullptr);
}

doc::Shape<CheckResult> result_shape() {
  doc::Object<CheckResult> result("the result of a check");
  const auto name = doc::mapped<CheckName, std::string>(
      doc::any_text(), [](const std::string& text) { return CheckName(text); },
      [](const CheckName& one) { return one.text; });
  result.required("check", &CheckResult::check, name, "")
      .required("judgement", &CheckResult::judgement, judgement_shape(), "")
      .required("summary", &CheckResult::summary, doc::any_text(), "")
      .required("evidence", &CheckResult::evidence, doc::texts(), "")
      .required("operations", &CheckResult::operations, doc::count<std::uint64_t>(),
                "The number of operations checked.")
      .required("took_ns", &CheckResult::took, nanoseconds(), "")
      .optional("budget", &CheckResult::budget, budget_shape(), "");
  doc::add_derived<CheckResult, std::string>(
      result, "kind", doc::any_text(), [](const CheckResult& one) { return one.check.word; }, "", false);
  doc::add_derived<CheckResult, std::string>(result, "subject", doc::any_text(), std::mem_fn(&CheckResult::subject),
                                             "The workload, role or action; may be empty.", false);
  doc::add_derived<CheckResult, std::string>(result, "scope", doc::any_text(), std::mem_fn(&CheckResult::scope),
                                             "The rest of the name, such as writes or p99; may be empty.", false);
  doc::add_unless_empty(result, "drawing", &CheckResult::drawing, doc::many(bar_shape()),
                        "A violation, as operations over time.");
  doc::add_unless_empty(result, "not_enforced", &CheckResult::not_enforced, doc::any_text(),
                        "Why the check ran but does not count toward the verdict.");
  doc::add_unless_empty(result, "violations", &CheckResult::violations, doc::many(violation_shape()),
                        "One for each class. A check that passes can have some too.");
  doc::add_unless_empty(result, "inconclusive_because", &CheckResult::undecided, undecided_shape(), "");
  add_own_judgement(result);
  doc::add_unless_empty(result, "failed_before_fault", &CheckResult::failed_before_fault, doc::flag(),
                        "It failed without the fault of a known defect.");
  doc::add_unless_empty(result, "rolled_back_by", &CheckResult::rolled_back_by, doc::any_text(),
                        "The action that took back writes, which the check left out.");
  doc::add_unless_empty(result, "could_miss_loss", &CheckResult::could_miss_loss, doc::flag(),
                        "It verified too little to claim that no write was lost.");
  doc::add_unless_empty(result, "remark", &CheckResult::remark, doc::any_text(), "What a pass left out or accepted.");
  doc::add_unless_empty(result, "to_accept", &CheckResult::to_accept, doc::any_text(),
                        "What the user would write to accept this failure.");
  doc::add_unless_empty(result, "step", &CheckResult::step, doc::any_text(), "The step whose loss lost_since counted.");
  return doc::completed<CheckResult>(result, complete_result);
}

}  // namespace

std::string_view to_string(Judgement judgement) {
  return kJudgementNames.at(static_cast<std::size_t>(judgement));
}

std::string_view to_string(ViolationClass type) {
  return kClassNames.at(static_cast<std::size_t>(type));
}

const Violation* CheckResult::violation(ViolationClass type) const {
  const auto found = std::ranges::find(violations, type, &Violation::type);
  return found == violations.end() ? nullptr : &*found;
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

void Verdict::add(CheckResult result, std::size_t at) {
  results.insert(results.begin() + static_cast<std::ptrdiff_t>(std::min(at, results.size())), std::move(result));
  overall = of(results).overall;
}

LossList Verdict::losses_of(const std::string& workload) const {
  const auto found = std::ranges::find(losses, workload, &LossList::workload);
  return found == losses.end() ? LossList{workload} : *found;
}

doc::Shape<std::vector<Loss>> losses_shape() {
  return doc::many<Loss>(
      doc::Object<Loss>("a loss")
          .required("cause", &Loss::cause, doc::any_text(), "The fault or step; empty if none explains it.")
          .required("count", &Loss::count, doc::count<std::uint64_t>(), "The acknowledged writes that are gone.")
          .required("from_s", &Loss::from_s, doc::any_number(), "When the oldest of them was acknowledged.")
          .required("length_s", &Loss::length_s, doc::any_number(), "The figure that an RPO limits.")
          .optional("limit_s", &Loss::limit_s, doc::any_number(), "From `lost_since` or `rpo`.")
          .required("is_restore", &Loss::is_restore, doc::flag(), "A restore took them back on purpose.")
          .optional("at_least", &Loss::at_least, doc::flag(), "It is as long as the injected lag, so a lower bound."));
}

const doc::Shape<Verdict>& verdict_shape() {
  static const doc::Shape<Verdict> kShape = [] {
    const doc::Shape<LossList> list = doc::Object<LossList>("the losses of a workload")
                                          .required("workload", &LossList::workload, doc::any_text(), "")
                                          .optional("rpo_s", &LossList::rpo_s, doc::any_number(), "The stack's `rpo`.")
                                          .required("losses", &LossList::losses, losses_shape(), "");
    doc::Object<Verdict> object("a verdict");
    object.required("overall", &Verdict::overall, judgement_shape(), "")
        .required("results", &Verdict::results, doc::many(result_shape()), "")
        .rule([](const Verdict& verdict, const doc::Node& node, doc::Mistakes& mistakes) {
          if (Verdict::of(verdict.results).overall == verdict.overall) return;
          mistakes.add(node.source, "the verdict's \"overall\" does not follow from its results");
        });
    doc::add_unless_empty(object, "losses", &Verdict::losses, doc::many(list),
                          "Of each workload with a loss or an RPO.");
    return object.shape();
  }();
  return kShape;
}

json to_json(const Verdict& verdict) {
  return doc::write_json(verdict_shape(), verdict);
}

Result<Verdict> verdict_from_json(const json& object) {
  return doc::read_json(verdict_shape(), object).context("not a verdict");
}

}  // namespace chamber
