// What nodes run on: `local` starts processes in namespaces, `kind` applies manifests. Every substrate has nodes,
// addresses and logs. Everything else is an optional part (harness/cell/parts/). All functions may be called from any
// thread; those on one node are serialized inside.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/proc.h"
#include "harness/base/result.h"
#include "harness/cell/node.h"
#include "harness/cell/parts/clocks.h"
#include "harness/cell/parts/disks.h"
#include "harness/cell/parts/dns.h"
#include "harness/cell/parts/held_processes.h"
#include "harness/cell/parts/kubernetes.h"
#include "harness/cell/parts/links.h"
#include "harness/cell/parts/memories.h"
#include "harness/cell/parts/objects.h"
#include "harness/cell/parts/processes.h"

namespace chamber {

struct Address {
  std::string ip;      // IPv4, reachable from the harness
  std::uint16_t port;  //
};

class Substrate {
 public:
  Substrate() = default;
  Substrate(const Substrate&) = delete;
  Substrate& operator=(const Substrate&) = delete;
  virtual ~Substrate() = default;

  [[nodiscard]] virtual std::string name() const = 0;  // "local"

  // Makes a folder of this machine visible to every node, wherever it lies and whoever may enter it there; before
  // create(). Returns where nodes see it.
  virtual Result<std::string> show(std::string_view name, const std::string& folder) = 0;

  // Makes the nodes with their names, addresses, files and volumes; starts nothing. Once per cell, with all nodes.
  virtual Result<void> create(const std::vector<NodeSpec>& nodes) = 0;
  [[nodiscard]] virtual const std::vector<NodeSpec>& nodes() const = 0;

  [[nodiscard]] virtual Result<Address> address(std::string_view node, std::string_view port) const = 0;
  // Where all that listens in the node is reached now, at ports that its description doesn't have, too.
  [[nodiscard]] virtual Result<std::string> own_ip(std::string_view node) const;
  // Where a port with `publish_as` can be reached from outside the cell: 127.0.0.1 and the port the kernel picked.
  [[nodiscard]] virtual Result<Address> published(std::string_view name) const = 0;

  // The last lines of what a process wrote, for errors.
  [[nodiscard]] virtual std::string log_tail(std::string_view node, std::string_view process, int lines) const = 0;
  // Where the process's whole log is, as a file that outlives the cell.
  [[nodiscard]] virtual std::string log_path(std::string_view node, std::string_view process) const = 0;

  // Every process of the cell's nodes, of what they run on, and of the harness, by their ids here: those that no secret
  // may be seen in. Here: all that this process sees, which in a process-id namespace of the cell's own are no others.
  [[nodiscard]] virtual std::vector<pid_t> process_ids() { return seen_processes(); }

  [[nodiscard]] HeldProcesses& processes() const { return *held_; }
  [[nodiscard]] Files& files() const { return *inside_.files; }
  [[nodiscard]] Commands& commands() const { return *inside_.commands; }

  // Null where nodes aren't pods.
  [[nodiscard]] virtual Pods* pods() { return nullptr; }
  [[nodiscard]] virtual Fences* fences() { return nullptr; }
  [[nodiscard]] virtual Objects* objects() { return nullptr; }
  [[nodiscard]] virtual ApiServer* api_server() { return nullptr; }
  // Nothing where nodes aren't pods.
  [[nodiscard]] virtual std::optional<PodApi> pod_api() const { return std::nullopt; }

  // Null with a reason in why_no_links() where the substrate can't touch packets.
  [[nodiscard]] virtual Links* links() { return nullptr; }
  [[nodiscard]] virtual std::string why_no_links() const { return "it cannot reach the packets of its nodes"; }

  // Null where nodes have none of ours.
  [[nodiscard]] virtual Disks* disks() { return nullptr; }
  // Null where nodes have none of their own.
  [[nodiscard]] virtual Memories* memories() { return nullptr; }

  // What pods run on; null where nodes aren't pods.
  [[nodiscard]] virtual Hosts* hosts() { return nullptr; }

  [[nodiscard]] virtual Dns* dns() { return nullptr; }
  [[nodiscard]] virtual Clocks* clocks() { return nullptr; }

 protected:
  // For the constructor of a substrate that can reach into its nodes.
  void offer(Processes& with_processes, Files& with_files, Commands& with_commands) {
    held_ = std::make_unique<HeldProcesses>(with_processes);
    inside_ = {&with_files, &with_commands};
  }

 private:
  Processes no_processes_;
  Files no_files_;
  Commands no_commands_;
  std::unique_ptr<HeldProcesses> held_ = std::make_unique<HeldProcesses>(no_processes_);
  struct {
    Files* files;
    Commands* commands;
  } inside_{&no_files_, &no_commands_};
};

// Of what a substrate published, by name: 127.0.0.1 and the port. kHarness for a name that it did not publish.
Result<Address> published_address(const std::map<std::string, std::uint16_t, std::less<>>& ports,
                                  std::string_view name);

// Those of a node's processes that run now, in the order of its description.
[[nodiscard]] std::vector<std::string> running_processes(const Substrate& substrate, std::string_view node);

// Starts it unless it runs; kUnavailable while a file that it needs is not there.
Result<void> ensure_running(Substrate& substrate, std::string_view node, std::string_view process);

// Starts again what ran on a node, side-cars first. What lacks a file that a side-car has yet to write is left to the
// node's recovery (Component::recover), which comes after.
Result<void> start_again(Substrate& substrate, std::string_view node, const std::vector<std::string>& processes);

// Holds the node for a fault that ends all of its processes.
void hold_down(Substrate& substrate, const std::string& node);
// Ends a hold. After the last one, it starts what the faults have ended.
Result<void> release_node(Substrate& substrate, const std::string& node);

// kHarness with the log's tail when the process has ended, success while it runs: for readiness waits, so that an early
// exit is noticed at once instead of at the deadline.
Result<void> still_running(const Substrate& substrate, std::string_view node, std::string_view process);

}  // namespace chamber
