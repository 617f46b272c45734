#include <algorithm>
#include <map>
#include <thread>

#include "chaos/faults/node_fault.h"
#include "chaos/faults/start_failure.h"
#include "harness/base/eventually.h"

namespace chamber {
namespace {

// What a busy machine takes to end or make a pod, besides the pod's grace period.
constexpr Duration kSuccessor = std::chrono::seconds(60);
constexpr Duration kEvictAgain = std::chrono::seconds(1);

class PodFault : public NodeFault {
 public:
  PodFault(ActionRequest request, Substrate& substrate)
      : NodeFault(std::move(request), substrate), pods_(*substrate.pods()) {}

  // Their successors are waited for and started: a pod that went has done its harm when another is in its place.
  Result<void> apply() override {
    for (const std::string& node : request_.targets) {
      CHAMBER_CHECK(take(node));
      if (all_.back().ran.empty()) return fail(ErrorKind::kSystem, "nothing runs on {}", node);
    }
    CHAMBER_CHECK(ask());
    return start_successors();
  }

  Result<std::string> prove(const std::stop_token&) override {
    std::string proof;
    for (const Gone& pod : all_) {
      const std::string uid = CHAMBER_TRY(pods_.uid(pod.node));
      if (!proof.empty()) proof += "; ";
      if (pod.goes && uid == pod.uid) return fail(ErrorKind::kSystem, "{} is still the pod {}", pod.node, uid);
      if (!pod.goes && uid != pod.uid) return fail(ErrorKind::kSystem, "{} was refused to go, and went", pod.node);
      proof += pod.goes ? fmt::format("{}: pod {} replaced by {}", pod.node, pod.uid, uid)
                        : fmt::format("{}: refused by its PodDisruptionBudget, still pod {}", pod.node, uid);
    }
    if (all_.empty()) return fail(ErrorKind::kSystem, "nothing was asked to go");
    return proof;
  }

  Result<void> undo() override { return {}; }

  [[nodiscard]] std::vector<std::string> restarted() const override {
    std::vector<std::string> nodes;
    for (const Gone& pod : all_) {
      if (pod.goes) nodes.push_back(pod.node);
    }
    return nodes;
  }

 protected:
  struct Gone {
    std::string node;
    std::string uid;  // before
    std::vector<std::string> ran;
    bool goes = false;
  };

  // Asks each of all() to go, and says who does.
  virtual Result<void> ask() = 0;
  Result<void> take(const std::string& node) {
    all_.push_back({.node = node, .uid = CHAMBER_TRY(pods_.uid(node)), .ran = running_processes(substrate_, node)});
    return {};
  }
  Result<void> start_successors() {
    Result<void> outcome;  // a pod that does not come must not keep the others down
    for (const Gone& pod : all_) {
      if (!pod.goes) continue;
      Result<void> started = pods_.await_successor(pod.node, pod.uid, Deadline::in(kSuccessor), request_.stop);
      if (started) started = start_again(substrate_, pod.node, pod.ran);
      if (outcome) outcome = std::move(started);
    }
    return as_start_failure(std::move(outcome));
  }
  [[nodiscard]] std::vector<Gone>& all() { return all_; }
  [[nodiscard]] const std::vector<Gone>& all() const { return all_; }
  [[nodiscard]] Pods& pods() const { return pods_; }

 private:
  Pods& pods_;
  std::vector<Gone> all_;
};

class DeletePod final : public PodFault {
 public:
  using PodFault::PodFault;

 private:
  Result<void> ask() override {
    for (Gone& pod : all()) {
      CHAMBER_CHECK(pods().remove(pod.node));
      pod.goes = true;
    }
    return {};
  }
};

class EvictPod final : public PodFault {
 public:
  using PodFault::PodFault;

  [[nodiscard]] std::vector<CheckedGuarantee> findings() const override {
    const auto went = std::count_if(all().begin(), all().end(), [](const Gone& pod) { return pod.goes; });
    return {{"no more pods are evicted than the PodDisruptionBudget lets go", went <= may_go_,
             fmt::format("{} of {} went, {} might", went, all().size(), may_go_)}};
  }

