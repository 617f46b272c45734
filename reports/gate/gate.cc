#include "reports/gate/gate.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <ranges>
#include <set>

#include "harness/document/parse.h"
#include "matrix/environment.h"
#include "reports/format/figures.h"
#include "reports/gate/gate_rules.h"
#include "reports/matrix/matrix_report.h"

namespace chamber {
namespace {

using document::Mistakes;
using document::Node;
using document::Object;
using document::Shape;
using matrix::CaseResult;

constexpr std::array<std::string_view, 3> kVerdicts = {"pass", "fail", "waived"};

Shape<Day> day_shape() {
  const auto read = [](const Node& node, Mistakes& mistakes) -> std::optional<Day> {
    const std::optional<Day> day = node.kind == Node::Kind::kScalar ? day_from(node.text) : std::nullopt;
    if (!day) mistakes.add(node.source, fmt::format("expected a day such as 2026-12-31, found {}", describe(node)));
    return day;
  };
  return {"a day", document::Json{{"type", "string"}, {"format", "date"}}, read,
          [](Day day) { return document::Json(to_string(day)); }};
}

// Text in which something is said: blanks alone name nobody.
Shape<std::string> words_shape(std::size_t most_bytes) {
  const Shape<std::string> any = document::text(most_bytes);
  document::Json schema = any.schema();
  schema["pattern"] = "[^\\s]";
  const auto read = [any](const Node& node, Mistakes& mistakes) -> std::optional<std::string> {
    std::optional<std::string> text = any.read(node, mistakes);
    if (!text || text->find_first_not_of(" \t\r\n") != std::string::npos) return text;
    mistakes.add(node.source, "the text is blank; write a reason or name");
    return std::nullopt;
  };
  return {any.what(), std::move(schema), read, [any](const std::string& text) { return any.write(text); }};
}

void check_names(const Gate& gate, const Node&, Mistakes& mistakes) {
  std::set<std::string> names;
  for (const GateRule& rule : gate.rules) {
    if (names.insert(rule.title()).second) continue;
    mistakes.add(rule.kind.source,
                 fmt::format("a rule named {} already exists; give this one another `name`", rule.title()));
  }
  auto known = std::ranges::to<std::vector<std::string>>(names);
  for (const gate::StandingRule& rule : gate::standing_rules()) known.emplace_back(rule.name);
  for (const Waiver& waiver : gate.waivers) {
    if (names.contains(*waiver.rule)) continue;
    if (std::ranges::contains(known, *waiver.rule)) {
      if (waiver.cases.empty())
        mistakes.add(waiver.rule.source, fmt::format("a waiver of {} must name its `cells`", *waiver.rule));
      continue;
    }
    mistakes.add(waiver.rule.source, fmt::format("there is no rule named {}{}", document::quote(*waiver.rule),
                                                 document::did_you_mean(*waiver.rule, known)));
  }
}

bool waives(const Waiver& waiver, const CaseResult& test) {
  return waiver.cases.empty() || std::any_of(waiver.cases.begin(), waiver.cases.end(), [&](const std::string& pattern) {
           return matrix::fits_pattern(pattern, test.id);
         });
}

std::string words_of(const Waiver& waiver) {
  return fmt::format("{} is waived{} through {}: {} ({})", *waiver.rule,
                     waiver.cases.empty() ? "" : fmt::format(" for {}", fmt::join(waiver.cases, ", ")),
                     to_string(*waiver.until), waiver.reason, waiver.owner);
}

// Empty if there is no case to name.
std::string waiver_for(const std::string& rule, const std::set<std::string>& ids, bool is_whole = false) {
  constexpr std::size_t kMostCells = 10;
  if (ids.empty()) return "";
  const auto quoted = [](const std::string& text) {
    return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  };
  std::vector<std::string> cells;
  std::ranges::transform(ids, std::back_inserter(cells), quoted);
  if (cells.size() > kMostCells) cells = {"PATTERN"};
  const bool is_plain = rule.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == std::string::npos;
  return fmt::format("{{rule: {}, {}owner: NAME, reason: WHY, until: YYYY-MM-DD}}", is_plain ? rule : quoted(rule),
                     is_whole ? "" : fmt::format("cells: [{}], ", fmt::join(cells, ", ")));
}

std::set<std::string> ids_in(const gate::RuleFinding& finding) {
  std::set<std::string> ids;
  for (const gate::Offender& offender : finding.offenders) {
    if (!offender.test.empty()) ids.insert(offender.test);
  }
  return ids;
}

std::string flake_text(const CaseResult& test) {
  std::vector<std::string> earlier;
  for (const matrix::Attempt& attempt : test.attempts) {
    if (&attempt == test.telling()) continue;
    earlier.push_back(fmt::format("attempt {} {}: {}", attempt.number, to_string(attempt.status), attempt.why));
  }
  return fmt::format("{}: {}", test.id, fmt::join(earlier, "; "));
}

// Results from different days or machines may have run on different versions, and the gate adds them all up.
std::vector<std::string> versions_that_ran(const std::vector<CaseResult>& cases) {
  std::map<std::string, std::map<std::string, std::uint64_t>> runs;
  for (const CaseResult& test : cases) {
    for (const matrix::Attempt& attempt : test.attempts) {
      for (const std::string& engine : attempt.facts.engines) {
        if (const auto split = component_and_version(engine)) ++runs[split->first][split->second];
      }
    }
  }
  std::vector<std::string> lines;
  for (const auto& [component, by_version] : runs) {
    std::vector<std::string> parts;
    for (const auto& [version, count] : by_version)
      parts.push_back(fmt::format("{} ({})", version, plural(count, "run")));
    lines.push_back(fmt::format("{} {}", component, fmt::join(parts, ", ")));
  }
  return lines;
}

// What a waiver did for its rule.
enum class Use : std::uint8_t { kNone, kNotEnough, kWaives };

class Judge {
 public:
  Judge(const Gate& gate, const Evidence& evidence, Day today)
      : gate_(gate),
        evidence_(evidence),
        today_(today),
        around_{today, evidence.earlier ? &*evidence.earlier : nullptr,
                evidence.earlier ? gate::dropped_cases(*evidence.earlier, evidence.cases) : std::vector<CaseResult>()},
        uses_(gate.waivers.size(), Use::kNone) {
    for (const CaseResult& test : evidence.cases) cases_.push_back(&test);
    unsafe_ = ids_in(gate::safety(gate, cases_));
  }

