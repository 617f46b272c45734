// A scenario as its author wrote it, with defaults filled in and the place of every
// value. The shape is made from a vocabulary; it reads, writes and gives the JSON Schema.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/stack.h"

namespace chamber::language {

struct LoadEntry {
  Located<std::string> workload;
  std::optional<Located<std::string>> as;        // tells two entries of one workload apart
  Located<document::Rate> rate;                  // of intended starts, all clients together
  std::optional<Located<document::Rate>> up_to;  // where the rate rises to, in `steps` steps of the same length
  Located<std::int64_t> steps{8};                // with up_to: the first has `rate`, the last has up_to
  // The most operations in flight; none: as many as the rate and the time-out can make, see make_plan().
  std::optional<Located<std::int64_t>> clients;
  Located<Duration> timeout{std::chrono::seconds(5)};  // of one operation, from its real start
  Parameters parameters;

  // What checks call it: `as`, or the workload.
  [[nodiscard]] const Located<std::string>& name() const { return as ? *as : workload; }
};

// A command that runs before the workloads prepare: see steps/commands.h.
struct SetupEntry {
  Located<std::string> run;
  Parameters parameters;
};

// The event that starts or ends a fault: see events/trigger.h.
struct Trigger {
  enum class Kind : std::uint8_t { kNamed, kLog, kRole, kStartOf, kEndOf, kRecoveryFrom, kServed };

  Kind kind = Kind::kNamed;
  std::string subject = {};            // an EventSpec's name, a log text, a role, another fault's `as`, or a load
  std::optional<std::string> on = {};  // the target whose logs count
  std::optional<Duration> after = {};  // only in `until`

  [[nodiscard]] bool reads_logs() const { return kind == Kind::kNamed || kind == Kind::kLog; }
  [[nodiscard]] bool is_of_fault() const { return !reads_logs() && kind != Kind::kRole && kind != Kind::kServed; }
};

// Of a fault that is written under `steps`: see steps/step_list.h.
struct StepPlace {
  std::int64_t index = 0;   // in that list, whose `wait` entries count too
  Duration then_wait = {};  // the `wait` entries that follow it
};

struct FaultEntry {
  Located<Duration> at;  // from the start of the load; an estimate if follows_steps()
  Located<std::string> kind;
  std::optional<Located<std::string>> target;  // none: an action on a component as a whole
  std::optional<Located<Duration>> length;     // `for`; none: done in a moment
  Parameters parameters;
  std::optional<Located<std::string>> as = {};  // its name for other faults
  std::optional<Located<Trigger>> when = {};
  std::optional<Located<Duration>> within = {};  // from `at`: the wait for `when` and for the target
  std::optional<Located<Duration>> after = {};   // from the event of `when` to the start
  std::optional<Located<Trigger>> until = {};    // ends it before `length` is over
  std::optional<StepPlace> step = {};

  // The steps decide when it starts: it is one of them, or waits for one without a limit.
  [[nodiscard]] bool follows_steps() const { return step || (when && !within); }

