#include "harness/session/attach/blast_radius.h"

#include <fmt/ranges.h>

#include "chaos/target.h"
#include "fixtures/registry/registry.h"
#include "harness/cell/target_list.h"
#include "harness/session/attach/admission.h"
#include "harness/session/attach/attach_fit.h"
#include "scenarios/runner/fault_schedule.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

constexpr Duration kPeerCheck = std::chrono::seconds(3);
constexpr Duration kLongestUnready = std::chrono::seconds(10);
constexpr Duration kReadyBeforeLoad = std::chrono::seconds(30);
// Reading the evidence lists every kind of object, so it is done less often than the servers are asked.
constexpr Duration kBetweenEvidence = std::chrono::seconds(10);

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

// Whether a later fault on the same component needs a fault container.
bool needs_agents_after(const language::Plan& plan, std::size_t first) {
  for (std::size_t i = first + 1; i < plan.faults.size(); ++i) {
    const language::FaultEntry& fault = plan.faults[i];
    if (component_hit_by(fault) == component_hit_by(plan.faults[first]) && !fault_containers(*fault.kind).empty())
      return true;
  }
  return false;
}

std::vector<std::string> component_nodes(const Substrate& substrate, const std::string& component) {
  std::vector<std::string> names;
  for (const NodeSpec& node : substrate.nodes()) {
    if (node.component == component) names.push_back(node.name);
  }
  return names;
}

}  // namespace

