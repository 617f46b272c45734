// Reads from /proc and from the log files what the nodes of a cell and chamber use.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/base/proc.h"
#include "harness/history/resources/samples.h"

namespace chamber {

struct MeteredCell {
  std::map<std::string, std::vector<std::string>> logs;  // the paths, for every node
  std::function<std::vector<pid_t>()> processes;         // of the nodes, of what they run on, and of chamber
  // It may be slow, and is called only for a new process whose parent is in no node.
  std::function<std::vector<pid_t>(const std::string& node)> processes_of;
  bool has_kubernetes = false;
};

// One thread.
class ResourceMeter {
 public:
  explicit ResourceMeter(MeteredCell cell);

  // What was used since the last call, or since the construction.
  [[nodiscard]] ResourceSample sample();

 private:
  struct Tracked {
    ProcessStat stat;
    std::string user;
    bool is_settled = false;  // a process that has just started may not have entered its node yet
    double cpu_s = 0;
  };
  using Table = std::map<pid_t, Tracked>;

  [[nodiscard]] bool is_node(const std::string& user) const { return cell_.logs.contains(user); }
  [[nodiscard]] const Tracked* tracked_before(pid_t id, const Tracked& process) const;
  void find_users(Table& table) const;
  void add_cpu(Table& table, ResourceSample& sample);
  void add_log_lines(ResourceSample& sample);

  MeteredCell cell_;
  Table before_;
  Instant sampled_at_ = now();
  std::optional<Duration> machine_busy_;
  // CPU time of children that was counted while they ran, and has yet to appear in their parents' accounts. By node.
  std::map<std::string, double> counted_ahead_;
  std::map<std::string, std::uintmax_t> log_offsets_;  // by path
};

}  // namespace chamber
