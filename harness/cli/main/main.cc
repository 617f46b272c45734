#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <optional>

#include "fixtures/registry/services.h"
#include "fixtures/servers/surroundings.h"
#include "fixtures/substrates/attach/manifests.h"
#include "fixtures/substrates/fault_agent/agent.h"
#include "fixtures/substrates/kind/cluster/cluster.h"
#include "fixtures/substrates/kind/cluster/cluster_keeper.h"
#include "fixtures/substrates/kind/faults/fault_holder.h"
#include "fixtures/substrates/kind/kind_hosts.h"
#include "fixtures/substrates/kind/packets/packet_holder.h"
#include "harness/base/home.h"
#include "harness/base/version.h"
#include "harness/cli/arguments.h"
#include "harness/cli/completion/complete.h"
#include "harness/cli/explain/explain_command.h"
#include "harness/cli/help/help.h"
#include "harness/cli/manual.h"
#include "harness/cli/results_command.h"
#include "harness/cli/standard_streams.h"
#include "harness/cli/unused_files.h"
#include "harness/document/yaml_name.h"
#include "harness/process/run_folder.h"
#include "harness/session/attach/attach_host.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/host/cell_host.h"

namespace {

using chamber::Arguments;

// An unquoted `--results host=… password=…` leaves the password as an argument, which an error message would quote.
bool has_stray_password(const std::vector<std::string>& words) {
  bool after_results = false;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (after_results && words[i - 1] != "--results" && words[i].starts_with("password=")) return true;
    after_results = after_results || words[i].starts_with("--results");
  }
  return false;
}

int check(const CLI::App& app, Arguments& a) {
  a.judge.common = a.common;
  const auto given = [&](const char* option) { return app.get_subcommand("check")->count(option) > 0; };
  a.judge.by_model = given("--model") || given("--level") || given("--workload") || given("--total");
  a.judge.has_time_limit = given("--time-limit");
  a.judge.has_memory_limit = given("--memory-limit");
  if (given("--total")) a.judge.judge.total = a.total;
  a.judge.judge.limits.time =
      std::chrono::duration_cast<chamber::Duration>(std::chrono::duration<double>(a.judge_seconds));
  a.judge.judge.limits.memory_bytes = a.judge_megabytes << 20;
  return chamber::judge_command(a.judge);
}

int dispatch_matrix(const CLI::App& matrix, Arguments& a) {
  a.matrix.common = a.common;
  if (matrix.get_name() == "assess") return assess_command(a.matrix);
  if (matrix.get_name() == "measure") return measure_command(a.matrix);
  const CLI::App* const command = matrix.get_subcommands().front();
  if (command->get_name() == "merge") return matrix_merge_command(a.matrix);
  if (command->count("--retries") > 0) a.matrix.retries = a.retries;
  if (command->get_name() == "job") return matrix_job_command(a.matrix);
  return command->get_name() == "plan" ? matrix_plan_command(a.matrix) : matrix_run_command(a.matrix);
}

// What the program starts itself with, inside of cells and beside them.
std::optional<int> not_for_people(const std::vector<std::string>& words) {
  if (words.empty()) return std::nullopt;
  if (words[0] == chamber::kCellHostCommand || words[0] == chamber::kind::kHostCommand) {
    const auto options = chamber::cell_host_options(words);
    return options ? chamber::run_cell_host(*options) : chamber::report_error(options.error());
  }
  if (words[0] == chamber::kind::kKeeperCommand) {
    const auto options = chamber::kind::cluster_keeper_options(words);
    return options ? chamber::kind::run_cluster_keeper(*options) : chamber::report_error(options.error());
  }
  if (const auto code = chamber::matrix_shard_command(words)) return code;
  if (words[0] == chamber::attach::kHostCommand) return chamber::run_attach_host(words);
  if (words[0] == chamber::kind::kPacketHolderCommand) return chamber::kind::run_packet_holder(words);
  if (words[0] == chamber::kind::kFaultHolderCommand) return chamber::kind::run_fault_holder();
  if (words[0] == chamber::fault_agent::kCommand) return chamber::fault_agent::run_agent(words);
  if (words[0] == chamber::kind::kNodeReturnsCommand && words.size() == 2) {
    return chamber::kind::run_node_returns(words[1]);
  }
  return std::nullopt;
}

// The other commands must work while a service's file has a mistake: they clean up, or read what is stored.
bool reads_services(const std::string& command) {
  const std::array commands{"run",  "chaos",    "up",  "matrix", "selftest", "render",  "doctor",  "servers",
                            "list", "describe", "new", "change", "measure",  "explore", "explain", "assess"};
  return std::ranges::contains(commands, command);
}

chamber::Result<void> warn_of_unused_files(const std::vector<std::string>& words) {
  for (const std::string& warning : CHAMBER_TRY(chamber::unused_files(chamber::project_folder(), words)))
    fmt::print(stderr, "warning: {}\n", warning);
  return {};
}

int print_help(const CLI::App& app, const std::vector<std::string>& words) {
  const chamber::Result<std::string> text = chamber::help_of(app, words);
  if (!text) return chamber::report_error(text.error());
  std::fputs(text->c_str(), stdout);
  return 0;
}

int report_usage(const CLI::App& app, const CLI::ParseError& problem) {
  const auto code = static_cast<CLI::ExitCodes>(problem.get_exit_code());
  const bool is_about_word = code == CLI::ExitCodes::RequiredError || code == CLI::ExitCodes::ExtrasError;
  const std::string advice = is_about_word ? chamber::usage_advice(app) : "";
  if (!advice.empty()) return chamber::report_error({chamber::ErrorKind::kInput, advice});
  return app.exit(problem) == 0 ? 0 : 2;
}

