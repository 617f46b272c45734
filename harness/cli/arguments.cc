#include "harness/cli/arguments.h"

#include <CLI/CLI.hpp>

#include "harness/base/version.h"
#include "harness/process/run_folder.h"

namespace chamber {
namespace {

void add_cell_commands(CLI::App& app, Arguments& a) {
  CLI::App* const up = app.add_subcommand("up", "Bring a cell up that lives until `chamber down`");
  up->add_option("stack", a.up.stack, "production, minimal, or a scenario whose stack it is")
      ->type_name("STACK")
      ->capture_default_str();
  up->add_option("--on", a.up.on, "What nodes run on: local, kind or a platform file")
      ->type_name("SUBSTRATE")
      ->capture_default_str();
  up->add_option("--until", a.up.until, "The phase to stop after: bootstrap, vault-init, secrets, applications")
      ->type_name("PHASE")
      ->capture_default_str();
  up->add_option("--in", a.up.in, "Go on with this cell instead of a new one")->type_name("CELL");
  up->add_option("--out", a.up.out, "The cell's folder; a new one below the runs when left out")
      ->type_name("FOLDER")
      ->excludes("--in");
  up->add_flag("--attached", a.up.attached, "Stay, and end the cell at Ctrl-C or when this process ends")
      ->excludes("--in");
  up->add_option("--set", a.up.overrides, "Change one value of the stack, such as stack.vault.nodes=5")
      ->type_name("PATH=VALUE")
      ->excludes("--in");
  app.add_subcommand("down", "End cells")
      ->add_option("cell", a.cells, "Which; the only one when left out")
      ->type_name("CELL");
  app.add_subcommand("cells", "List the cells that live");
  app.add_subcommand("env", "Print what the usual clients need")
      ->add_option("cell", a.cell, "Which; the only one when left out")
      ->type_name("CELL");
  CLI::App* const exec = app.add_subcommand("exec", "Run a program in a node of a cell");
  exec->add_option("node", a.node, "vault-0, postgres-1, …")->type_name("NODE")->required();
  exec->add_option("program", a.words, "The program and its arguments")->required();
  exec->add_option("--in", a.cell, "The cell; the only one when left out")->type_name("CELL");
  exec->positionals_at_end();
  CLI::App* const logs = app.add_subcommand("logs", "Print the logs of a node");
  logs->add_option("node", a.node, "vault-0, postgres-1, …; all nodes when left out")->type_name("NODE");
  logs->add_option("--in", a.cell, "The cell or run; the only cell when left out")->type_name("RUN");
  app.add_subcommand("reap", "Clean up after runs that were killed");
}

void add_history_commands(CLI::App& app, Arguments& a) {
  constexpr std::size_t kMegabyte = std::size_t{1} << 20;
  CLI::App* const check = app.add_subcommand("check", "Judge a run's history again, or any history by a model");
  check->add_option("run", a.judge.path, "The run's folder, or a history file")->type_name("FOLDER")->required();
  check
      ->add_option("--model", a.judge.judge.model,
                   "register, kv, set, queue, list-append, rw-register, bank, set-full, monotonic-reads, staleness, "
                   "no-lost-acks, multi-register")
      ->type_name("MODEL");
  check
      ->add_option("--level", a.judge.judge.level,
                   "Of transactions: read-uncommitted, read-committed, repeatable-read, serializable, "
                   "strict-serializable")
      ->type_name("LEVEL")
      ->capture_default_str();
  check->add_option("--workload", a.judge.judge.workload, "Only its operations")->type_name("WORKLOAD");
  check->add_option("--total", a.total, "Of a bank: what all accounts hold together");
  check->add_option("--html", a.judge.html, "Write the verdict as a page, too")->type_name("FILE");
  a.judge_seconds = seconds(a.judge.judge.limits.time);
  check->add_option("--time-limit", a.judge_seconds, "Seconds; then the answer is inconclusive")->capture_default_str();
  a.judge_megabytes = a.judge.judge.limits.memory_bytes / kMegabyte;
  check->add_option("--memory-limit", a.judge_megabytes, "MiB of the search; then the answer is inconclusive")
      ->capture_default_str();
  CLI::App* const exporting = app.add_subcommand("export", "Write a history in another format");
  exporting->add_option("run", a.exporting.path, "The run's folder, or a history file")
      ->type_name("FOLDER")
      ->required();
  exporting->add_option("--as", a.exporting.format, "jsonl, edn (Jepsen's), binary")
      ->type_name("FORMAT")
      ->capture_default_str();
  exporting->add_option("--workload", a.exporting.workload, "edn: only its operations")->type_name("WORKLOAD");
  exporting->add_option("--out", a.exporting.out, "The file; standard output when left out")->type_name("FILE");
}

void add_matrix_commands(CLI::App& app, Arguments& a) {
  CLI::App* const matrix = app.add_subcommand("matrix", "Plan and run many cases")->require_subcommand(1);
  const auto named = [&](const char* name, const char* about) {
    CLI::App* const command = matrix->add_subcommand(name, about);
    command->add_option("matrix", a.matrix.matrix, "Its name below matrix/, or a file, or a saved plan")
        ->type_name("MATRIX")
        ->required();
    command->add_option("--retries", a.retries, "In place of what the matrix says");
    command
        ->add_option(
            "--only", a.matrix.only,
            "Only these scenarios, such as 'seal/*', or values of another axis: system=broken; may be repeated")
        ->type_name("PATTERN")
        ->allow_extra_args(false);
    command->add_option("--times", a.matrix.times, "Each case so often")->check(CLI::Range(1, 10'000));
    return command;
  };
  CLI::App* const plan = named("plan", "Print the cases, what they cover, and what is left out and why");
  plan->add_option("--format", a.matrix.format, "table, json, github or gitlab")
      ->type_name("LAYOUT")
      ->capture_default_str();
  plan->add_option("--shards", a.matrix.shards, "How many jobs; as many as the estimates ask for when left out");
  plan->add_flag("--check", a.matrix.check, "List the cases that cannot run on this machine instead; exit 4 if any")
      ->excludes("--format")
      ->excludes("--shards");
  CLI::App* const run = named("run", "Run its cases, side by side as far as memory and cores go");
  run->add_option("--shard", a.matrix.shard, "2/5: only the second of five parts")
      ->type_name("PART")
      ->capture_default_str();
  run->add_option("--jobs", a.matrix.jobs, "auto, or the most cases side by side")
      ->type_name("NUMBER")
      ->capture_default_str();
  run->add_option("--out", a.matrix.out, "The matrix's folder; a new one below the runs when left out")
      ->type_name("FOLDER");
  run->add_flag("--resume", a.matrix.resume, "Go on in --out after an interruption");
  run->add_flag("--fail-fast", a.matrix.fail_fast, "Begin no case after one that did not pass");
  run->add_option("--costs", a.matrix.costs, "The file of what cases took; costs.json below the runs when left out")
      ->type_name("FILE");
  run->add_option("--runner", a.matrix.runner)->group("");  // for tests: a program in place of `chamber run`
  CLI::App* const merge = matrix->add_subcommand("merge", "Join the shards of one plan");
  merge->add_option("folder", a.matrix.in, "The folders of the shards")->type_name("FOLDER")->required();
  merge->add_option("--out", a.matrix.out, "Where the joined reports go; merged when left out")->type_name("FOLDER");
  CLI::App* const gate = app.add_subcommand("gate", "Hold results to the rules of a release");
  gate->add_option("result", a.gate.results, "result.json of matrices and runs, or their folders")
      ->type_name("FOLDER")
      ->required();
  gate->add_option("--rules", a.gate.rules, "The gate; .chamber/gate.yaml, else ours, when left out")
      ->type_name("FILE");
  gate->add_option("--out", a.gate.out, "For gate.json and gate.md")->type_name("FOLDER");
  gate->add_option("--today", a.gate.today, "Judge waivers as of another day")->type_name("YYYY-MM-DD");
}

void add_results_commands(CLI::App& app, Arguments& a) {
  CLI::App* const results = app.add_subcommand("results", "Keep runs for good, and ask whether it gets better or worse")
                                ->require_subcommand(1);
  const auto question = [&](const char* name, const char* about) {
    CLI::App* const command = results->add_subcommand(name, about);
    command->add_option("--environment", a.results.filter.environment, "Only in this environment")->type_name("TEXT");
    command->add_option("--on", a.results.filter.substrate, "Only on this substrate")->type_name("SUBSTRATE");
    command->add_option("--version", a.results.filter.version, "Only with this version, such as vault=1.21.0")
        ->type_name("TEXT");
    command->add_option("--since", a.results.filter.since, "Only from this day on")->type_name("YYYY-MM-DD");
    command->add_option("--until", a.results.filter.until, "Only before this day")->type_name("YYYY-MM-DD");
    return command;
  };
  const auto with_scenario = [&](CLI::App* command) {
    command->add_option("--only", a.results.filter.scenario, "Only these scenarios, such as 'seal/*'")
        ->type_name("PATTERN");
    return command;
  };
  results->add_subcommand("add", "Keep what runs and matrices left in their folders; each run once")
      ->add_option("folder", a.results.words, "Their folders, or result.json of them")
      ->type_name("FOLDER")
      ->required();
  with_scenario(question("list", "The last runs"))
      ->add_option("--last", a.results.last, "How many")
      ->capture_default_str();
  results->add_subcommand("show", "Everything that is kept of a run")
      ->add_option("run", a.results.words, "The beginning of its id, or its folder")
      ->type_name("TEXT")
      ->required();
  with_scenario(question("compare", "What got worse from one release or version to another"))
      ->add_option("sides", a.results.words, "Two releases, or versions such as vault=1.21.0 vault=1.21.1")
      ->type_name("TEXT")
      ->required()
      ->expected(2);
  question("trend", "Since when a scenario is slower")
      ->add_option("scenario", a.results.words, "Its name")
      ->type_name("SCENARIO")
      ->required()
      ->expected(1);
  with_scenario(question("flakes", "How often scenarios pass only when they are run again"));
  with_scenario(question("slowest", "Which scenarios take longest"));
  with_scenario(question("page", "All of it as one page"))
      ->add_option("--out", a.results.out, "The page; results.html when left out")
      ->type_name("FILE");
  with_scenario(question("metrics", "The last result of each scenario, as OpenMetrics text"));
}

void add_chaos_commands(CLI::App& app, Arguments& a) {
  CLI::App* const chaos = app.add_subcommand("chaos", "Run faults drawn at random, within what the stack tolerates");
  chaos->add_option("--for", a.chaos.length, "How long, such as 30m")->type_name("TIME")->capture_default_str();
  chaos->add_option("--seed", a.seed, "Of the schedule and all else that is drawn; a new one when left out");
  chaos->add_option("--profile", a.chaos.profile, "calm: one mild fault at a time; rough: as many as are tolerated")
      ->type_name("PROFILE")
      ->capture_default_str();
  chaos->add_option("--like", a.chaos.base, "The stack, load and checks of parts/NAME or FAMILY/NAME")
      ->type_name("BASE");
  chaos
      ->add_option("--on", a.chaos.on,
                   "What nodes run on: local, kind or a platform file; what it can't do is not drawn")
      ->type_name("SUBSTRATE")
      ->capture_default_str();
  chaos->add_option("--set", a.chaos.overrides, "Change one value of that")->type_name("PATH=VALUE");
  chaos->add_option("--shrink-for", a.chaos.shrink_for, "After a fail, look so long for a smaller schedule that fails")
      ->type_name("TIME")
      ->capture_default_str();
  chaos->add_option("--out", a.chaos.out, "The run's folder; must not exist or be empty")->type_name("FOLDER");
  chaos->add_flag("--plan-only", a.chaos.plan_only, "Print what would be done");
  CLI::App* const replay = app.add_subcommand("replay", "Run the very plan of a run again");
  replay->add_option("run", a.replay.run, "The run's folder, or its name")->type_name("RUN")->required();
  replay->add_option("--out", a.replay.out, "The new run's folder; must not exist or be empty")->type_name("FOLDER");
  replay->add_flag("--capture", a.replay.capture, "Record every packet of the cell");
}

}  // namespace

void add_commands(CLI::App& app, Arguments& a) {
  app.name("chamber");
  app.description("chamber proves that an identity-and-secrets platform survives");
  app.set_version_flag("--version", fmt::format("chamber {}", version()), "Print the version");
  app.add_flag("--json", a.common.json, "For programs: JSON on standard output");
  app.add_option("--results", a.common.results, "Where results are kept: a folder, postgresql://…, or none")
      ->type_name("TEXT");
  app.add_option("--release", a.common.release, "What is tested, for the results that are kept: v2.3")
      ->type_name("TEXT");
  app.add_option("--server", a.servers, "Use this server instead of looking for one")->type_name("NAME=PATH");
  app.add_option("--runs", a.common.runs, "The folder of runs and cells")
      ->type_name("FOLDER")
      ->default_val(runs_root());
  app.require_subcommand(1);
  app.fallthrough();
  CLI::App* const run = app.add_subcommand("run", "Run a scenario in a cell of its own");
  run->add_option("scenario", a.run.scenario, "Its name, family/name, or a path to its file")
      ->type_name("SCENARIO")
      ->required();
  run->add_option("--set", a.run.overrides, "Change one value of the scenario")->type_name("PATH=VALUE");
  run->add_flag(
      "--broken", a.run.broken,
      "Break the promise as the scenario says (fails_when: …); ends with 0 when the checks that must fail did");
  run->add_option("--seed", a.seed, "Of everything that is drawn");
  run->add_option("--out", a.run.out, "The run's folder; must not exist or be empty")->type_name("FOLDER");
  run->add_option("--on", a.run.on, "What nodes run on: local, kind or a platform file")
      ->type_name("SUBSTRATE")
      ->capture_default_str();
  run->add_option("--in", a.run.in, "Run it in this cell, which stays")->type_name("CELL");
  run->add_flag("--capture", a.run.capture, "Record every packet of the cell, as capture.pcapng in the run's folder");
  run->add_option("--until", a.run.until, "Only bring the stack up, to the gate of this phase, and judge that")
      ->type_name("PHASE");
  add_chaos_commands(app, a);
  add_cell_commands(app, a);
  add_matrix_commands(app, a);
  add_results_commands(app, a);
  CLI::App* const selftest = app.add_subcommand("selftest", "Run broken systems and see that the checks catch them");
  selftest
      ->add_option("--only", a.selftest.only, "This broken system, or with --mutants this scenario; may be repeated")
      ->type_name("SYSTEM");
  CLI::Option* const mutants = selftest->add_flag(
      "--mutants", a.selftest.mutants, "Find the defects that each scenario would miss, in simulated histories");
  selftest->add_option("--set", a.selftest.overrides, "With --mutants: change one value of the scenarios")
      ->type_name("PATH=VALUE")
      ->needs(mutants);
  selftest->add_flag("--list", a.selftest.list, "Say which there are");
  selftest->add_flag("--breakages", a.selftest.breakages, "Say all that a setting `broken` can name");
  selftest->add_flag("--quick", a.selftest.quick, "The short form");
  selftest->add_option("--healthy", a.selftest.healthy, "How often each healthy twin is run")
      ->check(CLI::Range(0, 1000));
  selftest->add_option("--jobs", a.selftest.jobs, "Cells side by side")->check(CLI::Range(1, 16));
  selftest->add_option("--out", a.selftest.out, "Where what went wrong is kept")->type_name("FOLDER");
  for (const char* const other : {"--list", "--breakages", "--quick", "--healthy", "--out"}) mutants->excludes(other);
  app.add_subcommand("doctor", "Say what this machine offers and what it lacks")
      ->add_option("--on", a.doctor_on, "A platform file: say what is found in that platform instead")
      ->type_name("FILE");
  CLI::App* const servers = app.add_subcommand("servers", "List the servers that cells are made of");
  CLI::App* const get = servers->add_subcommand("get", "Obtain servers");
  get->add_option("name", a.servers_get.names, "Which; all that are missing when left out")->type_name("SERVER");
  get->add_option("--for", a.servers_get.matrix, "Also the optional servers and the versions that this matrix needs")
      ->type_name("MATRIX");
  get->add_flag("--dry-run", a.servers_get.dry_run, "Print the names of the servers and get nothing");
  CLI::App* const list = app.add_subcommand("list", "List the scenarios, or the words that they can use");
  list->add_option("kind", a.kind, "scenarios, workloads, faults, checks, targets, components, budgets")
      ->type_name("KIND")
      ->capture_default_str();
  list->add_flag("--markdown", a.markdown, "The table of scenarios/README.md");
  CLI::App* const describe = app.add_subcommand("describe", "Print a scenario with everything decided");
  describe->add_option("scenario", a.describe.scenario, "Its name")->type_name("SCENARIO");
  describe->add_option("--set", a.describe.overrides, "Change one value")->type_name("PATH=VALUE");
  describe->add_flag("--broken", a.describe.broken, "The variant that is broken on purpose");
  describe
      ->add_option("--part", a.describe.part,
                   "Print a component, target, workload, fault, action, check or budget instead, by its name")
      ->type_name("WORD");
  describe
      ->add_option(
          "--schema", a.describe.schema,
          "Print a JSON Schema instead: scenario, part, matrix, environments, gate, result, matrix-result, gate-result")
      ->type_name("SCHEMA");
  app.add_subcommand("init", "Begin a folder of your own, .chamber, for your platform's scenarios")
      ->add_option("--ci", a.init.ci, "Also a job for it: github or gitlab")
      ->type_name("CI");
  CLI::App* const fresh = app.add_subcommand("new", "Start a scenario from another");
  fresh->add_option("name", a.name, "NAME, FAMILY/NAME, or a path to a .yaml file that is not there yet")
      ->type_name("NAME")
      ->required();
  fresh->add_option("--from", a.from, "The scenario that it begins as")->type_name("SCENARIO")->required();
  add_history_commands(app, a);
  CLI::App* const render = app.add_subcommand("render", "Print the Kubernetes objects of a stack");
  render->add_option("stack", a.up.stack, "production, minimal, or a scenario whose stack it is")
      ->type_name("STACK")
      ->capture_default_str();
  render->add_option("--on", a.up.on, "The substrate: kind")->type_name("SUBSTRATE")->required();
  app.add_subcommand("manual", "Print the manual page")->group("");  // for packages
  app.add_subcommand("report", "Write a run's reports again")
      ->add_option("run", a.folder, "The run's folder")
      ->type_name("FOLDER")
      ->required();
}

}  // namespace chamber
