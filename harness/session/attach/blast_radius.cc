#include "harness/session/attach/blast_radius.h"

#include <fmt/ranges.h>

#include "chaos/target.h"
#include "harness/cell/target_list.h"
#include "harness/session/attach/attach_fit.h"
#include "scenarios/runner/fault_schedule.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

constexpr Duration kPeerCheck = std::chrono::seconds(3);
constexpr Duration kLongestUnready = std::chrono::seconds(10);
constexpr Duration kReadyBeforeLoad = std::chrono::seconds(30);

Connected& connected_in(Platform& platform, const std::string& component) {
  return dynamic_cast<Connected&>(*platform.component_of(component));
}

Wait admission_wait(std::string what, Deadline deadline, const std::stop_token& stop) {
  return {.what = std::move(what),
          .deadline = deadline,
          .stop = stop,
          .pause_first = std::chrono::milliseconds(200),
          .pause_longest = std::chrono::milliseconds(500)};
}

}  // namespace

Result<void> BlastRadius::prepare(const language::Plan& plan) {
  const TargetContext context{substrate_.nodes(), [this](std::string_view role) { return platform_.resolve(role); }};
  std::set<std::string> components;
  for (std::size_t i = 0; i < plan.faults.size(); ++i) {
    const language::FaultEntry& fault = plan.faults[i];
    const std::string component = component_hit_by(fault);
    if (may_restart(*fault.kind, *attached_.find(component)))
      CHAMBER_CHECK(connected_in(platform_, component).check_recovery(Deadline::in(kPeerCheck)).context(fault.name()));
    // A later fault may hit a role that has moved by then, and its container would be unused for good.
    if (!components.insert(component).second) continue;
    Random random = fault_random(plan, i);
    const std::string node =
        CHAMBER_TRY(only_target(fault, fault.target ? CHAMBER_TRY(resolve_target(**fault.target, context, random))
                                                    : std::vector<std::string>()));
    const Wait wait = admission_wait("room for a fault on " + node, Deadline::in(kReadyBeforeLoad), stop_);
    CHAMBER_CHECK(eventually(wait, [&] { return check_peers(component, node); }));
    std::set<fault_agent::Kind> kinds;
    for (const language::FaultEntry& other : plan.faults) {
      if (!fault.target || !other.target || **other.target != **fault.target) continue;
      std::ranges::copy(attach::agents_for(*other.kind), std::inserter(kinds, kinds.end()));
    }
    CHAMBER_CHECK(substrate_.agents().start(node, {kinds.begin(), kinds.end()}, stop_));
  }
  return {};
}

// An action hits the node whose role it moves.
Result<std::string> BlastRadius::only_target(const language::FaultEntry& fault, std::vector<std::string> nodes) {
  if (!fault.target)
    nodes = CHAMBER_TRY(platform_.resolve(language::standard_vocabulary().fault(*fault.kind)->moves_role));
  if (nodes.size() == 1) return nodes.front();
  return fail(ErrorKind::kUnavailable, "{} would hit {} nodes, and only one may be hit at a time: {}", fault.name(),
              nodes.size(), fmt::join(nodes, ", "));
}

Result<bool> BlastRadius::reserve(const std::string& component, const std::string& node) {
  const std::lock_guard lock(mutex_);
  Affected& affected = affected_[component];
  if (affected.faults > 0 && affected.node != node)
    return fail(ErrorKind::kUnavailable, "{} is not back yet", affected.node);
  affected.node = node;
  ++seen_[node].changes;
  substrate_.set_target(node, true);
  return ++affected.faults == 1;
}

Result<void> BlastRadius::check_peers(const std::string& component, const std::string& node) {
  for (const NodeSpec& peer : substrate_.nodes()) {
    if (peer.component != component || peer.name == node) continue;
    const attach::PodState pod = CHAMBER_TRY(substrate_.pods()->look(peer.name));
    if (!pod.is_ready || pod.is_deleted) return fail(ErrorKind::kUnavailable, "the pod of {} is not ready", peer.name);
    CHAMBER_CHECK(
        connected_in(platform_, component).check_node(peer.name, Deadline::in(kPeerCheck)).context(peer.name));
  }
  if (CHAMBER_TRY(substrate_.pods()->may_go(node)) > 0) return {};
  return fail(ErrorKind::kUnavailable, "its PodDisruptionBudget allows no disruption");
}

Result<void> BlastRadius::admit(const language::FaultEntry& fault, const std::vector<std::string>& nodes,
                                Instant latest) {
  const std::string node = CHAMBER_TRY(only_target(fault, nodes));
  const Wait wait = admission_wait("room for a fault on " + node, Deadline(latest), stop_);
  bool is_first = false;
  CHAMBER_CHECK(eventually(wait, [&]() -> Result<void> {
    is_first = CHAMBER_TRY(reserve(component_hit_by(fault), node));
    return {};
  }));
  Result<void> armed = arm(fault, node, wait, is_first);
  if (!armed) release(fault);
  return armed;
}

Result<void> BlastRadius::arm(const language::FaultEntry& fault, const std::string& node, const Wait& wait,
                              bool is_first) {
  const std::string uid = CHAMBER_TRY(substrate_.pods()->uid(node));
  CHAMBER_CHECK(substrate_.agents().start(node, attach::agents_for(*fault.kind), stop_));
  // The first fault may have started an election, during which no peer is healthy.
  if (is_first) CHAMBER_CHECK(eventually(wait, [&] { return check_peers(component_hit_by(fault), node); }));
  if (stop_.stop_requested()) return fail(ErrorKind::kInterrupted, "the run was stopped");
  if (replaces_pod(*fault.kind))
    substrate_.agents().end(node, {fault_agent::Kind::kNetwork, fault_agent::Kind::kProcesses});
  substrate_.pods()->aim_at(node, uid);
  return {};
}

void BlastRadius::release(const language::FaultEntry& fault) {
  const std::lock_guard lock(mutex_);
  Affected& affected = affected_.at(component_hit_by(fault));
  if (--affected.faults > 0) return;
  substrate_.set_target(affected.node, false);
  seen_[affected.node] = {.changes = seen_[affected.node].changes + 1};
}

bool BlastRadius::is_affected(const std::string& node) const {
  const auto found = affected_.find(component_named_by(node));
  return found != affected_.end() && found->second.faults > 0 && found->second.node == node;
}

Result<void> BlastRadius::check_node(const std::string& node) {
  std::unique_lock lock(mutex_);
  const std::uint64_t changes = seen_[node].changes;
  lock.unlock();
  const attach::PodState pod = CHAMBER_TRY(substrate_.pods()->look(node));
  lock.lock();
  Seen& seen = seen_[node];
  if (is_affected(node) || seen.changes != changes) return {};
  if (seen.uid.empty()) seen = {changes, pod.uid, pod.restarts};
  if (pod.is_ready) seen.last_ready = now();
  const char* problem = nullptr;
  if (now() - seen.last_ready >= kLongestUnready) problem = "is not ready";
  if (pod.restarts != seen.restarts) problem = "has restarted";
  if (pod.uid.empty() || pod.uid != seen.uid || pod.is_deleted) problem = "was deleted";
  if (problem == nullptr) return {};
  return fail(ErrorKind::kSystem, "the pod {} {}, and no fault of this run hit it", substrate_.pods()->pod_name(node),
              problem);
}

Result<void> BlastRadius::check_other_nodes() {
  for (const NodeSpec& node : substrate_.nodes()) CHAMBER_CHECK(check_node(node.name));
  return {};
}

}  // namespace chamber
