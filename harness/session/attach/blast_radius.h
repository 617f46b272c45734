// Limits faults to one node of each component, and notices when any other node fails.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "fixtures/substrates/attach/substrate/attached_substrate.h"
#include "harness/base/eventually.h"
#include "harness/session/attach/attached_platform.h"
#include "harness/session/attach/stop_conditions.h"
#include "scenarios/runner/runner.h"

namespace chamber {

// Everything that it is given must outlive it.
class BlastRadius final : public SafetyGuard {
 public:
  BlastRadius(const AttachedPlatform& attached, Platform& platform, attach::AttachedSubstrate& substrate,
              StopConditions& conditions, std::stop_token stop)
      : attached_(attached),
        platform_(platform),
        substrate_(substrate),
        conditions_(conditions),
        stop_(std::move(stop)) {}

  // Before the load. It refuses what can be refused now, and starts the fault containers in the pods that the faults
  // would hit now, so that most faults are on time. The plan must outlive this.
  Result<void> prepare(const language::Plan& plan);

  // It waits until no other node of the component has a fault, all others are healthy, and the PodDisruptionBudget has
  // room. It stops the run when recovery is no longer shown, or when the pod takes no more fault containers. The first
  // fault on a node does this work for those that overlap with it, so that they are on time.
  Result<void> admit(const language::FaultEntry& fault, const std::vector<std::string>& nodes, Instant latest) override;
  void release(const language::FaultEntry& fault) override;
  [[nodiscard]] std::string why_stopped() const override { return conditions_.why_stopped(); }

  // The stop condition: the pod of a node that no fault hits is replaced, restarts, or is not ready for 10 s. A primary
  // that its cluster manager has demoted gets its healing time first.
  Result<void> check_other_nodes();
  // The stop condition: recovery from a fault of the plan is no longer shown. One thread.
  Result<void> check_protections(const language::Plan& plan);
  // Why the cluster takes no more fault containers. Empty when it has refused none.
  [[nodiscard]] std::string why_exhausted();

 private:
  struct Affected {
    std::string node;
    int faults = 0;
    bool is_admitted = false;  // the first of them
  };
  struct Seen {
    std::uint64_t changes = 0;  // how often a fault on it began or ended
    std::string uid = {};       // empty: not looked at since
    int restarts = 0;
    Instant last_ready = now();
    Instant rejoins_by = {};  // until then it may restart once and be unready
    bool may_restart = false;
  };
  Result<std::string> only_target(const language::FaultEntry& fault, std::vector<std::string> nodes);
  // Whether it is the first fault on the node.
  Result<bool> reserve(const std::string& component, const std::string& node);
  // Of all listed namespaces, because a seal, an operator or a dependent server may be in any of them.
  Result<attach::RecoveryEvidence> fresh_evidence() const;
  // These give kInput for a missing protection, and another error when there is no answer now.
  Result<void> check_evidence(const language::FaultEntry& fault, const attach::RecoveryEvidence& evidence) const;
  Result<void> ask_servers(const language::FaultEntry& fault);
  Result<void> ask_about_commits(const language::FaultEntry& fault);
  // This fault, and those that start on its component before all of them have ended.
  [[nodiscard]] std::vector<const language::FaultEntry*> with_overlapping(const language::FaultEntry& first) const;
  Result<void> check_admission(const language::FaultEntry& fault, const std::string& node);
  Result<void> check_peers(const std::string& component, const std::string& node);
  Result<void> arm(const language::FaultEntry& fault, const std::string& node, const Wait& wait, bool is_first);
  Result<void> check_node(const std::string& node);
  [[nodiscard]] bool is_affected(const std::string& node) const;

  const AttachedPlatform& attached_;
  Platform& platform_;
  attach::AttachedSubstrate& substrate_;
  StopConditions& conditions_;
  const std::stop_token stop_;
  std::vector<const language::FaultEntry*> planned_;  // by their start
  std::mutex mutex_;
  std::map<std::string, Affected> affected_;       // by component
  std::map<std::string, Seen> seen_;               // by node
  std::map<std::string, std::string> last_fault_;  // by node
  std::string why_exhausted_;
  Instant evidence_read_ = now();  // by check_protections()
};

}  // namespace chamber