  // "kill vault.leader"
  [[nodiscard]] std::string name() const { return target ? *kind + " " + **target : *kind; }
  [[nodiscard]] Duration delay() const { return after ? **after : Duration(0); }
  // These three are upper bounds for a fault that waits for something.
  [[nodiscard]] Duration latest_start() const { return *at + (within ? **within : Duration(0)) + delay(); }
  [[nodiscard]] Duration longest() const { return length ? **length : Duration(0); }
  [[nodiscard]] Duration end() const { return latest_start() + longest(); }
};

// An entry of `steps`.
struct WrittenStep {
  std::optional<FaultEntry> fault = {};
  Located<Duration> wait = {};  // if it is no fault
};

// A team's own names, and what they are in a cell.
using NameMap = std::map<std::string, Located<std::string>>;

struct CheckEntry {
  std::string kind;
  Located<std::string> subject;  // the name of a load entry, a role or a component: see CheckSpec::subject
  Parameters parameters;
  bool is_built_in = false;  // in a plan: a file of the catalogue lists it, and not the user
};

struct Timeouts {
  Located<Duration> start{std::chrono::minutes(3)};  // of the cell, until the stack is semantically ready
  Located<Duration> stop{std::chrono::minutes(1)};
  Located<Duration> check{std::chrono::minutes(5)};  // of one check
};

// How to break the scenario's promise on purpose, and what must then notice. A check that has never failed has not been
// tried.
struct FailsWhen {
  Located<std::string> about;                // what is broken, in one sentence
  Located<std::vector<std::string>> set;     // overrides, as of --set: "stack.postgres.replication=asynchronous"
  Located<std::vector<std::string>> checks;  // the checks that must fail, each a kind or a kind and its subject
};

// A defect of a server that makes the scenario fail. Reports name it, so that nobody tunes the scenario to hide it.
struct KnownDefect {
  Located<std::string> server;                        // as in fixtures/servers.yaml: "minio"
  Located<std::string> versions;                      // the affected ones, as a servers::Constraint: ">=1.21, <2"
  Located<std::vector<std::string>> checks;           // the checks that it fails; see names_check()
  Located<std::string> about;                         // one sentence
  std::optional<Located<std::string>> upstream = {};  // "minio/minio#18395"
  std::optional<Located<std::string>> after = {};     // the kind of fault that triggers it; none: any
  std::optional<Located<std::vector<std::string>>> classes = {};  // of the violations that it causes; none: any
  std::optional<Located<std::string>> log = {};                   // a text that the server logs when it happens
  std::optional<Located<bool>> after_unknown_write = {};          // see Violation::after_unknown_write
};

// An invariant that is reported, but does not count toward the verdict.
struct SkippedInvariant {
  Located<std::string> check;  // see names_check()
  Located<std::string> because;
};

// Whether `name`, a kind of check or a kind and its subject, stands for the check with this full name:
// "latency" and "latency vault.register" both stand for "latency vault.register p99".
[[nodiscard]] inline bool names_check(const std::string& name, const std::string& check) {
  return check == name || check.starts_with(name + " ");
}

struct Scenario {
  Located<std::string> name;
  Located<std::string> about;
  std::optional<Located<std::string>> extends;  // whose keys it begins with: see extends.h
  StackEntry stack;
  std::vector<LoadEntry> load;
  std::vector<FaultEntry> faults;
  Located<bool> within_tolerance{false};  // faults wait while their component has as many hurt nodes as it tolerates
  Located<Duration> duration;             // of the load
  Located<Duration> settle{std::chrono::seconds(2)};  // after the load, before the last look at the system
  std::vector<CheckEntry> checks;
  Located<std::string> broken{"no"};  // how the harness itself misbehaves: fixtures/broken/breakages.h
  std::optional<Located<std::uint64_t>> seed;
  Timeouts timeouts;
  std::optional<FailsWhen> fails_when;
  std::vector<SkippedInvariant> skip_invariants;
  std::vector<KnownDefect> known_defects;
  std::optional<Located<document::Percentage>> shift = {};  // see times/shift.h
  Located<bool> stretch{false};                             // see times/stretch.h
  std::vector<SetupEntry> setup = {};
  std::vector<Located<std::string>> directories = {};
  std::vector<WrittenStep> steps = {};  // a Reader also puts them in front of `faults`
  NameMap hosts = {};
  NameMap units = {};
};

[[nodiscard]] document::Shape<std::vector<SkippedInvariant>> skipped_invariants_shape();
[[nodiscard]] document::Shape<std::vector<KnownDefect>> known_defects_shape();
[[nodiscard]] document::Shape<FailsWhen> fails_when_shape();
[[nodiscard]] document::Shape<Scenario> scenario_shape(const Vocabulary& vocabulary);

// An environment, as far as a scenario is concerned: matrix/environments/choice.h.
struct StackEnvironment {
  std::string name;
  // What it adds to the stack that the scenario and the overrides write, each with its place: "stack.vault.nodes=5".
  std::function<std::vector<Located<std::string>>(const StackEntry& written)> assignments;
  NameMap hosts = {};
  NameMap units = {};
};

[[nodiscard]] inline bool sets_chart_value(std::string_view assignment) {
  return assignment.starts_with("values.") && assignment.contains('=');
}

// Applies them to a scenario that has its overrides. A value of --set or of the broken variant stays.
void apply_environment(document::Node& root, const StackEnvironment& environment,
                       const document::Shape<StackEntry>& shape, document::Mistakes& mistakes);

// Where a scenario's text stands.
struct ScenarioFile {
  std::string shown;   // in positions: "scenarios/failover/vault-leader-killed.yaml"
  std::string name;    // of the file, without ".yaml": the scenario's name must be the same; empty: not asked for
  std::string family;  // the folder's name
  std::filesystem::path path = {};                  // where it can be read; empty: nowhere
  std::vector<std::filesystem::path> folders = {};  // where `extends` looks: folders of families, its own first
  std::optional<Located<std::string>> tuning = {};  // of a stack that has none; none: fast
  std::optional<StackEnvironment> environment = {};
};

// What is read of a file: the scenario, or the one that is broken on purpose.
enum class Variant : std::uint8_t { kHealthy, kBroken };

// Reads, applies the overrides of the variant and then these ("load[0].rate=300/s"), and checks all that can be known
// without a cell; the stack comes resolved. Every mistake is in the error, one a line: syntax and single values first,
// and when those are right what doesn't fit together.
struct ReadScenario {
  Scenario scenario;
  ResolvedStack stack;
};
[[nodiscard]] Result<ReadScenario> read_scenario(std::string_view text, const ScenarioFile& file,
                                                 const std::vector<std::string>& overrides,
                                                 const Vocabulary& vocabulary, Variant variant = Variant::kHealthy);

// The same for many scenarios: what a vocabulary makes of them takes longer to work out than one to read. The
// vocabulary must outlive it.
class Reader {
 public:
  // The vocabulary must outlive it.
  explicit Reader(Vocabulary&&) = delete;
  explicit Reader(const Vocabulary& vocabulary);

  [[nodiscard]] Result<ReadScenario> read(std::string_view text, const ScenarioFile& file,
                                          const std::vector<std::string>& overrides, Variant variant) const;
  // Only its stack, which decides what else it may say.
  [[nodiscard]] Result<ResolvedStack> read_stack(std::string_view text, const ScenarioFile& file,
                                                 const std::vector<std::string>& overrides, Variant variant) const;
  [[nodiscard]] const Vocabulary& vocabulary() const { return vocabulary_; }

 private:
  const Vocabulary& vocabulary_;
  document::Shape<StackEntry> stack_;
  document::Shape<Scenario> quick_;  // builds only the parts that a file uses
  document::Shape<Scenario> whole_;  // is built to explain a mistake
};

// harness/schemas/scenario.json as it should be; and part.json, of files that others extend, which refers to it.
[[nodiscard]] std::string scenario_schema(const Vocabulary& vocabulary);
[[nodiscard]] std::string part_schema(const Vocabulary& vocabulary);

}  // namespace chamber::language
