// What checks say. `inconclusive` is never a pass.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/check/kinds.h"
#include "harness/history/judgement.h"

namespace chamber::document {
template <typename T>
class Shape;
}  // namespace chamber::document

namespace chamber {

[[nodiscard]] std::string_view to_string(Judgement judgement);
// 0 pass, 1 fail, 4 inconclusive.
[[nodiscard]] int exit_code(Judgement judgement);

inline constexpr std::string_view kInTotal = " in total";

// What was allowed beside what was seen.
struct Budget {
  std::string name;       // "outage vault.register"
  double limit = 0;       //
  double observed = 0;    //
  std::string unit;       // "s", "ms", "%"
  std::string source;     // where the limit comes from: "scenario", "raft.election_budget of vault-0"
  bool upper = true;      // the limit is the most that is allowed; false: the least
  bool is_total = false;  // it limits the sum of the outages, and its name ends with kInTotal
  [[nodiscard]] bool kept() const { return upper ? observed <= limit : observed >= limit; }
};

// One operation in the drawing of a violation: a bar on the line of its process.
struct Bar {
  std::uint32_t process = 0;
  std::string label;                  // "write(x, 7)"
  Duration start{};                   // since the run's origin
  std::optional<Duration> end;        // none: never came back
  std::string outcome;                // "ok", "unknown"
  std::optional<std::uint32_t> rank;  // place in the longest linearization found, none: could not be placed
};

[[nodiscard]] std::string_view to_string(ViolationClass type);

// Everything of one class that a check found. Reports read this, and never a summary or the evidence.
struct Violation {
  ViolationClass type = ViolationClass::kOther;
  std::uint64_t count = 0;                // all of them, also the excused ones
  std::uint64_t excused = 0;              // that the user has accepted, as with an RPO
  std::uint64_t after_unknown_write = 0;  // that follow a write of the same key with an unknown outcome
  // Since the run's origin. From the first to the last of them; for outages, the one that decided the check.
  std::optional<Duration> from = {};
  std::optional<Duration> until = {};
  bool ongoing = false;                 // it had not ended when the load did
  std::vector<std::string> nodes = {};  // that answered, or that are unhealthy
  std::vector<Bar> operations = {};     // a few that show it
  std::string detail = {};              // a clause for the report's answer; empty: it quotes the summary
};

// Why a check is inconclusive.
enum class Undecided : std::uint8_t {
  kOther,
  kClockJumped,
  kMachineBusy,
  kTooFewClients,
  kFaultNotProven,
  kTooShort,
  kEndedByUndo,    // the outage lasted until chamber brought the leader back
  kFailingBefore,  // an outage was going on when the first fault started
};

inline constexpr std::size_t kMostEvidence = 20;  // lines, of most checks

struct CheckResult {
  CheckName check;  // its name, as in the scenario: "linearizable vault.register"
  Judgement judgement = Judgement::kInconclusive;
  std::string summary;                // one line
  std::vector<std::string> evidence;  // one line each, smallest sufficient
  std::optional<Budget> budget;       //
  std::vector<Bar> drawing;           // linearizability's counterexample
  std::uint64_t operations = 0;       // that were judged
  Duration took{};                    // by the check
  // Why the check does not count: the load does not ask for it, or the scenario skips it. The judgement is then
  // pass, and the summary says what was found. Empty for a check that counts.
  std::string not_enforced = {};
  // At most one of each class. A check that passes can have some too, such as a loss within its limit. Verdicts from
  // before 0.7.0 have none.
  std::vector<Violation> violations = {};
  Undecided undecided = Undecided::kOther;
  // What a check that is not enforced concluded. Before 0.8.0 only a failure was recorded.
  std::optional<Judgement> unenforced_judgement = {};
  bool failed_before_fault = false;  // so a known defect that needs the fault does not explain it
  std::string rolled_back_by = {};   // the action that took back writes, which the check left out
  bool could_miss_loss = false;      // it passed, but verified too little to claim that no write was lost
  std::string remark = {};           // a clause that the answer adds to a pass, such as the loss that was accepted
  std::string to_accept = {};        // of a failure: what the user would write to accept it
  std::string step = {};             // "run NAME", if `lost_since` counted what a step took back
  bool gave_up = false;              // a search reached its limit; this is not stored

  [[nodiscard]] const CheckKind& kind() const { return *check.kind; }
  [[nodiscard]] const std::string& subject() const { return check.subject; }
  [[nodiscard]] const std::string& scope() const { return check.scope; }
  [[nodiscard]] bool is(std::string_view kind_name) const { return kind().name == kind_name; }

  // What it concluded, enforced or not. Inconclusive if that was not recorded.
  [[nodiscard]] Judgement own_judgement() const {
    return not_enforced.empty() ? judgement : unenforced_judgement.value_or(Judgement::kInconclusive);
  }
  [[nodiscard]] bool would_fail() const { return unenforced_judgement == Judgement::kFail; }
  // Null if there is none.
  [[nodiscard]] const Violation* violation(ViolationClass type) const;
};

// The acknowledged writes that one fault lost, or that one restore took back: harness/check/allowed_loss/losses.h.
struct Loss {
  std::string cause = {};  // the fault; empty: none explains it
  std::uint64_t count = 0;
  double from_s = 0;                   // the oldest acknowledgement, on the run's clock
  double length_s = 0;                 // the figure that an RPO limits
  std::optional<double> limit_s = {};  // that the scenario gives this fault
  bool is_restore = false;
  bool at_least = false;  // it is as long as the lag that chamber injected, so it is a lower bound

  [[nodiscard]] bool is_covered() const { return is_restore || (limit_s && length_s <= *limit_s); }
};

struct LossList {
  std::string workload;
  std::optional<double> rpo_s = {};  // of the stack
  std::vector<Loss> losses = {};
};

struct Verdict {
  Judgement overall = Judgement::kInconclusive;
  std::vector<CheckResult> results;
  std::vector<LossList> losses = {};  // of the workloads that have a loss or an RPO; none before 0.10.0

  // With one more result, at this place or last.
  void add(CheckResult result, std::size_t at = SIZE_MAX);
  // Empty if it has none.
  [[nodiscard]] LossList losses_of(const std::string& workload) const;

  // fail if any fails; else inconclusive if any is, or if there are none; else pass.
  [[nodiscard]] static Verdict of(std::vector<CheckResult> results);
};

[[nodiscard]] document::Shape<Judgement> judgement_shape();
[[nodiscard]] document::Shape<std::vector<Loss>> losses_shape();
[[nodiscard]] const document::Shape<Verdict>& verdict_shape();
[[nodiscard]] nlohmann::json to_json(const Verdict& verdict);
[[nodiscard]] Result<Verdict> verdict_from_json(const nlohmann::json& object);

}  // namespace chamber
