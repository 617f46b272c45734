// What a matrix came to: one result a case, made of its attempts. The file format is "chamber-matrix/1", whose schema
// is harness/schemas/matrix-result.json.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/result.h"
#include "harness/result/downtime.h"
#include "harness/result/run_origin.h"
#include "harness/result/run_setup.h"
#include "matrix/plan/plan.h"

namespace chamber::matrix {

enum class Status : std::uint8_t {
  kPassed,
  kFailed,        // also when a later attempt passed, if what was broken was a promise of safety
  kInconclusive,  // never a pass
  kError,         // the harness or its machine failed, or the case took longer than it may
  kNotRun,        // never a pass either; `why` says it
  kKnownDefect,   // the run failed, but only in checks that a declared defect of the server's version explains
};
inline constexpr std::size_t kStatuses = 6;
[[nodiscard]] std::string_view to_string(Status status);
// True for a pass and for a known defect. Such a case is not retried.
[[nodiscard]] bool is_expected(Status status);

// What clients of one workload saw outside of declared faults.
struct Service {
  std::string workload;
  std::uint64_t operations = 0;
  std::uint64_t served = 0;
  std::optional<double> p99_ms;  // from the intended start, of what was ok
};

struct BudgetSeen {
  std::string name;  // "outage vault.register"
  double limit = 0;
  double observed = 0;
  std::string unit;
  bool kept = false;  // as its check says, which knows more than the two numbers
};

// What a run's faults did, as lines for the owner of the platform.
struct Impact {
  std::vector<std::string> faults;     // "kill vault.leader"
  std::vector<std::string> clients;    // one for each workload
  std::vector<std::string> downtime;   // empty: not measured
  std::vector<std::string> data_lost;  // empty: not checked
  std::vector<std::string> fixes;      // warnings about the platform that can explain the downtime or the loss
  bool has_platform = true;            // it ran on a platform file or under an operator
};

// What one run of a case told about itself.
struct Facts {
  double bring_up_s = 0;
  double load_s = 0;
  std::uint64_t operations = 0;
  std::uint64_t faults = 0;
  std::uint64_t faults_proved = 0;
  double fault_s = 0;  // for how long some fault was on, each counted for itself
  std::vector<Service> services;
  std::vector<BudgetSeen> budgets;
  std::vector<std::string> engines;     // "vault: vault 1.21.0"
  std::vector<std::string> stand_ins;   // components that a stand-in played, or that were broken on purpose
  std::vector<std::string> violations;  // checks of safety that failed (violations.h)
  std::uint64_t seed = 0;
  std::string command;                          // repeats the run
  std::vector<std::string> known_defects = {};  // one line for each declared defect, with its outcome in this run
  std::vector<std::string> not_enforced = {};   // one line for each check that does not count, with reason and finding
  std::optional<Impact> impact = {};            // results before 0.6.0 have it only for a platform file
  std::vector<std::string> notes = {};          // old server versions and stretched times
  std::vector<Downtime> downtimes = {};         // results before 0.7.0 have none
  bool missed_only_limits = false;              // it failed, and only in checks of downtime, latency or availability
  std::string machine = {};                     // its boot id; empty: not recorded
  std::uint64_t steps_without_proof = 0;        // among `faults`
  // What lost writes that no stated RPO covers, even if the run passed. None: not recorded; see unaccepted_losses().
  std::optional<std::vector<std::string>> losses_beyond_rpo = {};
  std::optional<RunOrigin> origin = {};  // results before 0.9.0 have none
  std::string environment = {};          // its substrate and its machine; likewise
  RunSetup setup = {};
  std::string about = {};  // of its scenario; results before 0.10.0 have none
  bool broken_on_purpose = false;

  // The same for two results of one run, wherever they stand, and for no other run: its seed is drawn, and how long its
  // bring-up and its load took is known to the nanosecond.
  [[nodiscard]] std::string identity() const;
  // The figures of such a run say nothing about the real system.
  [[nodiscard]] bool is_broken_on_purpose() const;
};

struct Attempt {
  int number = 1;
  Status status = Status::kNotRun;
  std::string why;                    // one line; empty when it passed
  std::string cause;                  // what failures of one kind have in common
  std::vector<std::string> evidence;  // the shortest that is sufficient
  std::string started;                // RFC 3339
  double seconds = 0;
  double memory_mib = 0;  // the most that was seen at once; 0: not measured
  double cpu_s = 0;
  std::string folder;  // of the run, from the matrix's folder; empty: it is not there any more
  Facts facts;
  // Behind the folder's name: what tells most of it. ".log" when it got no further, empty when nothing is left. Not
  // written down: pages.h finds it.
  std::string page = "/report.html";