  GateResult judge() {
    GateResult result{.gate = *gate_.name, .about = *gate_.about, .judged = to_string(today_), .pass = true};
    result.sources = evidence_.sources;
    result.left_out = evidence_.left_out;
    result.stand_ins = matrix::stand_ins_of(evidence_.cases);
    result.tested = what_was_tested(evidence_.cases);
    result.setups = result.tested.settings;
    result.versions = versions_that_ran(evidence_.cases);
    for (const GateRule& rule : gate_.rules) result.rules.push_back(judge(rule));
    for (const gate::StandingRule& rule : gate::standing_rules()) {
      if (std::optional<RuleResult> broken = judge(rule)) result.rules.push_back(*std::move(broken));
    }
    result.pass =
        std::ranges::none_of(result.rules, [](const RuleResult& rule) { return rule.verdict == RuleVerdict::kFail; });
    for (const CaseResult* const test : cases_) {
      if (gate::was_retried(*test)) result.flakes.push_back(flake_text(*test));
      if (test->required || test->status == matrix::Status::kPassed) continue;
      result.not_required.push_back(text_of(gate::offender(*test)));
    }
    result.notes = notes();
    return result;
  }

 private:
  static std::string text_of(const gate::Offender& offender) {
    return offender.test.empty() ? offender.what : offender.test + ": " + offender.what;
  }

  RuleResult judge(const GateRule& rule) {
    const auto& kinds = gate::rule_kinds();
    const auto kind = std::find_if(kinds.begin(), kinds.end(), [&](const auto& one) { return one.name == *rule.kind; });
    gate::Cases cases = kind->look == gate::no_regression ? with_dropped() : cases_;
    std::erase_if(cases,
                  [&](const CaseResult* test) { return !matrix::fits_pattern(rule.cases.value_or("*"), test->id); });
    gate::RuleFinding finding = kind->look(rule, cases, around_);
    if (cases.empty()) finding = {.holds = false, .evidence = "there is no case", .offenders = {}};
    if (cases.empty() && rule.cases) finding.evidence += " that matches " + *rule.cases;
    rule_notes_.append_range(finding.notes);
    RuleResult result = result_of(rule.title(), kind->says(rule), finding);
    result.kind = kind->name;
    if (finding.holds) return result;
    // These two report a failed case as such, so a waiver of its safety check covers them too.
    const bool follows_safety = kind->look == gate::required_cases || kind->look == gate::chaos;
    const std::vector<std::size_t> of_safety =
        follows_safety ? in_force(kSafetyRule, false) : std::vector<std::size_t>();
    const std::size_t covered = std::erase_if(cases, [&](const CaseResult* test) {
      return unsafe_.contains(test->id) &&
             std::ranges::any_of(of_safety, [&](std::size_t i) { return waives(gate_.waivers[i], *test); });
    });
    const auto holds_for = [&](const gate::Cases& rest) {
      const gate::RuleFinding left = kind->look(rule, rest, around_);
      return (!rest.empty() && left.holds) || (covered > 0 && left.offenders.empty());
    };
    waive(in_force(result.rule, true), holds_for, cases, finding, result);
    std::set<std::string> ids = ids_in(finding);
    // A waiver that names these is of no use if the other cases cannot meet the rule, as when there are none.
    std::erase_if(cases, [&](const CaseResult* test) { return ids.contains(test->id); });
    if (follows_safety) std::erase_if(ids, [&](const std::string& id) { return unsafe_.contains(id); });
    if (result.verdict == RuleVerdict::kFail) result.accept = waiver_for(result.rule, ids, !holds_for(cases));
    return result;
  }

