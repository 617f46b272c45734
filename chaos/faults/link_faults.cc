#include "chaos/faults/link_faults.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "chaos/faults/api_faults.h"
#include "harness/base/eventually.h"
#include "harness/cell/operator_node.h"
#include "harness/cell/target_list.h"
#include "scenarios/language/fault_port.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

// From which node to which port of which node a link fault is tried.
struct Probe {
  std::string from;
  std::string to;
  std::uint16_t port;
};

class LinkHarm : public NodeFault {
 public:
  LinkHarm(ActionRequest request, Substrate& substrate, const LinkRule& link, std::vector<Probe> probes,
           bool with_api_server)
      : NodeFault(std::move(request), substrate),
        link_(link),
        links_(*substrate.links()),
        probes_(std::move(probes)),
        with_api_server_(with_api_server) {
    if (link.port == 0) return;
    for (Probe& probe : probes_) probe.port = link.port;
  }

  [[nodiscard]] std::string describe() const override { return NodeFault::describe() + on_port(); }

  Result<void> prepare() override {
    CHAMBER_CHECK(measure_before());
    is_prepared_ = true;
    return {};
  }

  Result<void> apply() override {
    if (!is_prepared_) CHAMBER_CHECK(measure_before());
    read_counters();
    std::vector<std::string> others = request_.others;
    if (with_api_server_) others.emplace_back(kApiServerEnd);
    if (direction() != "in") {
      ids_.push_back(CHAMBER_TRY(links_.apply(request_.targets, others, link_, request_.time_to_live)));
    }
    if (direction() != "out") {
      ids_.push_back(CHAMBER_TRY(links_.apply(others, request_.targets, link_, request_.time_to_live)));
    }
    return {};
  }

  Result<void> undo() override {
    for (const LinkFaultId id : std::exchange(ids_, {})) CHAMBER_CHECK(links_.remove(id));
    return {};
  }

 protected:
  virtual Result<void> measure_before() { return {}; }
  // Never ahead, because other faults count too.
  virtual void read_counters() {}
  [[nodiscard]] const std::vector<Probe>& probes() const { return probes_; }
  [[nodiscard]] LinkCounters counters(const std::string& from, const std::string& to) const {
    return link_.port == 0 ? links_.counters(from, to) : links_.port_counters(from, to, link_.port);
  }
  [[nodiscard]] std::string on_port() const { return link_.port == 0 ? "" : fmt::format(" on port {}", link_.port); }
  Result<Duration> try_way(const Probe& probe, Duration longest) {
    return links_.connect_time(probe.from, probe.to, probe.port, Deadline::in(longest));
  }

  [[nodiscard]] bool is_from_all() const { return with_api_server_; }

  LinkRule link_;

 private:
  Links& links_;
  std::vector<Probe> probes_;
  bool with_api_server_;
  bool is_prepared_ = false;
  std::vector<LinkFaultId> ids_;
};

class Partition final : public LinkHarm {
 public:
  using LinkHarm::LinkHarm;

  Result<std::string> prove(const std::stop_token&) override {
    // A connection needs both directions, so a cut of either shows. The time is short: a SYN that is lost stays lost.
    constexpr Duration kLongest = milliseconds(250);
    for (const NodeSpec& node : substrate_.nodes()) {
      if (is_from_all() && link_.port == 0 && std::ranges::contains(request_.targets, node.name) &&
          !node.why_never_isolated.empty())
        return fail(ErrorKind::kSystem, "{} is not cut off: {}", node.name, node.why_never_isolated);
    }
    for (const Probe& probe : open_before_) {
      const auto tried = try_way(probe, kLongest);
      if (tried) return fail(ErrorKind::kSystem, "{} still reaches port {} of {}", probe.from, probe.port, probe.to);
      if (tried.error().kind() == ErrorKind::kTimeout) {
        return fmt::format("{} connected to {}:{} in {} before the fault, and now cannot within {}", probe.from,
                           probe.to, probe.port, human(way_before_), human(kLongest));
      }
    }
    return fail(ErrorKind::kSystem, "no link that was open before the cut could be tried");
  }

 private:
  Result<void> measure_before() override {
    for (const Probe& probe : probes()) {
      const auto took = try_way(probe, milliseconds(500));
      if (!took) continue;
      open_before_ = {probe};
      way_before_ = *took;
      return {};
    }
    return fail(ErrorKind::kSystem, "no link of {} was open before the cut", describe());
  }

