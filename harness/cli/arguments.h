// The command line: what people can type after `chamber`, and the values that it leaves.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/cli/attach/attach_commands.h"
#include "harness/cli/change_command.h"
#include "harness/cli/commands.h"
#include "harness/cli/explore_command.h"
#include "harness/cli/list_command.h"
#include "harness/cli/logs_command.h"
#include "harness/cli/matrix/matrix_commands.h"
#include "harness/cli/results_command.h"

namespace CLI {
class App;
}

namespace chamber {

struct Arguments {
  CommonOptions common;
  std::vector<std::string> servers;
  RunOptions run;
  ChaosOptions chaos;
  ExploreArguments explore;
  ChangeOptions change;
  AttachOptions attach;
  ReplayOptions replay;
  UpOptions up;
  LogsOptions logs;
  MatrixOptions matrix;
  int retries = 0;
  GateOptions gate;
  ResultsOptions results;
  SelftestCommandOptions selftest;
  DoctorOptions doctor;
  std::string cell;
  std::string node;
  std::vector<std::string> cells;
  std::vector<std::string> words;
  ServersGetOptions servers_get;
  DescribeOptions describe;
  ListOptions list;
  InitOptions init;
  std::string name;
  std::string from;
  std::string at_most;
  std::string folder;
  JudgeCommandOptions judge;
  double judge_seconds = 0;
  std::size_t judge_megabytes = 0;
  std::int64_t total = 0;
  ExportCommandOptions exporting;
  std::uint64_t seed = 0;
};

// Describes every command. `arguments` takes what is parsed and must live as long as `app`. The name of an option's
// type says what its values are, to people and to harness/cli/completion/complete.h.
void add_commands(CLI::App& app, Arguments& arguments);

}  // namespace chamber
