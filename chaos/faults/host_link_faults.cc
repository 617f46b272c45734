#include <algorithm>
#include <utility>

#include "chaos/faults/link_faults.h"
#include "chaos/faults/node_fault.h"
#include "harness/base/eventually.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

constexpr Duration kOpen = std::chrono::seconds(1);
// A connection that gets nowhere for so long is cut: a SYN that is lost stays lost.
constexpr Duration kCut = milliseconds(250);
// One of many that are tried until a packet of theirs is lost.
constexpr Duration kTry = milliseconds(50);

// Between the Kubernetes nodes that the targets are on and the others, when it starts.
class HostLinkFault final : public NodeFault {
 public:
  HostLinkFault(ActionRequest request, Substrate& substrate)
      : NodeFault(std::move(request), substrate), hosts_(*substrate.hosts()), links_(hosts_.links()) {}

  Result<void> apply() override {
    link_ = CHAMBER_TRY(link_rule(request_));
    CHAMBER_CHECK(choose());
    Result<void> outcome;
    if (direction() != "in") outcome = cut(targets_, others_);
    if (outcome && direction() != "out") outcome = cut(others_, targets_);
    if (outcome) return {};
    // Half a fault is none.
    if (const auto undone = undo(); !undone) outcome = std::move(outcome).context(undone.error().message());
    return outcome;
  }

  Result<std::string> prove(const std::stop_token& stop) override {
    if (ids_.empty()) return fail(ErrorKind::kSystem, "no link was affected");
    std::uint64_t lost = 0;
    std::vector<std::string> links;
    for (const Way& way : ways_) {
      lost += CHAMBER_TRY(lost_on(way, stop));
      links.push_back(way.from + " > " + way.to);
    }
    std::string proof =
        proof_prefix_ + fmt::format("{} packets lost between Kubernetes nodes: {}", lost, fmt::join(links, ", "));
    for (const std::string& host : targets_) {
      const std::vector<std::string> nodes = CHAMBER_TRY(hosts_.nodes_on(host));
      proof += fmt::format("; {} has {}", host, pods_text(nodes));
    }
    if (!link_.drop) return proof;
    for (const PodWay& way : pod_ways_) {
      const auto tried = substrate_.links()->connect_time(way.from, way.to, way.port, Deadline::in(kCut));
      if (tried) return fail(ErrorKind::kSystem, "{} still reaches port {} of {}", way.from, way.port, way.to);
      if (tried.error().kind() != ErrorKind::kTimeout) {
        return fail(ErrorKind::kSystem, "{} to port {} of {}: {}", way.from, way.port, way.to, tried.error());
      }
      proof += fmt::format("; {} connected to {}:{} in {} before the fault, and now cannot within {}", way.from, way.to,
                           way.port, human(way.before), human(kCut));
    }
    return proof;
  }

  Result<void> undo() override {
    Result<void> outcome;
    std::erase_if(ids_, [&](LinkFaultId id) {
      Result<void> removed = links_.remove(id);
      if (!removed && outcome) outcome = removed;
      return removed.ok();
    });
    return outcome;
  }

 private:
  struct Way {
    std::string from;
    std::string to;
    std::uint64_t lost_before;
  };
  // Between pods that are on two Kubernetes nodes.
  struct PodWay {
    std::string from;
    std::string to;
    std::uint16_t port;
    Duration before;
  };

  Result<void> choose() {
    const ScopedHosts scoped = CHAMBER_TRY(workers_in_scope(substrate_, request_));
    targets_ = scoped.names;
    proof_prefix_ = scoped.proof_prefix;
    others_ = CHAMBER_TRY(other_end());
    std::erase_if(others_, [&](const std::string& host) { return std::ranges::contains(targets_, host); });
    if (others_.empty()) {
      return fail(ErrorKind::kUnavailable, "{}: there is no other Kubernetes node on the other side", describe());
    }
    for (const std::string& target : targets_) {
      for (const std::string& other : others_) {
        if (direction() != "in") CHAMBER_CHECK(choose_way(target, other));
        if (direction() != "out") CHAMBER_CHECK(choose_way(other, target));
      }
    }
    return {};
  }