int dispatch(const CLI::App& app, Arguments& a) {
  const std::string name = app.get_subcommands().front()->get_name();
  // These only read and print, so a signal may end them at once.
  if (name == "describe" || name == "list" || name == "explain") {
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) std::signal(number, SIG_DFL);
    if (chamber::interrupted()) std::raise(SIGINT);
  }
  if (reads_services(name)) {
    if (const auto used = chamber::use_project_services(); !used) return chamber::report_error(used.error());
  }
  if (name == "run") {
    a.run.common = a.common;
    if (app.get_subcommand("run")->count("--seed") > 0) a.run.seed = a.seed;
    return run_command(a.run);
  }
  if (name == "chaos") {
    a.chaos.common = a.common;
    if (app.get_subcommand("chaos")->count("--seed") > 0) a.chaos.seed = a.seed;
    return chamber::chaos_command(a.chaos);
  }
  if (name == "change") {
    a.change.common = a.common;
    if (app.get_subcommand("change")->count("--on") == 0)
      a.change.on = chamber::document::with_any_yaml_ending(a.change.on);
    if (app.get_subcommand("change")->count("--seed") > 0) a.change.seed = a.seed;
    return chamber::change_command(a.change);
  }
  if (name == "replay") {
    a.replay.common = a.common;
    return chamber::replay_command(a.replay);
  }
  if (name == "up") {
    a.up.common = a.common;
    return up_command(a.up);
  }
  if (name == "explore") return explore_command(a.common, a.explore);
  if (name == "down") return down_command(a.common, a.cells);
  if (name == "cells") return cells_command(a.common);
  if (name == "env") return env_command(a.common, a.cell);
  if (name == "exec") return exec_command(a.common, a.cell, a.node, a.words);
  if (name == "logs") return logs_command(a.common, a.logs);
  if (name == "reap")
    return a.attach.file.empty() ? reap_command(a.common) : reap_attached_command(a.common, a.attach.file);
  if (name == "attach")
    return attach_command(a.attach, app.get_subcommand("attach")->get_subcommands().front()->get_name());
  if (name == "matrix" || name == "measure" || name == "assess") return dispatch_matrix(*app.get_subcommand(name), a);
  if (name == "results") {
    a.results.common = a.common;
    return results_command(a.results, app.get_subcommand("results")->get_subcommands().front()->get_name());
  }
  if (name == "gate") {
    a.gate.common = a.common;
    return gate_command(a.gate);
  }
  if (name == "selftest") {
    a.selftest.common = a.common;
    return selftest_command(a.selftest);
  }
  if (name == "render") return chamber::render_command(a.common, a.up.on, a.up.stack);
  if (name == "doctor") return doctor_command(a.common, a.doctor);
  if (name == "servers") {
    a.servers_get.common = a.common;
    return app.get_subcommand("servers")->get_subcommands().empty() ? servers_command(a.common)
                                                                    : servers_get_command(a.servers_get);
  }
  if (name == "list") return list_command(a.common, a.list);
  if (name == "describe") {
    a.describe.common = a.common;
    return describe_command(a.describe);
  }
  if (name == "explain") return explain_command(a.common, a.words);
  if (name == "init") return init_command(a.init);
  if (name == "new") return chamber::new_command(a.name, a.from, a.at_most);
  if (name == "check") return check(app, a);
  if (name == "export") return export_command(a.exporting);
  if (name == "manual") {
    std::fputs(chamber::manual_page(app, chamber::version()).c_str(), stdout);
    return 0;
  }
  return report_command(a.common, a.folder);
}

int run_command_line(CLI::App& app, Arguments& arguments, const std::vector<std::string>& words) {
  // `chamber complete -- WORDS…`: another command line, which is not to be parsed as one.
  if (words.size() > 1 && words[0] == "complete" && words[1] == "--") {
    // A completion must not print errors; with a mistake in a file it offers the built-in names.
    static_cast<void>(chamber::use_project_services());
    return chamber::complete_command(app, {words.begin() + 2, words.end()});
  }
  if (has_stray_password(words)) {
    return chamber::report_error(
        {chamber::ErrorKind::kInput, "the address after --results is split into several arguments; put it in quotes"});
  }
  try {
    app.parse(std::vector(words.rbegin(), words.rend()));
  } catch (const CLI::ParseError& problem) {
    return report_usage(app, problem);
  }
  if (app.got_subcommand("help")) return print_help(app, arguments.words);
  chamber::leave_project_for_files(arguments.matrix.assess);
  if (!arguments.common.runs.empty()) chamber::note_run_folders(arguments.common.runs);
  for (const std::string& warning : chamber::usage_warnings(app)) fmt::print(stderr, "warning: {}\n", warning);
  if (!app.got_subcommand("results")) chamber::warn_of_release_without_store(arguments.common);
  for (const std::string& given : arguments.servers) {
    if (const auto added = chamber::servers::add_given(given, arguments.common.servers); !added) {
      return chamber::report_error(added.error());
    }
  }
  if (const std::string name = app.get_subcommands().front()->get_name(); reads_services(name) || name == "gate") {
    if (const auto checked = warn_of_unused_files(words); !checked) return chamber::report_error(checked.error());
  }
  return dispatch(app, arguments);
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  if (const auto code = not_for_people(words)) return *code;
  chamber::install_interrupt_handlers();
  CLI::App app;
  Arguments arguments;
  add_commands(app, arguments);
  return chamber::with_standard_streams([&] {
    const int code = run_command_line(app, arguments, words);
    const bool is_gate = app.got_subcommand("gate") || (!words.empty() && words.front() == "gate");
    if (is_gate && code > 1) chamber::remove_verdict_named_in(words);
    return code;
  });
}