 private:
  // All of one component: one budget holds for them.
  Result<void> ask() override {
    may_go_ = CHAMBER_TRY(pods().may_go(all().front().node));
    for (Gone& pod : all()) pod.goes = CHAMBER_TRY(pods().evict(pod.node));
    return {};
  }

  int may_go_ = 0;
};

class Cordon : public PodFault {
 public:
  using PodFault::PodFault;

  Result<void> apply() override {
    const std::vector<std::string> nodes =
        has_zone_scope(request_) ? request_.targets : std::vector{request_.targets.front()};
    scoped_ = CHAMBER_TRY(hosts_in_scope(substrate_, request_, nodes));
    for (const std::string& host : cordoned()) CHAMBER_CHECK(hosts().cordon(host, request_.time_to_live));
    return ask();
  }

  Result<std::string> prove(const std::stop_token&) override {
    if (cordoned().empty()) return fail(ErrorKind::kSystem, "no Kubernetes node was cordoned");
    for (const std::string& host : cordoned()) {
      if (!CHAMBER_TRY(hosts().is_cordoned(host))) return fail(ErrorKind::kSystem, "{} takes pods", host);
    }
    return fmt::format("{}Kubernetes says that {} {} no pods", scoped_.proof_prefix, fmt::join(cordoned(), " and "),
                       cordoned().size() == 1 ? "takes" : "take");
  }

  Result<void> undo() override {
    for (const std::string& host : cordoned()) CHAMBER_CHECK(hosts().uncordon(host));
    return start_successors();
  }

 protected:
  Result<void> ask() override { return {}; }
  [[nodiscard]] const std::vector<std::string>& cordoned() const { return scoped_.names; }
  [[nodiscard]] Hosts& hosts() const { return *substrate_.hosts(); }

 private:
  ScopedHosts scoped_;
};

class Drain final : public Cordon {
 public:
  using Cordon::Cordon;

  Result<std::string> prove(const std::stop_token& stop) override {
    std::string proof = CHAMBER_TRY(Cordon::prove(stop));
    for (const Gone& pod : all()) {
      const auto uid = pods().uid(pod.node);
      const bool same = uid && *uid == pod.uid;
      if (same == pod.goes) {
        return fail(ErrorKind::kSystem, "{} was {}, and is {}", pod.node, pod.goes ? "evicted" : "refused to go",
                    same ? "still there" : "gone");
      }
      if (pod.goes && uid) {
        const std::string host = CHAMBER_TRY(pods().host_of(pod.node));
        if (std::ranges::contains(cordoned(), host))
          return fail(ErrorKind::kSystem, "{} is on {} again", pod.node, host);
      }
      proof += fmt::format("; {} {}", pod.node, pod.goes ? "evicted" : "refused by its PodDisruptionBudget");
    }
    retries_ = std::jthread([this](const std::stop_token& ended) {
      while (sleep_until(now() + kEvictAgain, ended)) evict_refused();
    });
    return proof;
  }

  Result<void> undo() override {
    retries_ = {};
    return Cordon::undo();
  }

  [[nodiscard]] std::vector<CheckedGuarantee> findings() const override {
    std::vector<CheckedGuarantee> all_findings;
    for (const auto& [component, allowed] : may_go_) {
      int went = 0;
      std::string later;
      for (const Gone& pod : all()) {
        if (component_of(pod.node) != component) continue;
        if (const auto retry = retried_.find(pod.node); retry != retried_.end()) {
          later += fmt::format("; {} {}", pod.node, retry->second);
        } else if (pod.goes) {
          ++went;
        }
      }
      all_findings.push_back({"a drain takes no more than the PodDisruptionBudget lets go", went <= allowed,
                              fmt::format("of {} {} went, {} might{}", component, went, allowed, later)});
    }
    return all_findings;
  }

