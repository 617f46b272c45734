#include "chaos/fault.h"

#include <algorithm>

#include "chaos/faults/clock_fault.h"
#include "chaos/faults/disk_faults.h"
#include "chaos/faults/link_faults.h"
#include "chaos/faults/memory_fault.h"
#include "chaos/faults/name_fault.h"
#include "chaos/faults/pod_faults.h"
#include "chaos/faults/process_faults.h"
#include "chaos/faults/upgrade.h"

namespace chamber {
namespace {

std::vector<FaultKind> kinds_of_processes() {
  using std::chrono::seconds;
  return {{.name = "kill",
           .about = "Every process of the node dies at once (SIGKILL); started again at the end.",
           .drawing = Drawing{seconds(3), seconds(12), seconds(20), 2, 3}},
          {.name = "crash", .about = "One program of the node is killed (SIGKILL), and its supervisor restarts it."},
          {.name = "pause",
           .about = "Every process of the node, or one program, is frozen (SIGSTOP) and resumed at the end (SIGCONT).",
           .drawing = Drawing{seconds(3), seconds(12), seconds(15), 0, 2}},
          {.name = "restart",
           .about = "Every process of the node is asked to end (SIGTERM), waited for, and started again.",
           .drawing = Drawing{seconds(0), seconds(0), seconds(30), 2, 1}},
          {.name = "lose_power",
           .about = "The node's host loses its power: every process and packet of it is gone, and what was not synced.",
           .drawing = Drawing{.shortest = seconds(3),
                              .longest = seconds(12),
                              .aftermath = seconds(30),
                              .rough = 2,
                              .parameters = {{"keeps", "%", 0, 60}},
                              .takes_disk = true}}};
}

std::vector<FaultKind> kinds_of_disks() {
  using std::chrono::seconds;
  return {{.name = "fill_disk",
           .about = "The node's disk has no room, or only so much; it has again at the end.",
           .drawing = Drawing{.shortest = seconds(4),
                              .longest = seconds(12),
                              .aftermath = seconds(20),
                              .rough = 1,
                              .takes_disk = true}},
          {.name = "stall_disk",
           .about = "Reads, writes or syncs of the node's disk don't return, or take longer.",
           .drawing = Drawing{.shortest = seconds(3),
                              .longest = seconds(10),
                              .aftermath = seconds(20),
                              .rough = 1,
                              .parameters = {{.name = "calls", .choices = {"all", "writes", "syncs"}}},
                              .takes_disk = true}},
          {.name = "fail_disk",
           .about = "A share of the reads, writes or syncs of the node's disk fails, or its pages come back damaged.",
           .drawing = Drawing{.shortest = seconds(3),
                              .longest = seconds(8),
                              .aftermath = seconds(30),
                              .rough = 1,
                              .parameters = {{"share", "%", 5, 50}, {.name = "calls", .choices = {"writes", "syncs"}}},
                              .takes_disk = true}}};
}

std::vector<FaultKind> kinds_of_surroundings() {
  using std::chrono::seconds;
  return {
      {.name = kBreakNames,
       .about = "In the node other nodes' names are not found, have no answer, or an old address.",
       .drawing = Drawing{.shortest = seconds(4),
                          .longest = seconds(12),
                          .aftermath = seconds(15),
                          .rough = 1,
                          .parameters = {{.name = "how", .choices = {"no_answer", "not_found", "old_address"}}}}},
      {.name = kLimitMemory,
       .about = "The node has so much memory and no more, and the kernel ends who takes it; started again at the end.",
       .drawing = Drawing{.shortest = seconds(4),
                          .longest = seconds(10),
                          .aftermath = seconds(25),
                          .rough = 1,
                          .takes_memory = true}},
      // By less than the half minute before now from which a new Vault leader's certificate is good: what a leader
      // whose clock is further ahead does stands in what-servers-do.md.
      {.name = kSkewClock,
       .about = "The node's processes see a wrong time, at once or increasingly.",
       .drawing = Drawing{.shortest = seconds(5),
                          .longest = seconds(15),
                          .aftermath = seconds(10),
                          .rough = 1,
                          .parameters = {{"by", "s", 5, 25}}}},
      {.name = kUpgrade, .about = "The nodes go on with another version of their server, and back at the end."}};
}

std::vector<FaultKind> kinds_of_links() {
  using std::chrono::seconds;
  const DrawnParameter direction{.name = "direction", .choices = {"both", "in", "out"}};
  return {{.name = "partition",
           .about = "Packets between the targets and the other nodes vanish; direction both, in or out.",
           .needs_links = true,
           .drawing = Drawing{seconds(4), seconds(12), seconds(15), 0, 3, {}, {direction}}},
          {.name = "delay",
           .about = "Packets between the targets and the other nodes take longer, with jitter if asked for.",
           .needs_links = true,
           .drawing =
               Drawing{seconds(5), seconds(15), seconds(5), 2, 1, {}, {{"add", "ms", 10, 80}, {"jitter", "ms", 0, 9}}}},
          {.name = "loss",
           .about = "A share of the packets between the targets and the other nodes vanishes.",
           .needs_links = true,
           .drawing = Drawing{seconds(5), seconds(15), seconds(5), 1, 1, {}, {{"share", "%", 5, 25}, direction}}},
          {.name = "thin",
           .about = "Between the targets and the other nodes pass so many bytes a second and no more.",
           .needs_links = true}};
}

std::vector<FaultKind> kinds_of_pods() {
  using std::chrono::seconds;
  return {
      {.name = "delete_pod",
       .about = "The pod is deleted and has its grace period; Kubernetes makes another in its place.",
       .drawing = Drawing{seconds(0), seconds(0), seconds(45), 1, 2}},
      {.name = "evict_pod",
       .about =
           "The pods are asked to go by the Eviction API, in turn, as far as their PodDisruptionBudget lets them."},
      {.name = "cordon",
       .about = "No pod is put on the Kubernetes node that the target is on; allowed again at the end."},
      {.name = "drain",
       .about = "The Kubernetes node that the target is on is cordoned and all its pods of the cell are evicted; those "
                "that went come back at the end."},
      {.name = "pause_node",
       .about = "Every process of the target's Kubernetes node is frozen, and resumed at the end."},
      {.name = "stop_node",
       .about = "Every process of the Kubernetes node that the target is on dies at once; started again at the end."},
      {.name = "partition_node",
       .about = "Packets between the Kubernetes node that the target is on and the others vanish, its pods' and its "
                "own; direction both, in or out."},
      {.name = "loss_node",
       .about = "A share of the packets between the Kubernetes node that the target is on and the others vanishes, its "
                "pods' and its own."}};
}

}  // namespace

const std::vector<FaultKind>& fault_kinds() {
  static const std::vector<FaultKind> kinds = [] {
    std::vector<FaultKind> all = kinds_of_processes();
    for (const auto& more : {kinds_of_disks(), kinds_of_surroundings(), kinds_of_links(), kinds_of_pods()}) {
      all.insert(all.end(), more.begin(), more.end());
    }
    return all;
  }();
  return kinds;
}

Result<std::unique_ptr<Fault>> make_fault(const FaultRequest& request, Substrate& substrate) {
  const auto& kinds = fault_kinds();
  const auto kind = std::find_if(kinds.begin(), kinds.end(), [&](const auto& k) { return k.name == request.kind; });
  if (kind == kinds.end()) return fail(ErrorKind::kInput, "there is no fault '{}'", request.kind);
  if (request.targets.empty()) return fail(ErrorKind::kInput, "the fault '{}' has no target", request.kind);
  if (kind->needs_links && substrate.links() == nullptr) {
    return fail(ErrorKind::kHarness, "substrate {} can't do '{}': {}", substrate.name(), request.kind,
                substrate.why_no_links());
  }
  if (kind->needs_links) return make_link_fault(request, substrate);
  if (std::ranges::count(kinds_of_pods(), request.kind, &FaultKind::name) > 0)
    return make_pod_fault(request, substrate);
  if (is_disk_fault(request.kind)) return make_disk_fault(request, substrate);
  if (request.kind == kBreakNames) return make_name_fault(request, substrate);
  if (request.kind == kLimitMemory) return make_memory_fault(request, substrate);
  if (request.kind == kSkewClock) return make_clock_fault(request, substrate);
  if (request.kind == kUpgrade) return make_upgrade(request, substrate);
  return make_process_fault(request, substrate);
}

}  // namespace chamber
