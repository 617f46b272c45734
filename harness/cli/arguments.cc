#include "harness/cli/arguments.h"

#include <fmt/ranges.h>

#include <CLI/CLI.hpp>

#include "harness/base/version.h"
#include "harness/cli/explain/schemas.h"
#include "harness/cli/help/help.h"
#include "harness/cli/matrix/matrix_arguments.h"
#include "harness/process/run_folder.h"

namespace chamber {
namespace {

void add_verbose(CLI::App* command, Arguments& a) {
  command->add_flag("--verbose", a.common.verbose, "Also print every bring-up task and every check that passed");
}

// To every command that plans or starts a cell.
void add_environment_options(CLI::App& app, Arguments& a) {
  std::vector<CLI::App*> commands{app.get_subcommand("servers")->get_subcommand("get")};
  for (const char* const name : {"run", "chaos", "explore", "assess", "measure", "up", "describe", "render", "doctor"})
    commands.push_back(app.get_subcommand(name));
  for (const char* const name : {"plan", "run", "job"})
    commands.push_back(app.get_subcommand("matrix")->get_subcommand(name));
  for (CLI::App* const command : commands) {
    command
        ->add_option("--environment", a.common.environment,
                     "The servers' settings (default: the project's, or as-written)")
        ->type_name("ENVIRONMENT");
  }
  app.get_subcommand("up")->get_option("--environment")->excludes("--in");
  app.get_subcommand("doctor")->get_option("--environment")->needs("service");
  app.get_subcommand("servers")->get_subcommand("get")->get_option("--environment")->needs("--for");
}

void add_cell_commands(CLI::App& app, Arguments& a) {
  CLI::App* const up =
      app.add_subcommand("up", "Start a cell (an isolated copy of the platform) that runs until `chamber down`");
  up->add_option("stack", a.up.stack, "production, minimal, or a scenario whose stack to use")
      ->type_name("STACK")
      ->capture_default_str();
  up->add_option("--on", a.up.on, "Where the nodes run: local, kind or a platform file")
      ->type_name("SUBSTRATE")
      ->capture_default_str();
  up->add_option("--until", a.up.until, "The phase to stop after: bootstrap, vault-init, secrets, applications")
      ->type_name("PHASE")
      ->capture_default_str();
  up->add_option("--in", a.up.in, "Continue the bring-up of this cell instead of starting a new one")
      ->type_name("CELL");
  up->add_option("--out", a.up.out, "The cell's directory (default: a new one under --runs)")
      ->type_name("FOLDER")
      ->excludes("--in");
  up->add_flag("--operator", a.up.has_operator, "Add the node that runs commands, for `chamber exec operator`");
  up->add_flag("--attached", a.up.attached,
               "Stay in the foreground, and stop the cell on Ctrl-C or when this process ends")
      ->excludes("--in");
  up->add_option("--set", a.up.overrides, "Override one value of the stack, such as stack.vault.nodes=5")
      ->type_name("PATH=VALUE")
      ->excludes("--in");
  add_verbose(up, a);
  app.add_subcommand("down", "Stop and remove cells")
      ->add_option("cell", a.cells, "The cell (default: the only running one)")
      ->type_name("CELL");
  app.add_subcommand("cells", "List the running cells");
  app.add_subcommand("env", "Print environment variables for vault, psql and other clients")
      ->add_option("cell", a.cell, "The cell (default: the only running one)")
      ->type_name("CELL");
  CLI::App* const exec = app.add_subcommand("exec", "Run a program on a node of a cell");
  exec->add_option("node", a.node, "The node, such as vault-0, or operator")->type_name("NODE")->required();
  exec->add_option("program", a.words, "The program and its arguments")->required();
  exec->add_option("--in", a.cell, "The cell (default: the only running one)")->type_name("CELL");
  exec->positionals_at_end();
  CLI::App* const logs = app.add_subcommand("logs", "Print the logs of a node");
  logs->add_option("node", a.logs.node, "The node, such as vault-0 (default: all nodes)")->type_name("NODE");
  logs->add_option("--in", a.logs.cell, "The cell or run (default: the only running cell)")->type_name("RUN");
  logs->add_flag("-f,--follow", a.logs.follows, "Keep printing new lines until the cell ends");
  logs->add_option("--tail", a.logs.tail, "Begin with only this many lines of each log")->type_name("UINT");
  app.add_subcommand("reap", "Clean up after runs that were killed")
      ->add_option("--on", a.attach.file,
                   "Instead remove the test data that any run left in the platform of this attach file")
      ->type_name("FILE");
}

void add_history_commands(CLI::App& app, Arguments& a) {
  constexpr std::size_t kMegabyte = std::size_t{1} << 20;
  CLI::App* const check =
      app.add_subcommand("check", "Check a run's history again, or check any history against a model");
  check->add_option("run", a.judge.path, "A run directory or a history file")->type_name("FOLDER")->required();
  check
      ->add_option("--model", a.judge.judge.model,
                   "register, kv, set, queue, list-append, rw-register, bank, set-full, monotonic-reads, staleness, "
                   "no-lost-acks, multi-register")
      ->type_name("MODEL");
  check
      ->add_option(
          "--level", a.judge.judge.level,
          "The isolation level: read-uncommitted, read-committed, repeatable-read, serializable, strict-serializable")
      ->type_name("LEVEL")
      ->capture_default_str();
  check->add_option("--workload", a.judge.judge.workload, "Check only the operations of this workload")
      ->type_name("WORKLOAD");
  check->add_option("--total", a.total, "With --model bank: the expected sum of all accounts");
  check->add_option("--html", a.judge.html, "Also write the verdict as an HTML page")->type_name("FILE");
  a.judge_seconds = seconds(a.judge.judge.limits.time);
  check->add_option("--time-limit", a.judge_seconds, "Time limit in seconds; a check that exceeds it is inconclusive")
      ->capture_default_str();
  a.judge_megabytes = a.judge.judge.limits.memory_bytes / kMegabyte;
  check->add_option("--memory-limit", a.judge_megabytes, "Memory limit in MiB; a check that exceeds it is inconclusive")
      ->capture_default_str();
  CLI::App* const exporting = app.add_subcommand("export", "Convert a history to another format");
  exporting->add_option("run", a.exporting.path, "A run directory or a history file")->type_name("FOLDER")->required();
  exporting->add_option("--as", a.exporting.format, "jsonl, edn (Jepsen's), binary")
      ->type_name("FORMAT")
      ->capture_default_str();
  exporting
      ->add_option("--workload", a.exporting.workload, "With --as edn: export only the operations of this workload")
      ->type_name("WORKLOAD");
  exporting->add_option("--out", a.exporting.out, "The output file (default: standard output)")->type_name("FILE");
}

void add_results_commands(CLI::App& app, Arguments& a) {
  CLI::App* const results =
      app.add_subcommand("results", "Store results, and find trends, regressions and flakes")->require_subcommand(1);
  const auto question = [&](const char* name, const char* about) {
    CLI::App* const command = results->add_subcommand(name, about);
    command->add_option("--environment", a.results.filter.environment, "Only runs in this environment")
        ->type_name("TEXT");
    command->add_option("--on", a.results.filter.substrate, "Only runs on this substrate")->type_name("SUBSTRATE");
    command->add_option("--version", a.results.filter.version, "Only runs with this version, such as vault=1.21.0")
        ->type_name("TEXT");
    command->add_option("--since", a.results.filter.since, "Only runs on or after this date")->type_name("YYYY-MM-DD");
    command->add_option("--until", a.results.filter.until, "Only runs before this date")->type_name("YYYY-MM-DD");
    return command;
  };
  const auto with_scenario = [&](CLI::App* command) {
    command->add_option("--only", a.results.filter.scenario, "Only these scenarios, such as 'seal/*'")
        ->type_name("PATTERN");
    return command;
  };
  results->add_subcommand("add", "Add runs and matrices to the store; duplicates are skipped")
      ->add_option("folder", a.results.words, "Matrix or run directories, or their result.json files")
      ->type_name("FOLDER")
      ->required();
  with_scenario(question("list", "List the latest runs"))
      ->add_option("--last", a.results.last, "The number of runs")
      ->capture_default_str();
  results->add_subcommand("show", "Show everything that is stored about a run")
      ->add_option("run", a.results.words, "A prefix of the run's id, or its directory")
      ->type_name("TEXT")
      ->required();
  with_scenario(question("compare", "Compare two releases, versions, environments or varied values"))
      ->add_option("sides", a.results.words,
                   "Two releases or environments, or two values such as vault=1.21.0 or stack.postgres.ttl=20s")
      ->type_name("TEXT")
      ->required()
      ->expected(2);
  question("trend", "Show a scenario's measurements over time")
      ->add_option("scenario", a.results.words, "The scenario's name")
      ->type_name("SCENARIO")
      ->required()
      ->expected(1);
  with_scenario(question("flakes", "Show how often each scenario passes only on a retry"));
  with_scenario(question("slowest", "List the slowest scenarios"));
  with_scenario(question("page", "Write the trends and flakes as an HTML page"))
      ->add_option("--out", a.results.out, "The output file (default: results.html)")
      ->type_name("FILE");
  constexpr const char* kMetrics = "metrics";  // house: a subcommand
  with_scenario(question(kMetrics, "Print the latest result of each scenario in OpenMetrics format"));
}

void add_chaos_commands(CLI::App& app, Arguments& a) {
  CLI::App* const chaos = app.add_subcommand("chaos", "Inject random faults, within what the stack should tolerate");
  chaos->add_option("--for", a.chaos.length, "The duration, such as 30m")->type_name("TIME")->capture_default_str();
  chaos->add_option("--seed", a.seed, "The random seed of the faults and the load (default: a new one)");
  chaos
      ->add_option("--profile", a.chaos.profile,
                   "calm: one mild fault at a time; rough: as many as the stack tolerates")
      ->type_name("PROFILE")
      ->capture_default_str();
  chaos->add_option("--like", a.chaos.base, "Use the stack, load and checks of parts/NAME or FAMILY/NAME")
      ->type_name("BASE");
  chaos
      ->add_option(
          "--on", a.chaos.on,
          "Where the nodes run: local, kind, a platform file or an attach file; unsupported faults are skipped")
      ->type_name("SUBSTRATE")
      ->capture_default_str();
  chaos->add_option("--set", a.chaos.overrides, "Override one value of the stack, load or checks")
      ->type_name("PATH=VALUE");
  chaos->add_flag("--api-faults", a.chaos.api_faults, "Also choose faults of the Kubernetes API");
  chaos
      ->add_option("--shrink-for", a.chaos.shrink_for,
                   "After a failure, search this long for a smaller schedule that also fails")
      ->type_name("TIME")
      ->capture_default_str();
  chaos->add_option("--out", a.chaos.out, "The run directory; it must be new or empty")->type_name("FOLDER");
  chaos->add_flag("--plan-only", a.chaos.plan_only, "Print the fault schedule without running it");
  add_verbose(chaos, a);
  CLI::App* const replay = app.add_subcommand("replay", "Repeat a run with exactly the same plan");
  replay->add_option("run", a.replay.run, "The run's directory or name")->type_name("RUN")->required();
  replay->add_option("--out", a.replay.out, "The new run directory; it must be new or empty")->type_name("FOLDER");
  replay->add_flag("--capture", a.replay.capture, "Capture all packets to capture.pcapng in the run directory");
  add_verbose(replay, a);
}

void add_change_command(CLI::App& app, Arguments& a) {
  CLI::App* const change = app.add_subcommand("change", "Roll out a new git revision of your platform under load");
  change->add_option("--from", a.change.from, "The git revision to install first, such as origin/main")
      ->type_name("TEXT")
      ->required();
  change->add_option("--to", a.change.to, "The git revision to roll out (default: the working tree)")
      ->type_name("TEXT");
  change->add_option("--on", a.change.on, "The platform file")->type_name("FILE")->capture_default_str();
  change->add_flag("--roll-back", a.change.roll_back, "Then roll back to the first revision");
  change->add_flag("--allow-unchanged", a.change.allow_unchanged, "Exit 0 if both revisions render the same objects");
  change->add_option("--accept", a.change.accepted, "Accept an object whose change cannot be tested; may be repeated")
      ->type_name("KIND/NAMESPACE/NAME");
  CLI::Option* const only =
      change->add_option("--only", a.change.only, "Test only this component; may be repeated")->type_name("TEXT");
  change->add_option("--like", a.change.base, "Use the stack, load and checks of parts/NAME or FAMILY/NAME")
      ->type_name("BASE")
      ->excludes(only);
  change->add_option("--max-outage", a.change.max_outage, "The limit for one outage (default: the failover budget)")
      ->type_name("TIME");
  change
      ->add_option("--pod-timeout", a.change.pod_timeout,
                   "How long the rollout may go without a new ready pod (default: 2m)")
      ->type_name("TIME");
  change->add_option("--set", a.change.overrides, "Override one value of the load or checks")->type_name("PATH=VALUE");
  change->add_option("--seed", a.seed, "The random seed of the load (default: a new one)");
  change->add_option("--out", a.change.out, "The run directory, or with several components their parent directory")
      ->type_name("FOLDER");
  add_verbose(change, a);
}

void add_doctor_command(CLI::App& app, Arguments& a) {
  CLI::App* const doctor = app.add_subcommand("doctor", "Check that this machine can run chamber");
  CLI::Option* const on =
      doctor->add_option("--on", a.doctor.on, "Show what chamber detects in the platform of this file instead")
          ->type_name("FILE");
  doctor->add_flag("--no-cluster", a.doctor.no_cluster, "With --on: only render the platform, without Docker")
      ->needs(on);
  doctor->add_flag("--verbose", a.common.verbose, "With --on: list every scenario, and why it is not run");
  doctor->add_option("service", a.doctor.service, "Start this service of yours instead, and try each operation once")
      ->type_name("SERVICE");
}

void add_attach_commands(CLI::App& app, Arguments& a) {
  CLI::App* const attach =
      app.add_subcommand("attach", "Set up and stop tests of a platform that already runs")->require_subcommand(1);
  const auto verb = [&](const char* name, const char* about) {
    CLI::App* const command = attach->add_subcommand(name, about);
    command->add_option("file", a.attach.file, "The attach file")->type_name("FILE")->required();
    return command;
  };
  CLI::App* const grants = verb("grants", "Print the rights that the platform's owner must apply");
  grants
      ->add_option("component", a.attach.component,
                   "Print the script for this component instead of the Kubernetes objects")
      ->type_name("TEXT");
  grants->add_option("--user", a.attach.users, "A Kubernetes user who may run tests; may be repeated")
      ->type_name("TEXT")
      ->allow_extra_args(false);
  grants->add_option("--group", a.attach.groups, "The same for a group (default: chamber-users)")
      ->type_name("TEXT")
      ->allow_extra_args(false);
  grants->add_flag("--remove", a.attach.remove, "Print a script that takes the grants back")
      ->excludes("--user", "--group");
  CLI::App* const stop = verb("stop", "End all faults, and block runs");
  CLI::Option* const lift = stop->add_flag("--lift", a.attach.lift, "Allow runs again, scheduled ones too");
  stop->add_option("--reason", a.attach.reason, "What blocked runs will print")->type_name("TEXT")->excludes(lift);
  CLI::App* const schedule = verb("schedule", "Print a CronJob for scheduled runs");
  schedule->add_option("cron", a.attach.cron, "The schedule, such as '0 10 * * 1-4'")->type_name("TEXT")->required();
  schedule->add_option("command", a.attach.command, "After --, what to run, such as: chaos --for 20m")->required();
  schedule
      ->add_option("--claim", a.attach.claim, "A PersistentVolumeClaim in chamber's namespace, for reports and results")
      ->type_name("TEXT")
      ->required();
  schedule->add_option("--time-zone", a.attach.time_zone, "The time zone of the schedule")
      ->type_name("TEXT")
      ->capture_default_str();
  schedule->add_option("--name", a.attach.name, "The name of the CronJob")->type_name("TEXT")->capture_default_str();
}

void add_init_command(CLI::App& app, Arguments& a) {
  CLI::App* const init = app.add_subcommand("init", "Create a .chamber project directory for your own scenarios");
  init->add_option("--ci", a.init.ci, "Also create a CI job: github or gitlab")->type_name("CI");
  CLI::Option* const from =
      init->add_option("--from", a.init.from, "Find your platform in this repository, and write its platform file")
          ->type_name("FOLDER");
  CLI::Option* const cluster =
      init->add_option("--from-cluster", a.init.from_cluster,
                       "Copy your platform's manifests from this kubectl context, and write its platform file")
          ->type_name("CONTEXT")
          ->check([](const std::string& name) { return name.empty() ? "name a kubectl context" : ""; })
          ->excludes(from);
  init->add_option("--namespace", a.init.namespaces, "Copy this namespace (default: look in all that you may list)")
      ->type_name("NAME")
      ->needs(cluster);
  init->add_flag("--force", a.init.force, "Refresh the copied manifests, and no other file")->needs(cluster);
  init->add_option("--charts", a.init.charts, "With --from or --from-cluster: a directory with copies of remote charts")
      ->type_name("FOLDER");
  init->add_option("--service", a.init.service, "Create the file and a first scenario for a service of your own")
      ->type_name("NAME")
      ->excludes(from)
      ->excludes(cluster);
  init->add_option("file", a.init.files, "Write an environment with these configuration files, or directories of them")
      ->type_name("FILE")
      ->excludes(from)
      ->excludes(cluster);
  init->add_option("--name", a.init.name,
                   "The name of the environment (default: live) or platform file (default: platform)")
      ->type_name("NAME");
}

void add_run_command(CLI::App& app, Arguments& a) {
  CLI::App* const run = app.add_subcommand("run", "Run a scenario in a new cell (an isolated copy of the platform)");
  run->add_option("scenario", a.run.scenario, "A scenario name, family/name or file; see `chamber list`")
      ->type_name("SCENARIO")
      ->required();
  run->add_option("--set", a.run.overrides, "Override one value of the scenario, such as duration=20s")
      ->type_name("PATH=VALUE");
  run->add_flag(
      "--broken", a.run.broken,
      "Run against the scenario's deliberately broken system (fails_when); exit 0 if the expected checks fail");
  run->add_option("--seed", a.seed, "The random seed (default: the scenario's, or a new one)");
  run->add_option("--out", a.run.out, "The run directory; it must be new or empty")->type_name("FOLDER");
  run->add_option("--on", a.run.on, "Where the nodes run: local, kind, a platform file or an attach file")
      ->type_name("SUBSTRATE")
      ->capture_default_str();
  CLI::Option* const in =
      run->add_option("--in", a.run.in, "Use this running cell, and leave it running")->type_name("CELL");
  run->add_option("--from", a.run.from, "With --in: run only this step and the later ones, without load")
      ->type_name("TEXT")
      ->needs(in);
  CLI::Option* const keep =
      run->add_flag("--keep", a.run.keeps, "Leave the cell up for a time unless the run passes")->excludes(in);
  run->add_option("--keep-for", a.run.keep_for, "With --keep: the time after which the cell ends by itself")
      ->type_name("TEXT")
      ->capture_default_str()
      ->needs(keep);
  run->add_flag("--capture", a.run.capture, "Capture all packets to capture.pcapng in the run directory");
  run->add_option("--until", a.run.until,
                  "Check only the bring-up, up to this phase: bootstrap, vault-init, secrets, applications")
      ->type_name("PHASE")
      ->excludes(keep);
  run->add_flag("--plan-only", a.run.plan_only,
                "With an attach file: list the pods and the faults without running anything")
      ->excludes("--in");
  add_verbose(run, a);
}

void add_lookup_commands(CLI::App& app, Arguments& a) {
  app.add_subcommand("explain", "Explain a setting, fault, check, gate rule, error class, exit code or case ID")
      ->add_option("word", a.words, "The word (default: list the kinds of words)")
      ->type_name("TERM");
  app.add_subcommand("help", "Print the help of a command")
      ->add_option("command", a.words, "The command, such as: matrix run");
}

void add_selftest_command(CLI::App& app, Arguments& a) {
  CLI::App* const selftest =
      app.add_subcommand("selftest", "Run deliberately broken systems and verify that the checks catch them");
  selftest
      ->add_option("--only", a.selftest.only,
                   "Only this broken system, or with --mutants this scenario; may be repeated")
      ->type_name("SYSTEM");
  CLI::Option* const mutants = selftest->add_flag(
      "--mutants", a.selftest.mutants, "Find the defects that each scenario would miss, in simulated histories");
  selftest->add_option("--set", a.selftest.overrides, "With --mutants: override one value of the scenarios")
      ->type_name("PATH=VALUE")
      ->needs(mutants);
  selftest->add_flag("--list", a.selftest.list, "List the broken systems");
  selftest->add_flag("--breakages", a.selftest.breakages, "List the valid values of the setting `broken`");
  selftest->add_flag("--quick", a.selftest.quick, "Run the short self-test");
  selftest->add_option("--healthy", a.selftest.healthy, "The number of healthy control runs for each broken system")
      ->check(CLI::Range(0, 1000));
  selftest->add_option("--jobs", a.selftest.jobs, "The number of parallel cells")->check(CLI::Range(1, 16));
  selftest->add_option("--out", a.selftest.out, "Keep the runs that went wrong in this directory")->type_name("FOLDER");
  for (const char* const other : {"--list", "--breakages", "--quick", "--healthy", "--out"}) mutants->excludes(other);
}

}  // namespace

void add_commands(CLI::App& app, Arguments& a) {
  app.name("chamber");
  app.description("chamber injects faults into an identity and secrets platform and checks that it survives");
  app.set_version_flag("--version", fmt::format("chamber {}", version()), "Print the version");
  app.add_flag("--json", a.common.json, "Print JSON on standard output");
  app.add_option("--results", a.common.results, "The results store: a directory, postgresql://… or none")
      ->type_name("TEXT");
  app.add_option("--release", a.common.release, "The release under test, recorded with the results, such as v2.3")
      ->type_name("TEXT");
  app.add_option("--server", a.servers, "Use this server binary instead of searching for one")->type_name("NAME=PATH");
  app.add_option("--runs", a.common.runs, "The directory for runs and cells")
      ->type_name("FOLDER")
      ->default_val(runs_root());
  app.require_subcommand(1);
  app.fallthrough();
  add_run_command(app, a);
  add_chaos_commands(app, a);
  add_explore_command(app, a.explore);
  add_change_command(app, a);
  add_attach_commands(app, a);
  add_cell_commands(app, a);
  add_matrix_commands(app, a);
  add_results_commands(app, a);
  add_selftest_command(app, a);
  add_doctor_command(app, a);
  CLI::App* const servers = app.add_subcommand("servers", "List the server binaries that cells use");
  CLI::App* const get = servers->add_subcommand("get", "Download or build server binaries");
  get->add_option("name", a.servers_get.names, "The servers (default: all missing ones)")->type_name("SERVER");
  get->add_option("--for", a.servers_get.matrix, "Also the optional servers and the versions that this matrix needs")
      ->type_name("MATRIX");
  get->add_flag("--quick", a.servers_get.quick, "Take an older packaged build where the pinned one must be compiled");
  get->add_flag("--dry-run", a.servers_get.dry_run, "Only print the names of the servers");
  CLI::App* const list = app.add_subcommand(
      "list", "List the scenarios or matrices, or the workloads, faults and checks that they can use");
  list->add_option("kind", a.list.kind,
                   "scenarios, matrices, workloads, faults, events, checks, targets, components, budgets")
      ->type_name("KIND")
      ->capture_default_str();
  list->add_option("--component", a.list.component, "Only scenarios that load this component or inject a fault into it")
      ->type_name("TEXT");
  list->add_option("--fault", a.list.fault, "Only scenarios with this fault or action")->type_name("TEXT");
  list->add_option("--on", a.list.substrate, "Only scenarios that run on this substrate")->type_name("SUBSTRATE");
  list->add_flag("--markdown", a.list.markdown, "Print the scenarios as a Markdown table");
  CLI::App* const describe = app.add_subcommand(
      "describe", "Print a scenario with all defaults filled in, or describe a fault, workload or check");
  describe->add_option("scenario", a.describe.scenario, "The scenario's name")->type_name("SCENARIO");
  describe->add_option("--set", a.describe.overrides, "Override one value of the scenario")->type_name("PATH=VALUE");
  describe->add_flag("--broken", a.describe.broken, "Print the deliberately broken variant");
  describe
      ->add_option("--part", a.describe.part,
                   "Describe this component, target, workload, fault, action, check or budget instead")
      ->type_name("WORD");
  describe
      ->add_option("--schema", a.describe.schema,
                   fmt::format("Print a JSON Schema instead: {}", fmt::join(schema_names(), ", ")))
      ->type_name("SCHEMA");
  add_init_command(app, a);
  CLI::App* const fresh = app.add_subcommand("new", "Create a scenario from an existing one");
  fresh->add_option("name", a.name, "NAME, FAMILY/NAME, or the path of a new .yaml file")
      ->type_name("NAME")
      ->required();
  fresh->add_option("--from", a.from, "The scenario to copy")->type_name("SCENARIO")->required();
  fresh->add_option("--at-most", a.at_most, "Add a check that limits the outage of its first load")->type_name("TIME");
  add_history_commands(app, a);
  CLI::App* const render = app.add_subcommand("render", "Print the Kubernetes objects of a stack");
  render->add_option("stack", a.up.stack, "production, minimal, or a scenario whose stack to use")
      ->type_name("STACK")
      ->capture_default_str();
  render->add_option("--on", a.up.on, "The substrate: kind")->type_name("SUBSTRATE")->required();
  app.add_subcommand("manual", "Print the manual page")->group("");  // for packages
  app.add_subcommand("report", "Regenerate the reports of a run")
      ->add_option("run", a.folder, "The run directory")
      ->type_name("FOLDER")
      ->required();
  add_environment_options(app, a);
  add_lookup_commands(app, a);
  add_help(app);
}

}  // namespace chamber