  std::optional<RuleResult> judge(const gate::StandingRule& rule) {
    const gate::RuleFinding finding = rule.look(gate_, cases_);
    if (finding.holds) return std::nullopt;
    RuleResult result = result_of(std::string(rule.name), std::string(rule.says), finding);
    result.kind = rule.name;
    const auto holds_for = [&](const gate::Cases& rest) { return rule.look(gate_, rest).holds; };
    waive(in_force(rule.name, false), holds_for, cases_, finding, result);
    if (result.verdict == RuleVerdict::kFail) result.accept = waiver_for(result.rule, ids_in(finding));
    return result;
  }

  [[nodiscard]] gate::Cases with_dropped() const {
    gate::Cases all = cases_;
    for (const CaseResult& test : around_.dropped) all.push_back(&test);
    return all;
  }

  // The places of the rule's waivers that have not expired.
  [[nodiscard]] std::vector<std::size_t> in_force(std::string_view rule, bool also_without_cases) const {
    std::vector<std::size_t> waivers;
    for (std::size_t i = 0; i < gate_.waivers.size(); ++i) {
      const Waiver& waiver = gate_.waivers[i];
      if (*waiver.rule == rule && *waiver.until >= today_ && (also_without_cases || !waiver.cases.empty()))
        waivers.push_back(i);
    }
    return waivers;
  }

  static RuleResult result_of(std::string rule, std::string says, const gate::RuleFinding& finding) {
    RuleResult result{
        .rule = std::move(rule), .says = std::move(says), .evidence = finding.evidence, .undecided = finding.undecided};
    for (const gate::Offender& offender : finding.offenders) result.offenders.push_back(text_of(offender));
    result.verdict = finding.holds ? RuleVerdict::kPass : RuleVerdict::kFail;
    return result;
  }

  // A broken rule is waived when it holds for the cases that no waiver in force names, or when one is for all of it.
  void waive(std::vector<std::size_t> waivers, const std::function<bool(const gate::Cases&)>& holds_for,
             const gate::Cases& cases, const gate::RuleFinding& finding, RuleResult& result) {
    const auto whole =
        std::find_if(waivers.begin(), waivers.end(), [&](std::size_t i) { return gate_.waivers[i].cases.empty(); });
    const auto holds = [&](const std::vector<std::size_t>& used) {
      gate::Cases rest = cases;
      for (const std::size_t i : used) {
        std::erase_if(rest, [&](const CaseResult* test) { return waives(gate_.waivers[i], *test); });
      }
      return holds_for(rest);
    };
    if (holds(waivers)) {
      waivers = as_few_as_it_takes(waivers, holds);
    } else if (whole != waivers.end()) {
      waivers = {*whole};
    } else {
      for (const std::size_t i : waivers)
        uses_[i] = covers_one(gate_.waivers[i], finding) ? Use::kNotEnough : Use::kNone;
      return;
    }
    result.verdict = RuleVerdict::kWaived;
    for (const std::size_t i : waivers) {
      uses_[i] = Use::kWaives;
      result.waivers.push_back(words_of(gate_.waivers[i]));
    }
  }

  template <typename Holds>
  static std::vector<std::size_t> as_few_as_it_takes(std::vector<std::size_t> waivers, const Holds& holds) {
    for (std::size_t at = 0; at < waivers.size();) {
      std::vector<std::size_t> fewer = waivers;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
      if (holds(fewer)) {
        waivers = std::move(fewer);
      } else {
        ++at;
      }
    }
    return waivers;
  }