  std::vector<Probe> open_before_;
  Duration way_before_{};
};

class Delay final : public LinkHarm {
 public:
  using LinkHarm::LinkHarm;

  Result<std::string> prove(const std::stop_token&) override {
    const int ways = direction() == "both" ? 2 : 1;
    const Duration least = std::max(Duration::zero(), link_.delay - link_.jitter) * ways;
    const Duration longest = least * 3 + std::chrono::seconds(1);
    Result<Duration> tried = shortest(probe_, longest);
    // Another fault may have closed the link since it was chosen.
    for (auto other = probes().begin(); !tried && other != probes().end(); ++other) {
      if (other->from == probe_.from && other->to == probe_.to) continue;
      tried = shortest(*other, longest);
      if (tried) probe_ = *other;
    }
    const Duration took = CHAMBER_TRY(std::move(tried));
    // A connection's round trip crosses the link once each way, so nothing is faster than the delay. How much slower it
    // became says less: what it took before has the machine's noise in it.
    if (took < least || took - before_ < least / 2) {
      return fail(ErrorKind::kSystem, "{} to {} took {} before and {} now, which is not {} longer", probe_.from,
                  probe_.to, human(before_), human(took), human(least));
    }
    return fmt::format("{} to {}:{} took {} before and {} now", probe_.from, probe_.to, probe_.port, human(before_),
                       human(took));
  }

 private:
  Result<void> measure_before() override {
    for (const Probe& probe : probes()) {
      const auto took = shortest(probe, milliseconds(500));
      if (!took) continue;
      probe_ = probe;
      before_ = *took;
      return {};
    }
    return fail(ErrorKind::kSystem, "no link of {} was open before the delay", describe());
  }
  // Of a few tries: a loaded machine makes one of them longer, and none shorter.
  Result<Duration> shortest(const Probe& probe, Duration longest) {
    constexpr int kProbes = 3;
    Duration least = CHAMBER_TRY(try_way(probe, longest));
    for (int i = 1; i < kProbes; ++i) least = std::min(least, CHAMBER_TRY(try_way(probe, longest)));
    return least;
  }

  Probe probe_;
  Duration before_{};
};

class Loss final : public LinkHarm {
 public:
  using LinkHarm::LinkHarm;

  Result<std::string> prove(const std::stop_token& stop) override {
    const int tries = tries_to_lose_one(link_.loss);
    for (int i = 0; i < tries && !stop.stop_requested(); ++i) {
      // Whether it got through does not matter; the link's own counter says what was dropped on the way.
      static_cast<void>(try_way(probe_, milliseconds(50)).ok());
      if (const std::uint64_t lost = dropped(); lost > dropped_before_)
        return fmt::format("{} packets lost{} between {} and {} after {} connections", lost, on_port(), probe_.from,
                           probe_.to, i + 1);
    }
    return fail(ErrorKind::kSystem, "no packet was lost in {} connections", tries);
  }

 private:
  Result<void> measure_before() override {
    if (probes().empty()) return fail(ErrorKind::kSystem, "no link of {} can be tried", describe());
    // A substrate may be able to connect from one side only.
    const auto open =
        std::ranges::find_if(probes(), [&](const Probe& one) { return try_way(one, milliseconds(500)).ok(); });
    if (open == probes().end() && link_.port != 0) return fail(ErrorKind::kSystem, "neither end listens{}", on_port());
    probe_ = open == probes().end() ? probes().front() : *open;
    return {};
  }
  void read_counters() override { dropped_before_ = dropped(); }

  [[nodiscard]] std::uint64_t dropped() const {
    return counters(probe_.from, probe_.to).dropped + counters(probe_.to, probe_.from).dropped;
  }

  Probe probe_;
  std::uint64_t dropped_before_ = 0;
};

// What is too much for the link waits for its turn or is dropped, which the link itself counts. It takes load to show.
class Thin final : public LinkHarm {
 public:
  using LinkHarm::LinkHarm;

  Result<std::string> prove(const std::stop_token& stop) override {
    std::string proof;
    CHAMBER_CHECK(eventually(
        {.what = "packets to wait for their turn", .deadline = Deadline::in(std::chrono::seconds(10)), .stop = stop},
        [&]() -> Result<void> {
          const LinkCounters seen = sum();
          const std::uint64_t held = seen.delayed - before_.delayed;
          if (held < kEnough) return fail(ErrorKind::kSystem, "{} waited", held);
          proof = fmt::format("{} packets{} waited for their turn and {} were dropped", held, on_port(),
                              seen.dropped - before_.dropped);
          return {};
        }));
    return proof;
  }

