// The parts of a substrate whose nodes are pods.
#pragma once

#include <cstdint>
#include <map>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/cell/node.h"
#include "harness/cell/parts/links.h"
#include "harness/cell/parts/processes.h"

namespace chamber {

// The objects of a component's ApiUse::kKeepsState are named after this.
[[nodiscard]] inline std::string state_name(const std::string& component) {
  return component + "-primary";
}

// Kubernetes' API as pods see it.
struct PodApi {
  std::string url;         // "https://kubernetes.default.svc"
  std::string name_space;  // that the pods are in, and their ServiceAccounts, which are named as the components
  std::string token_file;  // ApiUse::kProvesItself: a token of the pod's ServiceAccount …
  std::string audience;    // … that is good only for this one
};

struct ContainerStatus {
  Restarts restarts;
  std::string why_not_running;  // "CrashLoopBackOff"; empty while it runs
  bool is_ready = false;
};

// What Kubernetes does to nodes that are pods. What the harness had written into them by write_file() is in the pod
// that comes in place of one that went, too; its processes are for start() to start.
class Pods {
 public:
  virtual ~Pods() = default;
  // What tells the pod from those of the same name before and after it. kUnavailable when there is none.
  virtual Result<std::string> uid(const std::string& node) = 0;
  // Without ephemeral containers and completed init containers. kUnavailable when the pod is missing, is being deleted
  // or has none yet.
  virtual Result<std::vector<ContainerStatus>> containers(const std::string& /*node*/) {
    return std::vector<ContainerStatus>();
  }
  // Asks for its end; it has its grace period. Its processes' end is planned.
  virtual Result<void> remove(const std::string& node) = 0;
  // The same by the Eviction API. False when the PodDisruptionBudget of its component forbids it.
  virtual Result<bool> evict(const std::string& node) = 0;
  // How many pods of its component the PodDisruptionBudget lets go now.
  virtual Result<int> may_go(const std::string& node) = 0;
  // Waits until the pod with this uid is gone. After the deadline it still has its grace period, unless `stop` ends
  // that.
  virtual Result<void> await_gone(const std::string& node, const std::string& uid, Deadline deadline,
                                  const std::stop_token& stop) = 0;
  // The Kubernetes node that the pod is on; empty while it waits for one.
  virtual Result<std::string> host_of(const std::string& node) = 0;
  // After await_gone(), a pod with another uid has the same time again to get its containers.
  virtual Result<void> await_successor(const std::string& node, const std::string& uid, Deadline deadline,
                                       const std::stop_token& stop) = 0;
  // What stands under this key of a Secret.
  virtual Result<std::string> secret(const std::string& name_space, const std::string& name,
                                     const std::string& key) = 0;
  // Waits until a pod whose containers all ended with its Kubernetes node has them again.
  virtual Result<void> await_containers(const std::string& node, Deadline deadline) = 0;
  // What Kubernetes tells of the cell to who may not read its Secrets: all other objects of its, and events of all
  // that is in the cluster, by what they are, as JSON.
  virtual Result<std::map<std::string, std::string>> records() = 0;
};

// A Kubernetes node, seen from outside during `over`.
struct HostReading {
  std::size_t processes = 0;  // its own and its pods'
  std::uint64_t turns = 0;    // how often any of them was given a processor meanwhile
  bool answers = false;       // one of its own servers did, within that time
  Duration over{};
};

struct HostPlace {
  std::string zone;  // empty: it has no zone label
  bool is_control_plane = false;
};

// The Kubernetes nodes, by their names in Kubernetes (Pods::host_of). What is done to one ends by
// itself after `time_to_live`, whatever becomes of the caller; undoing what has ended is no error.
class Hosts {
 public:
  virtual ~Hosts() = default;
  // The cell's nodes that are on it.
  virtual Result<std::vector<std::string>> nodes_on(const std::string& host) = 0;
  virtual Result<HostPlace> place_of(const std::string& host) = 0;
  // From now on no pod is put on it.
  virtual Result<void> cordon(const std::string& host, Duration time_to_live) = 0;
  virtual Result<void> uncordon(const std::string& host) = 0;
  virtual Result<bool> is_cordoned(const std::string& host) = 0;
  // Freezes all its processes. kInput for the control-plane node, here and for stop(): with it the cluster would go.
  virtual Result<void> pause(const std::string& host, Duration time_to_live) = 0;
  virtual Result<void> resume(const std::string& host) = 0;
  // Ends all its processes at once; its disk stays. The end of its pods' processes is planned.
  virtual Result<void> stop(const std::string& host, Duration time_to_live) = 0;
  virtual Result<void> start(const std::string& host) = 0;
  virtual Result<HostReading> look(const std::string& host) = 0;
  // All that there are, also those that no pod of the cell is on.
  virtual Result<std::vector<std::string>> all() = 0;
  // Between Kubernetes nodes, by their names: all that passes between them, their own packets and their pods'. What
  // passes between the load and pods is left alone.
  virtual Links& links() = 0;
  // That each of them listens on by itself, for Links::connect_time().
  [[nodiscard]] virtual std::uint16_t port() const = 0;
};

// The API server, as everybody but the harness sees it.
class ApiServer {
 public:
  static constexpr std::uint16_t kServicePort = 443;  // for Links::connect_time() to kKubernetesApi
  enum class Outage { kDrops, kRefuses };

  virtual ~ApiServer() = default;
  // One at a time. It ends by itself after `time_to_live`, whatever becomes of the caller.
  virtual Result<void> stop(Outage how, Duration time_to_live) = 0;
  virtual Result<void> resume() = 0;
  // As Links::connect_time(), to the address that the kubelets and the controller manager use.
  virtual Result<Duration> connect_time(Deadline deadline) = 0;
};

// What keeps pods apart.
class Fences {
 public:
  virtual ~Fences() = default;
  // Whether the one has to reach that port of the other for its work.
  [[nodiscard]] virtual bool is_needed(const NodeSpec& from, const NodeSpec& to, const PortSpec& port) const = 0;
  // Each Secret beside the cell's pods that is another component's, and whether the API server would give it to the
  // ServiceAccount of this node.
  virtual Result<std::map<std::string, bool>> secrets_of_others(const NodeSpec& node) = 0;
};

}  // namespace chamber
