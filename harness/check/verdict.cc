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

constexpr std::array<std::string_view, 11> kClassNames = {
    "lost", "duplicated", "invented", "stale", "wrong_data", "unsafe", "down", "errors", "slow", "unhealthy", "other"};

// The kind of every other check is its first word.
constexpr auto kKindsOfSeveralWords = std::to_array<std::string_view>(
    {"clock steady", "enough operations", "events seen", "faults injected", "faults proved", "harness in time",
     "history complete", "independent reads", "left as found", "no other alert", "no server crashed", "no split brain",
     "nodes recovered", "replicas agree", "service restored"});

// A member that is left out while it is empty, zero or false.
template <typename T, typename M>
void add_unless_empty(doc::Object<T>& object, std::string key, M T::*member, const doc::Shape<M>& shape,
                      std::string about) {
  const auto set = [member, shape](T& one, const doc::Node& node, doc::Mistakes& mistakes) {
    std::optional<M> value = shape.read(node, mistakes);
    if (!value) return false;
    one.*member = *std::move(value);
    return true;
  };
  const auto get = [member, shape](const T& one) -> std::optional<doc::Json> {
    doc::Json written = shape.write(one.*member);
    if (written == shape.write(M{})) return std::nullopt;
    return written;
  };
  object.field(std::move(key), std::move(about), false, shape.schema(), set, get);
}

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
  add_unless_empty(found, "excused", &Violation::excused, count, "How many a fault is allowed to cause on this stack.");
  add_unless_empty(found, "after_unknown_write", &Violation::after_unknown_write, count,
                   "How many follow a write of the same key with an unknown outcome.");
  add_unless_empty(found, "ongoing", &Violation::ongoing, doc::flag(), "It had not ended when the load did.");
  add_unless_empty(found, "nodes", &Violation::nodes, doc::texts(), "");
  add_unless_empty(found, "operations", &Violation::operations, doc::many(bar_shape()), "A few that show it.");
  add_unless_empty(found, "detail", &Violation::detail, doc::any_text(), "");
  return found;
}

doc::Shape<Undecided> undecided_shape() {
  return doc::choice<Undecided>("a reason", {{"other", Undecided::kOther, ""},
                                             {"clock_jumped", Undecided::kClockJumped, ""},
                                             {"machine_busy", Undecided::kMachineBusy, ""},
                                             {"too_few_clients", Undecided::kTooFewClients, ""},
                                             {"fault_not_proven", Undecided::kFaultNotProven, ""},
                                             {"too_short", Undecided::kTooShort, ""}});
}

doc::Shape<CheckResult> result_shape() {
  doc::Object<CheckResult> result("the result of a check");
  result.required("check", &CheckResult::check, doc::any_text(), "")
      .required("judgement", &CheckResult::judgement, judgement_shape(), "")
      .required("summary", &CheckResult::summary, doc::any_text(), "")
      .required("evidence", &CheckResult::evidence, doc::texts(), "")
      .required("operations", &CheckResult::operations, doc::count<std::uint64_t>(),
                "The number of operations checked.")
      .required("took_ns", &CheckResult::took, nanoseconds(), "")
      .optional("budget", &CheckResult::budget, budget_shape(), "");
  doc::add_derived<CheckResult, std::string>(result, "kind", doc::any_text(), std::mem_fn(&CheckResult::kind), "",
                                             false);
  doc::add_derived<CheckResult, std::string>(result, "subject", doc::any_text(), std::mem_fn(&CheckResult::subject),
                                             "The workload, role or action; may be empty.", false);
  add_unless_empty(result, "drawing", &CheckResult::drawing, doc::many(bar_shape()),
                   "A violation, as operations over time.");
  add_unless_empty(result, "not_enforced", &CheckResult::not_enforced, doc::any_text(),
                   "Why the check ran but does not count toward the verdict.");
  add_unless_empty(result, "violations", &CheckResult::violations, doc::many(violation_shape()),
                   "One for each class. A check that passes can have some too.");
  add_unless_empty(result, "inconclusive_because", &CheckResult::undecided, undecided_shape(), "");
  add_unless_empty(result, "would_fail", &CheckResult::would_fail, doc::flag(), "If it were enforced.");
  add_unless_empty(result, "failed_before_fault", &CheckResult::failed_before_fault, doc::flag(),
                   "It failed without the fault of a known defect.");
  add_unless_empty(result, "rolled_back_by", &CheckResult::rolled_back_by, doc::any_text(),
                   "The action that took back writes, which the check left out.");
  return result;
}

// Releases before 0.7.0 wrote these three facts only as text.
void migrate_result(CheckResult& result) {
  result.would_fail = !result.not_enforced.empty() && result.summary.starts_with("would fail: ");
  result.failed_before_fault = !result.evidence.empty() &&
                               result.evidence.front().starts_with("it failed without the fault of the known defect");
  if (result.judgement == Judgement::kPass && result.summary.starts_with("after ")) result.rolled_back_by = "a restore";
}

}  // namespace

std::string_view to_string(Judgement judgement) {
  return kJudgementNames.at(static_cast<std::size_t>(judgement));
}

std::string_view to_string(ViolationClass type) {
  return kClassNames.at(static_cast<std::size_t>(type));
}

std::string CheckResult::kind() const {
  for (const std::string_view known : kKindsOfSeveralWords) {
    if (check.starts_with(known)) return std::string(known);
  }
  return check.substr(0, check.find(' '));
}

std::string CheckResult::subject() const {
  const std::string rest = check.substr(std::min(check.size(), kind().size() + 1));
  if (rest.starts_with("at ")) return "";  // "list-append at serializable"
  return rest.substr(0, rest.find(' '));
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
  Verdict verdict = CHAMBER_TRY(doc::read_json(verdict_shape(), object).context("not a verdict"));
  for (std::size_t i = 0; i < verdict.results.size(); ++i) {
    if (!object.at("results").at(i).contains("kind")) migrate_result(verdict.results[i]);
  }
  return verdict;
}

}  // namespace chamber