  static bool covers_one(const Waiver& waiver, const gate::RuleFinding& finding) {
    return std::any_of(finding.offenders.begin(), finding.offenders.end(), [&](const gate::Offender& offender) {
      return !offender.test.empty() && waives(waiver, CaseResult{.id = offender.test});
    });
  }

  // Patterns of a waiver that name nothing, as misspelt ones do.
  [[nodiscard]] std::string strangers(const Waiver& waiver) const {
    std::string names;
    for (const std::string& pattern : waiver.cases) {
      const bool fits = std::ranges::any_of(
          with_dropped(), [&](const CaseResult* test) { return matrix::fits_pattern(pattern, test->id); });
      if (!fits) names += (names.empty() ? "" : ", ") + pattern;
    }
    return names;
  }

  [[nodiscard]] std::vector<std::string> notes() const {
    std::vector<std::string> notes = evidence_.notes;
    for (const std::vector<std::string>& more : {rule_notes_, case_notices(evidence_.cases)}) {
      notes.append_range(more);
    }
    for (std::size_t i = 0; i < gate_.waivers.size(); ++i) {
      const Waiver& waiver = gate_.waivers[i];
      const std::string whose = fmt::format("The waiver of {} by {}", *waiver.rule, waiver.owner);
      const std::string missing = strangers(waiver);
      if (!missing.empty()) notes.push_back(fmt::format("{} has no effect: no case matches {}.", whose, missing));
      if (*waiver.until < today_) {
        notes.push_back(fmt::format("{} expired on {} and no longer applies.", whose, to_string(*waiver.until)));
      } else if (uses_[i] == Use::kWaives) {
        notes.push_back("WAIVED: " + words_of(waiver));
      } else if (uses_[i] == Use::kNotEnough) {
        notes.push_back(whose + " is not enough: the other cases do not meet the rule, or there are none.");
      } else if (missing.empty()) {
        notes.push_back(whose + " is no longer needed: none of its cases fails the rule.");
      }
    }
    return notes;
  }

  const Gate& gate_;
  const Evidence& evidence_;
  Day today_;
  const gate::Surroundings around_;
  gate::Cases cases_;
  std::set<std::string> unsafe_;  // the ids of those that break the rule safety
  std::vector<Use> uses_;
  std::vector<std::string> rule_notes_;
};

}  // namespace

Shape<Gate> gate_shape() {
  std::vector<document::Case<GateRule>> cases;
  for (const gate::RuleKind& kind : gate::rule_kinds()) cases.push_back({kind.name, kind.shape});
  const Shape<GateRule> rule = document::case_by_value<GateRule>("a rule", "rule", std::move(cases),
                                                                 [](const GateRule& one) { return *one.kind; });
  const Shape<Waiver> waiver =
      Object<Waiver>("a waiver", "Allows a rule to fail until a date. Every gate report shows it.")
          .required("rule", &Waiver::rule, document::text(100),
                    "The name of the rule, or one that every gate has: safety, failed_cells or known_defects.")
          .optional("cells", &Waiver::cases, document::list_of(document::text(200), "a list of patterns", 1),
                    "Only for cases whose id matches one of these; default: the whole rule.")
          .required("owner", &Waiver::owner, words_shape(100), "The responsible person or team.")
          .required("reason", &Waiver::reason, words_shape(500), "Why.")
          .required("until", &Waiver::until, day_shape(), "The last day on which it holds (UTC).");
  return Object<Gate>("a gate")
      .required("name", &Gate::name, document::label("a gate's name"), "Its name.")
      .required("about", &Gate::about, document::text(), "What it is for, in one sentence.")
      .required("rules", &Gate::rules, document::list_of(rule, "a list of rules", 1, 100), "What must hold.")
      .optional("waivers", &Gate::waivers, document::list_of(waiver, "a list of waivers", 0, 100), "")
      .rule(check_names);
}

Result<Gate> read_gate(std::string_view text, std::string_view shown) {
  Mistakes mistakes;
  const std::optional<Node> root = document::parse(text, shown, mistakes);
  std::optional<Gate> gate;
  if (root) gate = gate_shape().read(*root, mistakes);
  CHAMBER_CHECK(mistakes.result());
  return *std::move(gate);
}

std::string gate_schema() {
  return document::json_schema(gate_shape(), {"gate.json", "A release gate of chamber"}).dump(2) + "\n";
}

std::string_view to_string(RuleVerdict verdict) {
  return kVerdicts.at(static_cast<std::size_t>(verdict));
}

GateResult judge(const Gate& gate, const Evidence& evidence, Day today) {
  return Judge(gate, evidence, today).judge();
}

}  // namespace chamber