  [[nodiscard]] std::string link() const { return folder.empty() || page.empty() ? "" : folder + page; }
};

struct CaseResult {
  std::string id;
  std::vector<std::string> values = {};
  bool required = false;
  Status status = Status::kNotRun;
  std::string why = {};                      // of a status that no attempt explains, such as not run
  std::vector<Attempt> attempts = {};        // in order; what was interrupted is not among them
  int interrupted = 0;                       // attempts that the end of the runner cut short; they count for nothing
  std::string says = {};                     // digest of its scenario, as in the plan; empty: not told
  std::vector<std::string> overridden = {};  // as in the plan
  std::string variant = {};                  // as in the plan
  bool accepts_defect = false;               // as in the plan

  // The attempt that its status is of: the first that broke a promise of safety, else the last.
  [[nodiscard]] const Attempt* telling() const;
  // It passed, and not at once: counted, never hidden.
  [[nodiscard]] bool flaky() const { return status == Status::kPassed && attempts.size() > 1; }
  // It failed, or showed a known defect that its matrix does not accept.
  [[nodiscard]] bool fails_matrix() const {
    return status == Status::kFailed || (status == Status::kKnownDefect && !accepts_defect);
  }
  [[nodiscard]] double seconds() const;  // of all attempts
};

struct Host {
  int cpus = 0;
  double memory_mib = 0;
};

struct MatrixResult {
  std::string matrix;
  std::string about;
  std::string digest;  // of the plan
  std::vector<std::string> axes = {};
  int shard = 1;
  int of = 1;                // 1: the whole matrix
  std::string started = {};  // RFC 3339
  double wall_s = 0;         // of the running; of shards that were merged: of the longest
  int jobs = 0;              // the most cases side by side; 0 when nothing was run
  Host host = {};
  std::vector<CaseResult> cases = {};  // in the plan's order
  std::vector<LeftOut> left_out = {};
  PairCount pairs = {};
  bool interrupted = false;             // its user ended it before all was run
  std::vector<std::string> notes = {};  // what a reader must know besides
  bool is_measurement = false;          // of `chamber measure`; see judge_as_measurement()

  [[nodiscard]] std::uint64_t count(Status status) const;
  [[nodiscard]] std::uint64_t flakes() const;
  // 130 when it was interrupted; 0 when every case passed or is an accepted known defect; 1 when one fails the
  // matrix; else 3 when one had an error; else 4: inconclusive or not run.
  [[nodiscard]] int exit_code() const;
  // That in a word, the same in every report: "pass", "fail", "error", "inconclusive", "interrupted".
  [[nodiscard]] std::string_view verdict() const;
};

// After these attempts: kNotRun when there are none.
[[nodiscard]] Status status_of(const std::vector<Attempt>& attempts);
// The components that a stand-in played in any attempt, sorted.
[[nodiscard]] std::vector<std::string> stand_ins_of(const std::vector<CaseResult>& cases);
// The result of a case after these attempts.
[[nodiscard]] CaseResult result_of(const Case& test, std::vector<Attempt> attempts);

[[nodiscard]] nlohmann::json to_json(const Attempt& attempt);
[[nodiscard]] nlohmann::json to_json(const MatrixResult& result);
// harness/schemas/matrix-result.json as it should be.
[[nodiscard]] std::string matrix_result_schema();
// kInput, also when what is written twice does not agree: a count, a status, a case that is gone. `name` stands for the
// file. What chamber 0.1.0 wrote is read, with the status that its attempts have by today's rules.
[[nodiscard]] Result<Attempt> attempt_from_json(const nlohmann::json& value, std::string_view name);
[[nodiscard]] Result<MatrixResult> matrix_result_from_json(const nlohmann::json& value, std::string_view name);

}  // namespace chamber::matrix
