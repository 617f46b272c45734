// The commands of the `chamber` program: thin calls of everything below. Each returns the program's exit code.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/check/judge.h"
#include "harness/session/options.h"

namespace chamber {

struct RunOptions {
  CommonOptions common;
  std::string scenario;                // name, family/name or a path
  std::string on = "local";            // the substrate
  std::vector<std::string> overrides;  // --set
  std::optional<std::uint64_t> seed;
  std::filesystem::path out;  // the run's folder; empty: a new one below the runs
  std::string in;             // a cell that lives
  bool broken = false;        // the variant that must fail, see FailsWhen
  std::string until;          // a phase: the stack is brought up to its gate, and no scenario is run
  bool capture = false;       // every packet of the cell, as capture.pcapng in the run's folder
  bool plan_only = false;
  bool keeps = false;  // --keep
  std::string keep_for = "30m";
  std::string from;  // a step
};
int run_command(const RunOptions& given);

struct ChaosOptions {
  CommonOptions common;
  std::string length = "10m";  // --for
  std::optional<std::uint64_t> seed;
  std::string profile = "rough";
  std::string base;                    // --like: FAMILY/NAME or parts/NAME; empty: parts/chaos
  std::string on = "local";            // the substrate
  std::vector<std::string> overrides;  // --set
  std::string shrink_for = "10m";      // after a fail; 0s: not at all
  std::filesystem::path out;
  bool plan_only = false;
  bool api_faults = false;
};
int chaos_command(const ChaosOptions& options);

struct ReplayOptions {
  CommonOptions common;
  std::string run;            // a run's folder, or its name below the runs
  std::filesystem::path out;  // of the new run
  bool capture = false;
};
// The plan of a run again, with all that was drawn for it.
int replay_command(const ReplayOptions& options);

struct UpOptions {
  CommonOptions common;
  std::string stack = "production";  // a profile or a scenario's name
  std::string on = "local";          // the substrate
  std::string until = "applications";
  std::string in;                           // go on with a cell that is up in part
  std::vector<std::string> overrides = {};  // of the stack: "stack.vault.nodes=5"
  std::filesystem::path out = {};           // the cell's folder; empty: a new one below the runs
  bool attached = false;                    // the cell ends with this process
  bool has_operator = false;                // also if the stack is not that of a scenario with commands
};
int up_command(const UpOptions& options);
int down_command(const CommonOptions& options, const std::vector<std::string>& cells);
int cells_command(const CommonOptions& options);
int env_command(const CommonOptions& options, const std::string& cell);
int exec_command(const CommonOptions& options, const std::string& cell, const std::string& node,
                 const std::vector<std::string>& arguments);
int reap_command(const CommonOptions& options);

struct SelftestCommandOptions {
  CommonOptions common;
  std::vector<std::string> only;       // names; all when empty
  bool list = false;                   // only say which there are
  bool breakages = false;              // only say what can be broken at all
  bool quick = false;                  // the short form
  int healthy = 1;                     // runs of each healthy twin
  int jobs = 2;                        // cells side by side
  std::filesystem::path out;           // what is kept; empty: a new folder below the runs
  bool mutants = false;                // mutation testing instead; `only` then names scenarios
  std::vector<std::string> overrides;  // of these scenarios
};
// 0: all caught and no alarm. 1: one was missed, or a healthy twin raised an alarm. 3: one could not be run.
int selftest_command(const SelftestCommandOptions& options);
// 0: every mutant was killed. 1: one survived. 4: a scenario could not be tested.
int mutants_command(const SelftestCommandOptions& options);

// Prints the objects, without the values of secrets.
int render_command(const CommonOptions& options, const std::string& on, const std::string& stack);

struct DoctorOptions {
  std::string on;            // a platform file to examine; empty: the machine
  bool no_cluster = false;   // only render it
  std::string service = {};  // a service of the team to start and try; `on` is then where
};
int doctor_command(const CommonOptions& options, const DoctorOptions& doctor);
int servers_command(const CommonOptions& options);
struct ServersGetOptions {
  CommonOptions common = {};
  std::vector<std::string> names = {};  // empty: all that are not `on_request`
  std::string matrix = {};              // also what the cases of this matrix need
  bool dry_run = false;                 // only print the names
  bool quick = false;                   // see servers::ObtainOptions
  bool is_aside = false;                // of another command, which needs standard output for itself
};
int servers_get_command(const ServersGetOptions& options);

struct DescribeOptions {
  CommonOptions common;
  std::string scenario;
  std::vector<std::string> overrides;
  bool broken = false;
  std::string part;    // instead of a scenario: what bears this name in the language
  std::string schema;  // instead of a scenario: a JSON Schema
};
int describe_command(const DescribeOptions& options);
// Writes a new scenario that says what another says: NAME or FAMILY/NAME in the catalogue, or a path to a .yaml file.
int new_command(const std::string& name, const std::string& from, const std::string& at_most = "");
struct InitOptions {
  std::string ci;                     // github, gitlab or nothing
  std::filesystem::path from = {};    // a repository in which to find the platform
  std::filesystem::path charts = {};  // a directory with local copies of its charts
  std::string service = {};           // the name of a service to begin
  std::string from_cluster = {};      // the kubectl context of a cluster to copy
  std::vector<std::string> namespaces = {};
  bool force = false;                             // refresh an existing copy
  std::vector<std::filesystem::path> files = {};  // of servers, for an environment
  std::string name = {};                          // of that environment, or of the platform file
};
// Begins a team's own folder, .chamber, in the current one.
int init_command(const InitOptions& options);
// `chamber check`. A run's folder is judged by its plan, unless `by_model`; any other history by a model.
struct JudgeCommandOptions {
  CommonOptions common;
  std::filesystem::path path;
  JudgeOptions judge;
  std::filesystem::path html;  // also as a page; empty: not
  bool by_model = false;       // --model, --level, --workload or --total was given
  bool has_time_limit = false;
  bool has_memory_limit = false;
};
int judge_command(const JudgeCommandOptions& options);
struct ExportCommandOptions {
  std::filesystem::path path;
  std::string format = "jsonl";  // jsonl, edn, binary
  std::string workload;          // edn: of one workload; empty: all
  std::filesystem::path out;     // empty: standard output
};
int export_command(const ExportCommandOptions& options);
int report_command(const CommonOptions& options, const std::filesystem::path& run_folder);

// Says it on standard error and gives its exit code.
int report_error(const Error& error);
// The code, or that of the error, which it reports.
int finish(const Result<int>& code);

}  // namespace chamber
