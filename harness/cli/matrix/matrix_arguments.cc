#include "harness/cli/matrix/matrix_arguments.h"

#include <CLI/CLI.hpp>

namespace chamber {
namespace {

void add_matrix_job_options(CLI::App& job, MatrixOptions& matrix) {
  const auto text = [&](const char* name, std::string& value, const char* type, const char* about) {
    return job.add_option(name, value, about)->type_name(type)->capture_default_str();
  };
  matrix::JobSettings& settings = matrix.job.settings;
  text("--context", matrix.job.context, "NAME", "The kubectl context of the cluster; the current one is never used");
  text("--namespace", settings.name_space, "NAME", "A namespace that admits privileged pods")->required();
  text("--image", settings.image, "IMAGE", "An image with this version of chamber and the servers")->required();
  job.add_option("--shards", matrix.shards, "The number of shards (default: based on the estimated duration)")
      ->check(CLI::Range(1, matrix::kMostJobShards));
  job.add_option("--parallelism", settings.parallelism, "The maximum number of pods at a time (default: all shards)")
      ->check(CLI::Range(1, matrix::kMostJobShards));
  text("--jobs", matrix.jobs, "NUMBER", "The maximum number of parallel cases in a pod, or auto");
  text("--cpu", settings.cpu, "QUANTITY", "The CPU request of a pod");
  text("--memory", settings.memory, "QUANTITY", "The memory request and limit of a pod");
  job.add_option("--node-selector", settings.node_selectors, "Only nodes with this label; may be repeated")
      ->type_name("KEY=VALUE")
      ->allow_extra_args(false);
  job.add_option("--tolerate", settings.tolerations, "Also nodes with this taint; may be repeated")
      ->type_name("KEY")
      ->allow_extra_args(false);
  text("--service-account", settings.service_account, "NAME", "The pods' service account, for its image pull secrets");
  text("--start-timeout", matrix.job.start_timeout, "TIME", "Give up when no shard has run for this long");
  text("--abandon-after", matrix.job.abandon_after, "TIME",
       "Kubernetes stops the Job when this command has been gone for this long");
  job.add_option("--out", matrix.out, "The output directory (default: a new one under --runs)")->type_name("FOLDER");
  job.add_flag("--print", matrix.job.print, "Print the Job's manifest and create nothing");
}

void add_measure_command(CLI::App& app, MatrixOptions& options) {
  CLI::App* const measure =
      app.add_subcommand("measure", "Repeat a scenario to get its downtime (RTO) as a range, and compare settings");
  matrix::MeasureRequest& request = options.measure;
  measure->add_option("scenario", request.scenario, "A scenario name, family/name or file")
      ->type_name("SCENARIO")
      ->required();
  measure
      ->add_option("--vary", request.vary, "Compare these values, such as stack.postgres.ttl=20s,30s; may be repeated")
      ->type_name("PATH=VALUE")
      ->allow_extra_args(false);
  measure->add_option("--set", request.overrides, "Override one value of the scenario in all variants")
      ->type_name("PATH=VALUE");
  measure->add_option("--times", request.times, "The number of runs of each variant")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  measure->add_option("--on", request.on, "Where the nodes run: local, kind or a platform file")
      ->type_name("SUBSTRATE")
      ->capture_default_str();
  measure->add_option("--shard", options.shard, "Run one shard, such as 2/5; `chamber matrix merge` joins them")
      ->type_name("PART");
  measure->add_option("--jobs", options.jobs, "The number of parallel runs (default: 1)")->type_name("NUMBER");
  measure->add_option("--out", options.out, "The output directory (default: a new one under --runs)")
      ->type_name("FOLDER");
  measure->add_flag("--resume", options.resume, "Resume the interrupted measurement in --out")->needs("--out");
  measure->add_flag("--plan-only", options.plan_only, "Print the runs and their expected time without starting them");
  measure->add_option("--runner", options.runner)->group("");  // for tests
}

void add_assess_command(CLI::App& app, MatrixOptions& options) {
  CLI::App* const assess = app.add_subcommand("assess", "Run the standard failures, and rank what they break");
  CLI::Option* const named =
      assess
          ->add_option("file", options.assess.named,
                       "Your servers' configuration files, directories of them, or a Flux, Argo CD or Helm repository "
                       "(default: the project's environment)")
          ->type_name("FILE");
  assess->add_flag("--example", options.assess.is_example, "Assess the example files, which have known weaknesses")
      ->excludes(named);
  assess->add_option("--charts", options.assess.charts, "With a repository: a directory with copies of remote charts")
      ->type_name("FOLDER");
  assess->add_option("--on", options.measure.on, "Where the nodes run: local, kind or a platform file")
      ->type_name("SUBSTRATE")
      ->capture_default_str();
  assess->add_flag("--try-fixes", options.tries_fixes, "Also measure the settings that could help");
  assess->add_option("--only", options.only, "Only these failures, such as 'postgres-*'; may be repeated")
      ->type_name("PATTERN")
      ->allow_extra_args(false);
  assess->add_option("--jobs", options.jobs, "The maximum number of parallel failures, or auto")
      ->type_name("NUMBER")
      ->capture_default_str();
  assess->add_option("--shard", options.shard, "Run one shard, such as 2/5")->type_name("PART");
  assess->add_option("--out", options.out, "The output directory (default: a new one under --runs)")
      ->type_name("FOLDER");
  assess->add_flag("--resume", options.resume, "Go on in --out, and keep the runs that it has")->needs("--out");
  assess->add_flag("--plan-only", options.plan_only,
                   "Print the failures and their expected time without starting them");
}

}  // namespace

void add_matrix_commands(CLI::App& app, Arguments& a) {
  add_assess_command(app, a.matrix);
  add_measure_command(app, a.matrix);
  CLI::App* const matrix =
      app.add_subcommand("matrix", "Plan and run scenarios across environments, versions and substrates")
          ->require_subcommand(1);
  const auto named = [&](const char* name, const char* about) {
    CLI::App* const command = matrix->add_subcommand(name, about);
    command->add_option("matrix", a.matrix.matrix, "A matrix name, a matrix file or a saved plan")
        ->type_name("MATRIX")
        ->required();
    command->add_option("--retries", a.retries,
                        "How often to retry a case that did not pass (default: as in the matrix)");
    command
        ->add_option(
            "--only", a.matrix.only,
            "Only these scenarios, such as 'seal/*', or values of another axis: system=broken; may be repeated")
        ->type_name("PATTERN")
        ->allow_extra_args(false);
    command->add_option("--times", a.matrix.times, "Run each case this many times")->check(CLI::Range(1, 10'000));
    return command;
  };
  CLI::App* const plan = named("plan", "Print the cases, their coverage and the excluded combinations");
  plan->add_option("--format", a.matrix.format, "table, json, github or gitlab")
      ->type_name("LAYOUT")
      ->capture_default_str();
  plan->add_option("--shards", a.matrix.shards, "The number of CI jobs (default: based on the estimated duration)");
  plan->add_flag("--check", a.matrix.check, "List the cases that cannot run on this machine instead; exit 4 if any")
      ->excludes("--format")
      ->excludes("--shards");
  CLI::App* const run = named("run", "Run the cases, in parallel as far as memory and CPUs allow");
  run->add_option("--shard", a.matrix.shard, "Run one shard; 2/5 is the second of five")
      ->type_name("PART")
      ->capture_default_str();
  run->add_option("--jobs", a.matrix.jobs, "The maximum number of parallel cases, or auto")
      ->type_name("NUMBER")
      ->capture_default_str();
  run->add_option("--cpus", a.matrix.cpus, "The number of CPUs that --jobs auto may fill (default: all)")
      ->check(CLI::Range(1, 100'000));
  run->add_option("--out", a.matrix.out, "The output directory (default: a new one under --runs)")->type_name("FOLDER");
  run->add_flag("--resume", a.matrix.resume, "Resume the interrupted matrix in --out");
  run->add_flag("--fail-fast", a.matrix.fail_fast, "Start no more cases after one did not pass");
  run->add_option("--costs", a.matrix.costs,
                  "The file that records the time and memory of each case (default: costs.json under --runs)")
      ->type_name("FILE");
  run->add_option("--runner", a.matrix.runner)->group("");  // for tests: a program in place of `chamber run`
  add_matrix_job_options(*named("job", "Run the shards as an Indexed Job on an existing Kubernetes cluster"), a.matrix);
  CLI::App* const merge = matrix->add_subcommand("merge", "Merge the results of the shards of one plan");
  merge->add_option("folder", a.matrix.in, "The directories of the shards")->type_name("FOLDER")->required();
  merge->add_option("--out", a.matrix.out, "The output directory (default: merged)")->type_name("FOLDER");
  CLI::App* const gate = app.add_subcommand("gate", "Evaluate results against the release rules (SLOs)");
  gate->add_option("result", a.gate.results, "Matrix or run directories, or their result.json files")
      ->type_name("FOLDER")
      ->required();
  gate->add_option("--rules", a.gate.rules,
                   "The rules file, or full-stack (default: .chamber/gate.yaml, or the built-in rules)")
      ->type_name("FILE");
  gate->add_option("--out", a.gate.out, "Write gate.html, gate.md, gate.json and gate.intoto.json to this directory")
      ->type_name("FOLDER");
  gate->add_option("--today", a.gate.today, "Evaluate the gate as of this date")->type_name("YYYY-MM-DD");
}

}  // namespace chamber