  Result<std::vector<std::string>> other_end() {
    if (request_.others.empty()) return hosts_.all();
    return CHAMBER_TRY(hosts_in_scope(substrate_, request_, request_.others)).names;
  }

  Result<void> choose_way(const std::string& from, const std::string& to) {
    if (const auto open = links_.connect_time(from, to, hosts_.port(), Deadline::in(kOpen)); !open) {
      return fail(ErrorKind::kSystem, "{} did not reach {} before either: {}", from, to, open.error());
    }
    ways_.push_back({from, to, links_.counters(from, to).dropped});
    if (link_.drop) CHAMBER_CHECK(choose_pods(from, to));
    return {};
  }

  // Two that may talk to each other, which nodes of one component may.
  Result<void> choose_pods(const std::string& from, const std::string& to) {
    const std::vector<std::string> here = CHAMBER_TRY(hosts_.nodes_on(from));
    const std::vector<std::string> there = CHAMBER_TRY(hosts_.nodes_on(to));
    for (const NodeSpec& sender : substrate_.nodes()) {
      for (const NodeSpec& receiver : substrate_.nodes()) {
        if (!std::ranges::contains(here, sender.name) || !std::ranges::contains(there, receiver.name) ||
            receiver.ports.empty())
          continue;
        if (sender.component != receiver.component) continue;
        const std::uint16_t port = receiver.ports.front().number;
        const auto took = substrate_.links()->connect_time(sender.name, receiver.name, port, Deadline::in(kCut));
        if (!took) continue;
        pod_ways_.push_back({sender.name, receiver.name, port, *took});
        return {};
      }
    }
    return {};
  }

  Result<void> cut(const std::vector<std::string>& from, const std::vector<std::string>& to) {
    ids_.push_back(CHAMBER_TRY(links_.apply(from, to, link_, request_.time_to_live)));
    return {};
  }

  Result<std::uint64_t> lost_on(const Way& way, const std::stop_token& stop) {
    const bool all = link_.drop;
    const int tries = all ? 1 : tries_to_lose_one(link_.loss);
    for (int i = 0; i < tries && !stop.stop_requested(); ++i) {
      const bool through = links_.connect_time(way.from, way.to, hosts_.port(), Deadline::in(all ? kCut : kTry)).ok();
      if (all && through) return fail(ErrorKind::kSystem, "{} still reaches {}", way.from, way.to);
      const std::uint64_t lost = links_.counters(way.from, way.to).dropped;
      if (lost > way.lost_before) return lost - way.lost_before;
    }
    return fail(ErrorKind::kSystem, "no packet from {} to {} was lost in {} connections", way.from, way.to, tries);
  }

  Hosts& hosts_;
  Links& links_;
  LinkRule link_;
  std::string proof_prefix_;
  std::vector<std::string> targets_;  // Kubernetes nodes, and the others
  std::vector<std::string> others_;
  std::vector<Way> ways_;
  std::vector<PodWay> pod_ways_;
  std::vector<LinkFaultId> ids_;
};

}  // namespace

std::vector<ActionDefinition> host_link_faults() {
  const spec::ParameterSpec to = {
      .name = "to",
      .type = spec::ParameterType::kTarget,
      .doc =
          "The target whose Kubernetes nodes are at the other end. The default is all other "
          "nodes, including the control plane."};
  return {
      {{.name = "partition_node",
        .doc = "Partitions the target's Kubernetes node from the others. Only the load still reaches its pods.",
        .parameters = {to, link_direction(), host_scope()},
        .takes_kubernetes_node = true,
        .requirements = {{Capability::kPods}},
        .stops_service = true,
        .why_no_findings = language::never_has_findings,
        .effects = {.silences = true, .on_links = true}},
       on_substrate<HostLinkFault, &Substrate::pods, &Substrate::hosts>},
      {{.name = "loss_node",
        .doc = "Drops a share of the packets between the target's Kubernetes node and the others, except those of the "
               "load.",
        .parameters = {lost_share(), to, link_direction(), host_scope()},
        .takes_kubernetes_node = true,
        .requirements = {{Capability::kPods}},
        .why_no_findings = language::never_has_findings,
        .effects = {.on_links = true}},
       on_substrate<HostLinkFault, &Substrate::pods, &Substrate::hosts>}};
}

}  // namespace chamber
