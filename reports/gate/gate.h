// The gate that a release is held to: rules in words, each with its evidence and a yes or no. ci/gate.yaml:
//
//   name: release
//   about: What must hold before a version is released.
//   rules:
//     - {rule: required_cells}
//     - {rule: availability, at_least: 99.9%}
//     - {rule: latency, workload: vault.*, p99: 100ms}
//     - …
//   waivers:
//     - {rule: availability, cells: [staging.*], owner: Ada, reason: disk of the runner, until: 2026-12-31}
//
// A rule for which nothing was measured fails: nobody knows that it holds. Every gate also has the rules safety,
// failed_cells and known_defects, without listing them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/object.h"
#include "harness/document/scalars.h"
#include "matrix/result.h"
#include "reports/gate/day.h"
#include "reports/gate/gate_evidence.h"
#include "reports/tested/tested.h"

namespace chamber {

// Rules that every gate has; see gate::standing_rules(). A waiver for one must name its cases.
inline constexpr std::string_view kSafetyRule = "safety";
inline constexpr std::string_view kKnownDefectsRule = "known_defects";

// What happens now and then in production, as cases of the matrix have it.
struct GateHarm {
  document::Located<std::string> cases;  // a pattern of ids
  std::int64_t times = 0;                // a month
};

struct GateRule {
  document::Located<std::string> kind;  // "availability"
  std::optional<std::string> name;      // tells two rules of one kind apart; the kind when it is left out
  std::optional<std::string> workload;  // a pattern
  std::optional<document::Located<document::Percentage>> at_least;
  std::optional<document::Located<document::Percentage>> at_most;
  std::optional<document::Located<Duration>> limit;  // `p99`, `at_most` or `at_least` of a rule about time
  std::vector<std::string> components;               // of real_engines; empty: all
  std::vector<GateHarm> harms;                       // of error_budget
  std::optional<std::string> cases;                  // a pattern of ids; all when left out

  [[nodiscard]] const std::string& title() const { return name ? *name : kind.value; }
};

struct Waiver {
  document::Located<std::string> rule;  // the rule's name
  std::vector<std::string> cases;       // patterns of ids; the whole rule when empty
  std::string owner;
  std::string reason;
  document::Located<Day> until;  // the last day that it holds, UTC
};

struct Gate {
  document::Located<std::string> name;
  document::Located<std::string> about;
  std::vector<GateRule> rules;
  std::vector<Waiver> waivers;
};

[[nodiscard]] document::Shape<Gate> gate_shape();
// Mistakes with their places; `shown` stands for the file.
[[nodiscard]] Result<Gate> read_gate(std::string_view text, std::string_view shown);
// harness/schemas/gate.json as it should be.
[[nodiscard]] std::string gate_schema();

enum class RuleVerdict : std::uint8_t { kPass, kFail, kWaived };
[[nodiscard]] std::string_view to_string(RuleVerdict verdict);

struct RuleResult {
  std::string rule;  // its name
  std::string says;  // in words: "Availability outside of declared faults is at least 99.9 %"
  RuleVerdict verdict = RuleVerdict::kFail;
  std::string evidence = {};                // one line
  std::vector<std::string> offenders = {};  // "production.minimal…: 99.2 % of vault.register"; empty when it passed
  std::vector<std::string> waivers = {};    // that were used, in words
  std::vector<std::string> undecided = {};  // comparisons that neither break the rule nor confirm it
  std::string kind = {};                    // what `rule` says in the gate's file
  std::string accept = {};                  // the waiver that would accept its failing cases
};

struct GateResult {
  std::string gate;
  std::string about;
  std::string judged;  // the day, YYYY-MM-DD
  bool pass = false;
  std::vector<std::string> sources = {};  // what was judged, and from when it is
  std::vector<RuleResult> rules = {};
  std::vector<std::string> not_required = {};  // cases that did not pass, and which nobody requires
  std::vector<std::string> flakes = {};        // cases that needed a retry, each with its earlier attempts
  std::vector<std::string> versions = {};      // one line for each component: "vault 1.21.0 (24 runs)"
  std::vector<std::string> notes = {};         // waivers in use, run out or not needed, and what the results can't show
  std::vector<std::string> left_out = {};      // the combinations that are not cases, by matrix and reason
  std::vector<std::string> stand_ins = {};     // the components that a stand-in played
  std::vector<std::string> setups = {};        // one line for each environment and tuning
  WhatWasTested tested = {};
};

// Over all results together: the release's matrix, a nightly one, a single run.
[[nodiscard]] GateResult judge(const Gate& gate, const Evidence& evidence, Day today);

// The sections that every format has. For the team, long lists are cut, and a rule says how to accept its failure.
void add_gate_verdict(Document& document, const GateResult& result);
void add_gate_rules(Document& document, const GateResult& result, bool is_for_team);

[[nodiscard]] std::string render_gate_text(const GateResult& result);
[[nodiscard]] std::string render_gate_markdown(const GateResult& result);
// The format "chamber-gate/1".
[[nodiscard]] std::string render_gate_json(const GateResult& result);
// harness/schemas/gate-result.json as it should be.
[[nodiscard]] std::string gate_result_schema();

}  // namespace chamber