 private:
  [[nodiscard]] std::string component_of(const std::string& node) const {
    for (const NodeSpec& spec : substrate_.nodes()) {
      if (spec.name == node) return spec.component;
    }
    return "";
  }

  Result<void> ask() override {
    for (const std::string& host : cordoned()) {
      for (const std::string& node : CHAMBER_TRY(hosts().nodes_on(host))) {
        const std::string component = component_of(node);
        // Its volume ties the cell's Prometheus to this Kubernetes node, so it would miss the drain that it is to see.
        const bool is_watching = component == "metrics";  // house: it stands for the team's monitoring
        if (is_watching && !std::ranges::contains(request_.targets, node)) continue;
        CHAMBER_CHECK(take(node));
        if (!may_go_.contains(component)) may_go_[component] = CHAMBER_TRY(pods().may_go(node));
      }
    }
    for (Gone& pod : all()) pod.goes = CHAMBER_TRY(pods().evict(pod.node));
    for (const Gone& pod : all()) {
      if (pod.goes) CHAMBER_CHECK(pods().await_gone(pod.node, pod.uid, Deadline::in(kSuccessor), request_.stop));
    }
    return {};
  }

  // As `kubectl drain` does. An operator protects its primary until it has moved the role.
  void evict_refused() {
    for (Gone& pod : all()) {
      if (pod.goes) continue;
      const Result<bool> evicted = evict_if_same(pod);
      pod.goes = evicted.value_or(false);
      if (pod.goes) retried_[pod.node] = "was evicted after " + human(now() - began_);
      if (!evicted) retried_[pod.node] = "could not be evicted: " + evicted.error().message();
    }
  }

  Result<bool> evict_if_same(const Gone& pod) {
    if (CHAMBER_TRY(pods().uid(pod.node)) != pod.uid) return false;
    return pods().evict(pod.node);
  }

  Instant began_ = now();
  std::map<std::string, int> may_go_;           // of each component, before
  std::map<std::string, std::string> retried_;  // what became of each pod that was refused at first
  std::jthread retries_;                        // from the proof until undo(); meanwhile nothing else uses the members
};

}  // namespace

std::vector<ActionDefinition> pod_faults() {
  using std::chrono::seconds;
  return {{{.name = "delete_pod",
            .doc = "Deletes the pod. Kubernetes creates a new one with the same name.",
            .lasting = language::Lasting::kNo,
            .requirements = {{Capability::kPods}, {Capability::kStablePodNames, kOfSubject}},
            .stops_service = true,
            .why_no_findings = language::never_has_findings,
            .effects = {.ends_processes = true, .replaces_pod = true}},
           on_substrate<DeletePod, &Substrate::pods>,
           RandomRanges{seconds(0), seconds(0), seconds(45), 1, 2}},
          {{.name = "evict_pod",
            .doc = "Evicts the pods through the Eviction API, which their PodDisruptionBudget may refuse. Kubernetes "
                   "replaces them.",
            .lasting = language::Lasting::kNo,
            .requirements = {{Capability::kPods}, {Capability::kStablePodNames, kOfSubject}},
            .stops_service = true,
            .effects = {.ends_processes = true, .replaces_pod = true}},
           on_substrate<EvictPod, &Substrate::pods>},
          {{.name = "cordon",
            .doc = "Cordons the target's Kubernetes node, so that no pod is scheduled on it.",
            .parameters = {host_scope()},
            .requirements = {{Capability::kPods}},
            .why_no_findings = language::never_has_findings},
           on_substrate<Cordon, &Substrate::pods, &Substrate::hosts>},
          {{.name = "drain",
            .doc = "Cordons the target's Kubernetes node and evicts its pods. An eviction that a PodDisruptionBudget "
                   "refuses is repeated until the fault ends.",
            .parameters = {host_scope()},
            .requirements = {{Capability::kPods}, {Capability::kStablePodNames}},
            .stops_service = true,
            .effects = {.replaces_pod = true}},
           on_substrate<Drain, &Substrate::pods, &Substrate::hosts>}};
}

}  // namespace chamber