 private:
  static constexpr std::uint64_t kEnough = 10;

  void read_counters() override { before_ = sum(); }

  [[nodiscard]] LinkCounters sum() const {
    LinkCounters sum;
    for (const std::string& target : request_.targets) {
      for (const std::string& other : request_.others) {
        for (const LinkCounters& way : {counters(target, other), counters(other, target)}) {
          sum.delayed += way.delayed;
          sum.dropped += way.dropped;
        }
      }
    }
    return sum;
  }

  LinkCounters before_;
};

std::vector<Probe> probes_between(const ActionRequest& request, const Substrate& substrate) {
  std::vector<Probe> probes;
  if (std::ranges::contains(request.others, kKubernetesApi)) {
    for (const std::string& target : request.targets)
      probes.push_back({target, kKubernetesApi, ApiServer::kServicePort});
    return probes;
  }
  const auto add = [&](const std::vector<std::string>& from, const std::vector<std::string>& to) {
    for (const NodeSpec& spec : substrate.nodes()) {
      if (!std::ranges::contains(to, spec.name) || spec.ports.empty()) continue;
      for (const std::string& source : from) probes.push_back({source, spec.name, spec.ports.front().number});
    }
  };
  add(request.others, request.targets);
  add(request.targets, request.others);
  return probes;
}

// Zero without the parameter.
Result<std::uint16_t> port_of_fault(const ActionRequest& request, const Substrate& substrate) {
  if (!request.values.contains("port")) return std::uint16_t{0};
  const auto ports_of = [&](const std::vector<std::string>& nodes) {
    language::NamedPorts ports;
    for (const NodeSpec& spec : substrate.nodes()) {
      if (!std::ranges::contains(nodes, spec.name)) continue;
      for (const PortSpec& port : spec.ports) ports.emplace(port.name, port.number);
    }
    return ports;
  };
  return language::port_number(request.get_or<std::string>("port", ""), ports_of(request.targets),
                               ports_of(request.others));
}

template <typename T>
MadeAction on_links(ActionRequest full, Platform& platform) {
  Substrate& substrate = platform.substrate();
  CHAMBER_CHECK(require_part(substrate.links(), full, substrate).context(substrate.why_no_links()));
  bool with_api_server = false;
  if (full.others.empty()) {
    for (const NodeSpec& spec : substrate.nodes()) {
      if (spec.name == kOperatorNode) continue;  // an operator can still act, unless `to` names it
      if (!std::ranges::contains(full.targets, spec.name)) {
        full.others.push_back(spec.name);
      } else if (spec.api_uses.contains(ApiUse::kKeepsState)) {
        with_api_server = true;
      }
    }
  }
  if (full.get_or("with_clients", false) && substrate.pods() == nullptr &&
      !std::ranges::contains(full.others, "harness"))
    full.others.emplace_back("harness");
  if (full.others.empty()) return fail(ErrorKind::kInput, "{}: there is no node on the other side", full.name);
  for (const std::string& target : full.targets) {
    if (std::ranges::contains(full.others, target))
      return fail(ErrorKind::kInput, "{}: {} is on both sides", full.name, target);
  }
  LinkRule link = CHAMBER_TRY(link_rule(full));
  link.port = CHAMBER_TRY(port_of_fault(full, substrate));
  return with_api_evidence(std::make_unique<T>(full, substrate, link, probes_between(full, substrate), with_api_server),
                           full, *substrate.links());
}

}  // namespace

spec::ParameterSpec link_direction() {
  return {.name = "direction",
          .type = spec::ParameterType::kChoice,
          .doc = "Which packets.",
          .fallback = std::string("both"),
          .choices = {{"both", "To and from the target."},
                      {"out", "Packets that the target sends."},
                      {"in", "Packets that are sent to the target."}}};
}

spec::ParameterSpec lost_share() {
  return {
      .name = "share",
      .type = spec::ParameterType::kPercentage,
      .doc = "The share of packets that are dropped. On local the run's seed chooses them, on kind the kernel does.",
      .required = true};
}

