// `chamber attach grants|stop|schedule`, and what `doctor` and `reap` do with an attach file.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/commands.h"

namespace chamber {

struct AttachOptions {
  std::string file;
  std::string component;  // grants: empty for Kubernetes
  std::vector<std::string> users;
  std::vector<std::string> groups;
  bool remove = false;
  bool lift = false;  // stop
  std::string reason;
  std::string cron;  // schedule
  std::string name = "chamber-scheduled";
  std::string time_zone = "Etc/UTC";
  std::string claim;
  std::vector<std::string> command;
};

// `verb` is grants, stop or schedule.
int attach_command(const AttachOptions& options, const std::string& verb);
int reap_attached_command(const CommonOptions& options, const std::string& file);

}  // namespace chamber
