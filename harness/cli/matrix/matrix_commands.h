// `chamber matrix plan|run|job|merge`, `chamber measure` and `chamber gate`.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/cli/commands.h"
#include "matrix/job/manifest.h"
#include "matrix/measure/measurement.h"
#include "matrix/result.h"

namespace chamber {

class AssessCluster;  // harness/cli/matrix/assess_cluster.h

struct MatrixJobOptions {
  std::string context;
  matrix::JobSettings settings;
  std::string start_timeout = "10m";
  std::string abandon_after = "5m";
  bool print = false;
};

struct AssessOptions {
  std::vector<std::filesystem::path> named = {};  // files and directories
  bool is_example = false;
  std::filesystem::path charts = {};
  std::filesystem::path project = {};  // in which `chamber init` would save them
  bool has_checked_out = false;        // the output directory has the platform file already
  bool staggers = false;               // see matrix::RunOptions
  // The lines to print when a case has ended. It gets the matrix's directory too.
  std::function<std::vector<std::string>(const matrix::CaseResult&, const std::filesystem::path&)> findings_of = {};
};

// Named files are assessed without the project of the current directory, also by the child processes. Call it before
// anything reads the project, and before there are threads.
void leave_project_for_files(AssessOptions& options);

struct MatrixOptions {
  CommonOptions common;
  std::string matrix;            // a name below matrix/, a path to a .yaml file, or to a saved plan (.json)
  std::string format = "table";  // plan: table, json, github, gitlab
  int shards = 0;                // plan: how many jobs; 0: as many as the estimates ask for
  bool check = false;            // plan: list the cases that cannot run on this machine instead
  std::string shard = "1/1";     // run
  std::string jobs = "auto";     // run
  int cpus = 0;                  // run: 0 means all
  std::filesystem::path out;
  bool resume = false;
  bool fail_fast = false;
  std::vector<std::string> only = {};     // "seal/*", "system=broken"
  int times = 1;                          // of each case
  std::optional<int> retries;             // run: in place of the matrix's own
  std::filesystem::path costs;            // run: what cases took before; empty: beside the runs
  std::string runner;                     // run, for tests: a program in place of `chamber run`
  std::vector<std::filesystem::path> in;  // merge: folders of shards
  MatrixJobOptions job = {};
  matrix::MeasureRequest measure = {};
  AssessOptions assess = {};
  bool plan_only = false;                       // measure, assess
  bool tries_fixes = false;                     // assess
  std::shared_ptr<AssessCluster> cluster = {};  // assess on a platform file: every case runs in it
};

struct RanMatrix {
  matrix::MatrixResult result;
  std::filesystem::path folder;
};

// Shows the progress, writes the matrix's reports and stores its results. It prints no result.
[[nodiscard]] Result<RanMatrix> run_planned(const matrix::Plan& made, const MatrixOptions& options);
int assess_command(const MatrixOptions& options);
int measure_command(const MatrixOptions& options);
int matrix_plan_command(const MatrixOptions& options);
int matrix_run_command(const MatrixOptions& options);
int matrix_job_command(const MatrixOptions& options);
int matrix_merge_command(const MatrixOptions& options);
// What the pods of `chamber matrix job` run; nothing when the words are another command.
[[nodiscard]] std::optional<int> matrix_shard_command(const std::vector<std::string>& words);

struct ShardOf {
  int shard;
  int of;
};
// The value of --shard, such as 2/5.
[[nodiscard]] Result<ShardOf> shard_of(const std::string& text);

// The servers that the matrix needs beyond those of a plain `chamber servers get`: "prometheus", "vault@1.21.1".
[[nodiscard]] Result<std::set<std::string>> extra_servers_of_matrix(const std::string& name,
                                                                    const CommonOptions& common);

struct GateOptions {
  CommonOptions common;
  std::filesystem::path rules;                 // empty: gate.yaml of the team, else ours
  std::vector<std::filesystem::path> results;  // result.json of matrices or of runs, or their folders
  std::filesystem::path out;                   // the gate's files are written there; empty: nowhere
  std::string today;                           // for tests and for judging the past; empty: now
};
int gate_command(const GateOptions& options);
// After an error of `chamber gate`: removes the gate's files from the --out of this command line, which may be one that
// could not be parsed.
void remove_verdict_named_in(const std::vector<std::string>& words);

// A matrix's result.json. kInput when it can't be read, or contradicts itself.
[[nodiscard]] Result<matrix::MatrixResult> read_matrix_result(const std::filesystem::path& file);

}  // namespace chamber