Result<LinkRule> link_rule(const ActionRequest& request) {
  if (request.get_or("share", 1.0) <= 0) return fail(ErrorKind::kInput, "{}: share must be more than 0%", request.name);
  LinkRule link;
  link.delay = request.get_or("add", Duration::zero());
  link.jitter = request.get_or("jitter", Duration::zero());
  link.loss = request.get_or("share", 0.0);
  link.rate_bits_per_second = static_cast<std::uint64_t>(request.get_or<std::int64_t>("per_second", 0)) * 8;
  link.drop = link.delay == Duration::zero() && link.loss == 0 && link.rate_bits_per_second == 0;
  return link;
}

std::vector<ActionDefinition> link_faults() {
  using std::chrono::seconds;
  const spec::ParameterSpec to = {.name = "to",
                                  .type = spec::ParameterType::kTarget,
                                  .doc = "The other end of the links. The default is every other node of the cell."};
  const spec::ParameterSpec add = {.name = "add",
                                   .type = spec::ParameterType::kDuration,
                                   .doc = "The latency that is added to each packet.",
                                   .required = true,
                                   .bounds = language::between(std::chrono::milliseconds(1), std::chrono::seconds(60))};
  const spec::ParameterSpec jitter = {
      .name = "jitter",
      .type = spec::ParameterType::kDuration,
      .doc = "The maximum random deviation from that latency, chosen by the run's seed.",
      .fallback = Duration(0),
      .bounds = language::between(Duration(0), std::chrono::seconds(60))};
  const spec::ParameterSpec per_second = {.name = "per_second",
                                          .type = spec::ParameterType::kByteSize,
                                          .doc = "The bandwidth in each direction, such as 2MiB.",
                                          .required = true,
                                          .bounds = document::Bounds<std::int64_t>{1024, 1 << 30}};
  const spec::ParameterSpec port = {
      .name = "port",
      .type = spec::ParameterType::kPort,
      .doc = "Only packets from or to this port: a number, or a name such as patroni. The default is all packets."};
  const spec::ParameterSpec with_clients = {
      .name = "with_clients",
      .type = spec::ParameterType::kFlag,
      .doc =
          "The clients are cut off from the target too, as when its host is lost. On kind they are not, because the "
          "load shares its address with a Kubernetes node."};
  const spec::ParameterSpec direction = link_direction();
  const RandomParameter any_way{.name = "direction", .choices = {"both", "in", "out"}};
  return {{{.name = "partition",
            .doc = "Network partition: no packet passes between the target and the others.",
            .parameters = {to, direction, port, with_clients},
            .stops_service = true,
            .searched_with = {{}, {{"direction", "in"}}, {{"direction", "out"}}},
            .why_no_findings = language::never_has_findings,
            .effects = {.silences = true, .on_links = true},
            .verb = "partitioned"},
           on_links<Partition>,
           RandomRanges{seconds(4), seconds(12), seconds(15), 0, 3, {any_way}}},
          {{.name = "delay",
            .doc = "Network latency: packets are delayed.",
            .parameters = {add, jitter, to, direction, port},
            .requirements = {{Capability::kPacketDelay}},
            .searched_with = {{{"add", "300ms"}}},
            .why_no_findings = language::never_has_findings,
            .effects = {.on_links = true},
            .verb = "delayed the traffic of"},
           on_links<Delay>,
           RandomRanges{seconds(5), seconds(15), seconds(5), 2, 1, {{"add", "ms", 10, 80}, {"jitter", "ms", 0, 9}}}},
          {{.name = "loss",
            .doc = "Packet loss: a share of the packets is dropped.",
            .parameters = {lost_share(), to, direction, port},
            .searched_with = {{{"share", "30%"}}},
            .why_no_findings = language::never_has_findings,
            .effects = {.on_links = true}},
           on_links<Loss>,
           RandomRanges{seconds(5), seconds(15), seconds(5), 1, 1, {{"share", "%", 5, 25}, any_way}}},
          {{.name = "thin",
            .doc = "Bandwidth limit: only so many bytes per second pass.",
            .parameters = {per_second, to, direction, port},
            .requirements = {{Capability::kPacketDelay}},
            .why_no_findings = language::never_has_findings,
            .effects = {.on_links = true}},
           on_links<Thin>}};
}

int tries_to_lose_one(double share) {
  return static_cast<int>(std::min(5000.0, std::ceil(-9.0 / std::log10(1.0 - std::min(share, 0.999)))));
}

}  // namespace chamber