Result<void> BlastRadius::prepare(const language::Plan& plan) {
  const TargetContext context{substrate_.nodes(), [this](std::string_view role) { return platform_.resolve(role); }};
  for (const language::FaultEntry& fault : plan.faults) planned_.push_back(&fault);
  std::ranges::stable_sort(planned_, {}, [](const language::FaultEntry* fault) { return *fault->at; });
  std::set<std::string> components;
  std::set<std::pair<std::string, std::string>> asked;
  for (std::size_t i = 0; i < plan.faults.size(); ++i) {
    const language::FaultEntry& fault = plan.faults[i];
    const std::string component = component_hit_by(fault);
    if (asked.emplace(component, *fault.kind).second) {
      const Wait answer = admission_wait("an answer of " + component, Deadline::in(kReadyBeforeLoad), stop_);
      CHAMBER_CHECK(eventually(answer, [&] { return ask_servers(fault); }));
      CHAMBER_CHECK(eventually(answer, [&] { return ask_about_commits(fault); }));
    }
    // A later fault may hit a role that has moved by then, and its container would be unused for good.
    if (!components.insert(component).second) continue;
    Random random = fault_random(plan, i);
    const std::string node =
        CHAMBER_TRY(only_target(fault, fault.target ? CHAMBER_TRY(resolve_target(**fault.target, context, random))
                                                    : std::vector<std::string>()));
    const Wait wait = admission_wait("room for a fault on " + node, Deadline::in(kReadyBeforeLoad), stop_);
    CHAMBER_CHECK(eventually(wait, [&] { return check_admission(fault, node); }));
    std::set<fault_agent::Kind> kinds;
    for (const language::FaultEntry& other : plan.faults) {
      if (!fault.target || !other.target || **other.target != **fault.target) continue;
      std::ranges::copy(fault_containers(*other.kind), std::inserter(kinds, kinds.end()));
    }
    CHAMBER_CHECK(substrate_.agents().start(node, {kinds.begin(), kinds.end()}, stop_));
    if (needs_agents_after(plan, i))
      CHAMBER_CHECK(substrate_.agents().try_image(component_nodes(substrate_, component), stop_));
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
  // Only the first fault checks the other nodes, so a later one must not overtake it.
  if (affected.faults > 0 && !affected.is_admitted)
    return fail(ErrorKind::kUnavailable, "an earlier fault on {} has not started yet", node);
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
  return {};
}

Result<attach::RecoveryEvidence> BlastRadius::fresh_evidence() const {
  return attach::find_evidence(*attached_.cluster.api, attached_.cluster.file, definitions());
}

Result<void> BlastRadius::check_evidence(const language::FaultEntry& fault,
                                         const attach::RecoveryEvidence& evidence) const {
  const attach::ServerEvidence* const hit = evidence.of(*attached_.find(component_hit_by(fault)));
  if (hit == nullptr) return fail(ErrorKind::kUnavailable, "your {} has no pod now", component_hit_by(fault));
  const std::string why = why_no_recovery(evidence, *hit, *fault.kind, attached_.survey.accepted);
  if (why.empty()) return {};
  return fail(ErrorKind::kInput, "{}: {}", fault.name(), why);
}

Result<void> BlastRadius::ask_servers(const language::FaultEntry& fault) {
  const std::string component = component_hit_by(fault);
  const FoundComponent& found = *attached_.find(component);
  Hazard hazard = find_definition(definitions(), component)->connection->recovery->asked;
  if (!is_barred_by(hazard, *fault.kind, found, attached_.survey.accepted)) return {};
  const Result<void> answer = connected_in(platform_, component).check_recovery(Deadline::in(kPeerCheck));
  if (answer) return {};
  hazard.fact = answer.error().message();
  return fail(answer.error().kind(), "{}: {}", fault.name(), explain_hazards({hazard}, found));
}

// A server's own settings can override what the objects of the cluster show.
Result<void> BlastRadius::ask_about_commits(const language::FaultEntry& fault) {
  const FoundComponent& found = *attached_.find(component_hit_by(fault));
  const Hazard hazard{
      .risk = risk::kLostCommits,
      .fact = "the server says that commits wait for no standby, so a failover can lose those of any client",
      .fix = "make commits synchronous",
      .spares_switchover = true};
  // Without a cluster manager nothing fails over.
  if (found.manager.empty() || !is_barred_by(hazard, *fault.kind, found, attached_.survey.accepted)) return {};
  if (!CHAMBER_TRY(platform_.component_of(found.component)->commits_asynchronously(Deadline::in(kPeerCheck))))
    return {};
  return fail(ErrorKind::kInput, "{}: {}", fault.name(), explain_hazards({hazard}, found));
}

std::vector<const language::FaultEntry*> BlastRadius::with_overlapping(const language::FaultEntry& first) const {
  std::vector<const language::FaultEntry*> faults{&first};
  Duration end = first.end();
  for (const language::FaultEntry* const other : planned_) {
    if (other == &first || component_hit_by(*other) != component_hit_by(first)) continue;
    if (*other->at < *first.at || *other->at >= end) continue;
    faults.push_back(other);
    end = std::max(end, other->end());
  }
  return faults;
}

Result<void> BlastRadius::check_admission(const language::FaultEntry& fault, const std::string& node) {
  const std::string component = component_hit_by(fault);
  const attach::RecoveryEvidence evidence = CHAMBER_TRY(fresh_evidence());
  const std::vector<const language::FaultEntry*> faults = with_overlapping(fault);
  for (const language::FaultEntry* const one : faults) CHAMBER_CHECK(check_evidence(*one, evidence));
  const std::string why = why_no_node_to_spare(*evidence.of(*attached_.find(component)), attached_.survey.accepted);
  if (!why.empty()) return fail(ErrorKind::kUnavailable, "{}", why);
  CHAMBER_CHECK(check_peers(component, node));
  for (const language::FaultEntry* const one : faults) CHAMBER_CHECK(ask_servers(*one));
  return ask_about_commits(fault);
}

Result<void> BlastRadius::check_protections(const language::Plan& plan) {
  // A fault itself can silence the servers or remove the only pod, so only a definite answer counts.
  const auto definite = [](const Result<void>& answer) {
    return answer || answer.error().kind() == ErrorKind::kInput ? answer : Result<void>();
  };
  std::optional<attach::RecoveryEvidence> evidence;
  if (!plan.faults.empty() && now() - evidence_read_ >= kBetweenEvidence) {
    evidence_read_ = now();
    evidence = CHAMBER_TRY(fresh_evidence());
  }
  std::map<std::string, const language::FaultEntry*> worst;  // by component
  for (const language::FaultEntry& fault : plan.faults) {
    const language::FaultEntry*& known = worst[component_hit_by(fault)];
    if (known == nullptr || direct_consequence(*fault.kind) > direct_consequence(*known->kind)) known = &fault;
    if (evidence) CHAMBER_CHECK(definite(check_evidence(fault, *evidence)));
  }
  for (const auto& [component, fault] : worst) CHAMBER_CHECK(definite(ask_servers(*fault)));
  return {};
}

std::string BlastRadius::why_exhausted() {
  const std::lock_guard lock(mutex_);
  return why_exhausted_;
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
  if (armed) {
    const std::lock_guard lock(mutex_);
    affected_.at(component_hit_by(fault)).is_admitted = true;
    last_fault_[node] = fault.name();
    return {};
  }
  release(fault);
  if (armed.error().kind() == ErrorKind::kInput) conditions_.stop(armed.error().message());
  return armed;
}

Result<void> BlastRadius::arm(const language::FaultEntry& fault, const std::string& node, const Wait& wait,
                              bool is_first) {
  const std::string uid = CHAMBER_TRY(substrate_.pods()->uid(node));
  std::set<fault_agent::Kind> kinds;
  for (const language::FaultEntry* const one : is_first ? with_overlapping(fault) : std::vector{&fault})
    std::ranges::copy(fault_containers(*one->kind), std::inserter(kinds, kinds.end()));
  const Result<void> started = substrate_.agents().start(node, {kinds.begin(), kinds.end()}, stop_);
  if (!started && (started.error().kind() == ErrorKind::kInput || started.error().kind() == ErrorKind::kHarness)) {
    const std::lock_guard lock(mutex_);
    why_exhausted_ = started.error().message();
    return fail(ErrorKind::kInput, "{}", why_exhausted_);
  }
  CHAMBER_CHECK(started);
  // The first fault may have started an election, during which no peer is healthy. check_protections() goes on.
  if (is_first) CHAMBER_CHECK(eventually(wait, [&] { return check_admission(fault, node); }));
  if (stop_.stop_requested()) return fail(ErrorKind::kInterrupted, "the run was stopped");
  if (replaces_pod(*fault.kind))
    substrate_.agents().end(node, {fault_agent::Kind::kNetwork, fault_agent::Kind::kProcesses});
  substrate_.pods()->aim_at(node, uid);
  return {};
}

void BlastRadius::release(const language::FaultEntry& fault) {
  const std::string component = component_hit_by(fault);
  // An operator demotes a primary by restarting its container, which ends well after the switchover.
  const bool is_demotion = !fault.target && !attached_.find(component)->manager.empty();
  const Duration rejoins = is_demotion ? platform_.component_of(component)->healing_time() : Duration::zero();
  const std::lock_guard lock(mutex_);
  Affected& affected = affected_.at(component);
  if (--affected.faults > 0) return;
  const bool was_demoted = is_demotion && affected.is_admitted;
  affected.is_admitted = false;
  substrate_.set_target(affected.node, false);
  seen_[affected.node] = {.changes = seen_[affected.node].changes + 1,
                          .rejoins_by = was_demoted ? now() + rejoins : Instant(),
                          .may_restart = was_demoted};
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
  if (seen.uid.empty()) seen = {changes, pod.uid, pod.restarts, now(), seen.rejoins_by, seen.may_restart};
  const bool is_rejoining = now() < seen.rejoins_by;
  if (is_rejoining && seen.may_restart && pod.restarts > seen.restarts) {
    seen.may_restart = false;
    ++seen.restarts;
  }
  if (pod.is_ready || is_rejoining) seen.last_ready = now();
  const char* problem = nullptr;
  if (now() - seen.last_ready >= kLongestUnready) problem = "is not ready";
  if (pod.restarts != seen.restarts) problem = "has restarted";
  if (pod.uid.empty() || pod.uid != seen.uid || pod.is_deleted) problem = "was deleted";
  if (problem == nullptr) return {};
  if (const auto hit = last_fault_.find(node); hit != last_fault_.end())
    return fail(ErrorKind::kSystem, "the pod {} {} after the fault {}", substrate_.pods()->pod_name(node), problem,
                hit->second);
  return fail(ErrorKind::kSystem, "the pod {} {}, and no fault of this run hit it", substrate_.pods()->pod_name(node),
              problem);
}

Result<void> BlastRadius::check_other_nodes() {
  for (const NodeSpec& node : substrate_.nodes()) CHAMBER_CHECK(check_node(node.name));
  return {};
}

}  // namespace chamber
