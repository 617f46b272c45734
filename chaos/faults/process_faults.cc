#include "chaos/faults/process_faults.h"

#include <signal.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <span>

#include "chaos/faults/start_failure.h"
#include "harness/base/eventually.h"
#include "harness/cell/program_names.h"
#include "harness/cell/target_list.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

const NodeSpec* find_node(const Substrate& substrate, const std::string& name) {
  for (const NodeSpec& spec : substrate.nodes()) {
    if (spec.name == name) return &spec;
  }
  return nullptr;
}

// A server with a process for each connection has dozens.
std::string listed_processes(const std::vector<NodeProcess>& processes) {
  constexpr std::size_t kShown = 3;
  if (processes.size() <= kShown + 1) return fmt::format("{}", fmt::join(processes, ", "));
  return fmt::format("{} and {} more", fmt::join(std::span(processes).first(kShown), ", "), processes.size() - kShown);
}

std::string ended_on(const std::string& node, const std::vector<NodeProcess>& processes) {
  if (processes.size() != 1) {
    return fmt::format("{} processes are gone from {} (by PID and program: {})", processes.size(), node,
                       listed_processes(processes));
  }
  return fmt::format("{} (PID {}) is gone from {}", processes.front().program, processes.front().id, node);
}

// A fault on a node where nothing runs would prove itself without any effect, unless it keeps the node down for longer.
Result<void> require_running_or_down(Substrate& substrate, const std::string& node) {
  if (substrate.processes().is_down(node) || !running_processes(substrate, node).empty()) return {};
  return fail(ErrorKind::kSystem, "nothing runs on {}", node);
}

// It holds its targets from apply() until undo().
class HoldingFault : public NodeFault {
 public:
  using NodeFault::NodeFault;

  Result<void> apply() final {
    for (const std::string& node : request_.targets) CHAMBER_CHECK(require_running_or_down(substrate_, node));
    Result<void> done = hold_and_inject();
    if (done) return done;
    const Result<void> undone = undo();
    return undone ? done : std::move(done).context(undone.error().message());
  }

  // A node that does not start must not keep the others down.
  Result<void> undo() final {
    const Result<void> removed = remove();
    Result<void> all;
    for (const std::string& node : request_.targets) {
      Result<void> started = release_node(substrate_, node);
      if (all || (!started && started.error().kind() == ErrorKind::kHarness)) all = std::move(started);
    }
    return removed ? as_start_failure(std::move(all)) : removed;
  }

 private:
  virtual Result<void> hold_and_inject() = 0;
  virtual Result<void> remove() { return {}; }
};

// Kubernetes restarts a team's container during the fault. It is then frozen, or its pod refuses all traffic.
Result<void> verify_down(Substrate& substrate, const std::string& node) {
  const NodeSpec* const spec = find_node(substrate, node);
  if (spec == nullptr || !spec->found) {
    const std::vector<std::string> running = running_processes(substrate, node);
    if (running.empty()) return {};
    return fail(ErrorKind::kSystem, "{} runs {} again", node, fmt::join(running, ", "));
  }
  if (spec->ports.empty() || substrate.links() == nullptr || !substrate.processes().stopped_in(node).empty()) return {};
  if (!substrate.links()->connect_time("harness", node, spec->ports.front().number, Deadline::in(milliseconds(100))))
    return {};
  return fail(ErrorKind::kSystem, "{} accepts connections again", node);
}

class EndingFault : public HoldingFault {
 public:
  using HoldingFault::HoldingFault;

  [[nodiscard]] std::vector<std::string> restarted() const final { return request_.targets; }

  Result<void> verify_in_effect() final {
    for (const std::string& node : request_.targets) CHAMBER_CHECK(verify_down(substrate_, node));
    return {};
  }

 protected:
  void hold_targets() {
    for (const std::string& node : request_.targets) {
      hold_down(substrate_, node);
      died_[node] = substrate_.processes().processes_in(node);
    }
  }

  Result<void> kill_targets() {
    for (const std::string& node : request_.targets) CHAMBER_CHECK(substrate_.processes().signal_all(node, SIGKILL));
    return {};
  }

  Result<std::string> prove_gone(const std::string& node) {
    // Kubernetes may just be starting a team's container again, whose first process is frozen a moment later.
    const Wait wait{"the processes of " + node + " to be gone", Deadline::in(std::chrono::seconds(1))};
    CHAMBER_CHECK(eventually(wait, [&]() -> Result<void> {
      const auto left = substrate_.processes().processes_in(node);
      return left.empty() ? Result<void>() : fail(ErrorKind::kSystem, "{} still runs {}", node, listed_processes(left));
    }));
    return died_[node].empty() ? node + " stays down" : ended_on(node, died_[node]);
  }

 private:
  std::map<std::string, std::vector<NodeProcess>> died_;
};

class Kill final : public EndingFault {
 public:
  using EndingFault::EndingFault;

  Result<void> hold_and_inject() override {
    hold_targets();
    return kill_targets();
  }

  Result<std::string> prove(const std::stop_token& stop) override {
    std::string proof;
    for (const std::string& node : request_.targets) {
      proof += (proof.empty() ? "" : "; ") + CHAMBER_TRY(prove_gone(node));
      const NodeSpec* const spec = find_node(substrate_, node);
      if (spec == nullptr || spec->ports.empty() || substrate_.links() == nullptr) continue;
      const PortSpec& port = spec->ports.front();
      // The kernel closes a killed process's sockets a moment after the process is gone.
      CHAMBER_CHECK(eventually({.what = fmt::format("port {} of {} to be closed", port.number, node),
                                .deadline = Deadline::in(std::chrono::seconds(2)),
                                .stop = stop},
                               [&]() -> Result<void> {
                                 const auto answer = substrate_.links()->connect_time(
                                     "harness", node, port.number, Deadline::in(std::chrono::seconds(1)));
                                 if (!answer) return {};
                                 return fail(ErrorKind::kSystem, "it still accepts connections");
                               }));
      proof += fmt::format(", and port {} refuses connections", port.number);
    }
    return proof;
  }
};

// The processes that run this program; all of them when no program is named.
std::vector<NodeProcess> running_program(std::vector<NodeProcess> processes, const std::string& program) {
  if (program.empty()) return processes;
  std::erase_if(processes, [&](const NodeProcess& process) { return !is_among_names(program, process.program); });
  return processes;
}

class Crash final : public NodeFault {
 public:
  // `is_restarted`: something outside the targets restarts their server.
  Crash(ActionRequest request, Substrate& substrate, bool is_restarted)
      : NodeFault(std::move(request), substrate), is_restarted_(is_restarted) {}

  Result<void> apply() override {
    if (program().empty()) return fail(ErrorKind::kInput, "crash: a program is needed");
    for (const std::string& node : request_.targets) {
      const auto all = substrate_.processes().processes_in(node);
      died_.push_back(running_program(all, program()));
      if (died_.back().empty()) return fail(ErrorKind::kSystem, "nothing on {} runs {}", node, program());
      if (died_.back().size() == all.size() && !is_restarted_) {
        return fail(ErrorKind::kSystem, "{} runs only {}, so nothing would restart it; use kill", node, program());
      }
      CHAMBER_CHECK(substrate_.processes().signal_program(node, program(), SIGKILL));
    }
    return {};
  }

  Result<std::string> prove(const std::stop_token& stop) override {
    std::string proof;
    for (std::size_t i = 0; i < request_.targets.size(); ++i) {
      const std::string& node = request_.targets[i];
      CHAMBER_CHECK(eventually({.what = fmt::format("{} of {} to be gone", listed_processes(died_[i]), node),
                                .deadline = Deadline::in(std::chrono::seconds(2)),
                                .stop = stop},
                               [&]() -> Result<void> {
                                 const auto now_there = substrate_.processes().processes_in(node);
                                 for (const NodeProcess& process : died_[i]) {
                                   if (!std::ranges::contains(now_there, process)) {
                                     continue;
                                   }
                                   return fail(ErrorKind::kSystem, "{} still runs {}", node, process);
                                 }
                                 return {};
                               }));
      proof += (proof.empty() ? "" : "; ") + ended_on(node, died_[i]);
    }
    return proof;
  }

  // Starting it again is its supervisor's work, and part of what is tested.
  Result<void> undo() override { return {}; }

 private:
  std::vector<std::vector<NodeProcess>> died_;
  bool is_restarted_;
};

MadeAction make_crash(const ActionRequest& request, Platform& platform) {
  const auto is_a_service = [&](const std::string& node) {
    const Definition* const component = find_definition(platform.definitions(), component_named_by(node));
    return component != nullptr && component->spec.declaration;
  };
  return std::make_unique<Crash>(request, platform.substrate(), std::ranges::all_of(request.targets, is_a_service));
}

class Pause final : public HoldingFault {
 public:
  using HoldingFault::HoldingFault;

  Result<std::string> prove(const std::stop_token& stop) override {
    std::string proof;
    for (const std::string& node : request_.targets) {
      const Wait wait{"every process of " + node + " to be frozen", Deadline::in(std::chrono::seconds(2)), stop};
      CHAMBER_CHECK(eventually(wait, [&]() -> Result<void> {
        const auto frozen = frozen_in(node);
        const auto all = running_program(substrate_.processes().processes_in(node), program());
        if (frozen.size() != all.size() || (all.empty() && !substrate_.processes().is_down(node)))
          return fail(ErrorKind::kSystem, "{} of {} are frozen", frozen.size(), all.size());
        proof += fmt::format("{}{}: {}{}", proof.empty() ? "" : "; ", node, listed_processes(frozen),
                             all.empty() ? "stays down" : " stopped");
        return {};
      }));
    }
    return proof;
  }

  Result<void> verify_in_effect() override {
    for (const std::string& node : request_.targets) {
      if (!frozen_in(node).empty()) continue;
      if (!substrate_.processes().is_down(node)) return fail(ErrorKind::kSystem, "nothing on {} is frozen", node);
      CHAMBER_CHECK(verify_down(substrate_, node));
    }
    return {};
  }

 private:
  [[nodiscard]] std::vector<NodeProcess> frozen_in(const std::string& node) const {
    return running_program(substrate_.processes().stopped_in(node), program());
  }

  Result<void> hold_and_inject() override {
    for (const std::string& node : request_.targets) substrate_.processes().hold(node);
    for (const std::string& node : request_.targets)
      CHAMBER_CHECK(substrate_.processes().pause(paused_.emplace_back(node), program()));
    return {};
  }

  Result<void> remove() override {
    Result<void> all;
    for (const std::string& node : std::exchange(paused_, {})) {
      Result<void> resumed = substrate_.processes().resume(node, program());
      if (all) all = std::move(resumed);
    }
    return all;
  }

  std::vector<std::string> paused_;
};

std::string numbers(const PowerLoss& loss) {
  const Unsynced& lost = loss.unsynced;
  std::string text = fmt::format("{} writes of {} bytes to {} files and {} changes of names were not synced",
                                 lost.writes, lost.bytes, lost.files, lost.names);
  if (loss.kept > 0) text += fmt::format(" ({} of {} pages had reached the disk)", loss.kept, loss.pages);
  return text;
}

// Its packets vanish before it dies: a host without power sends no reset to whom it was talking with.
class LosePower final : public EndingFault {
 public:
  using EndingFault::EndingFault;

  // That the files are as the disk has them the substrate has seen by reading every one of them.
  Result<std::string> prove(const std::stop_token&) override {
    std::string proof;
    for (std::size_t i = 0; i < request_.targets.size(); ++i) {
      const std::string& node = request_.targets[i];
      proof += (proof.empty() ? "" : "; ") + CHAMBER_TRY(prove_gone(node));
      proof += ", " + numbers(losses_.at(i));
      const NodeSpec* const spec = find_node(substrate_, node);
      if (spec == nullptr || spec->ports.empty() || substrate_.links() == nullptr) continue;
      const auto answer = substrate_.links()->connect_time("harness", node, spec->ports.front().number,
                                                           Deadline::in(milliseconds(300)));
      if (answer) return fail(ErrorKind::kSystem, "{} still answers", node);
      if (answer.error().kind() != ErrorKind::kTimeout) {
        return fail(ErrorKind::kSystem, "{} answers, although only to refuse: {}", node, answer.error());
      }
      proof += ", and nothing answers";
    }
    return proof;
  }

 private:
  // Everywhere at once, before any disk is looked at.
  Result<void> hold_and_inject() override {
    hold_targets();
    if (substrate_.disks() == nullptr) {
      return fail(ErrorKind::kHarness, "substrate {} can't cut the power of {}", substrate_.name(),
                  request_.targets.front());
    }
    CHAMBER_CHECK(part());
    CHAMBER_CHECK(kill_targets());
    const Survival survival{request_.get_or("keeps", 0.0), request_.seed};
    for (const std::string& node : request_.targets) {
      const NodeSpec* const spec = find_node(substrate_, node);  // a proxy on the same host has no data
      const bool is_diskless = spec != nullptr && spec->can_lose_power && !spec->found && spec->volumes.empty();
      losses_.push_back(is_diskless ? PowerLoss() : CHAMBER_TRY(substrate_.disks()->lose_power(node, survival)));
    }
    return {};
  }

  Result<void> part() {
    Links* const links = substrate_.links();
    if (links == nullptr) return {};
    std::vector<std::string> all{"harness"};
    for (const NodeSpec& spec : substrate_.nodes()) all.push_back(spec.name);
    const std::vector<std::string>& targets = request_.targets;
    // The proof follows the reading of every file, which takes longer on a busy machine and as a long run's logs grow.
    // A cut that expired meanwhile would let the dead node refuse connections.
    constexpr Duration kLongestDiskCheck = std::chrono::minutes(10);
    const Duration lives = request_.time_to_live + kLongestDiskCheck;
    cuts_.push_back(CHAMBER_TRY(links->apply(all, targets, {.drop = true}, lives)));
    cuts_.push_back(CHAMBER_TRY(links->apply(targets, all, {.drop = true}, lives)));
    return {};
  }

  Result<void> remove() override {
    for (const LinkFaultId cut : cuts_) CHAMBER_CHECK(substrate_.links()->remove(cut));
    cuts_.clear();
    return {};
  }

  std::vector<PowerLoss> losses_;
  std::vector<LinkFaultId> cuts_;
};

constexpr Duration kGrace = std::chrono::seconds(10);

// A container's first process gets as long as the kubelet would give it.
Result<Duration> grace_of(Substrate& substrate, const std::string& node) {
  const NodeSpec* const spec = find_node(substrate, node);
  if (spec == nullptr || !spec->found || !spec->processes.front().arguments.empty() || substrate.objects() == nullptr)
    return kGrace;
  const auto& [label, value] = spec->found->label;
  const nlohmann::json pods = CHAMBER_TRY(
      substrate.objects()->list({"v1", "Pod", spec->found->name_space}, label + "=" + value, Deadline::in(kGrace)));
  if (pods.empty()) return kGrace;
  return Duration(std::chrono::seconds(pods.front().value("/spec/terminationGracePeriodSeconds"_json_pointer, 30)));
}

// Of a process that was asked to end: it has its time.
Result<void> await_end(Substrate& substrate, const std::string& node, const std::string& process, Duration grace) {
  if (substrate.processes().wait_ended(node, process, Deadline::in(grace))) return {};
  CHAMBER_CHECK(substrate.processes().signal(node, process, SIGKILL));
  return substrate.processes().wait_ended(node, process, Deadline::in(kGrace));
}

class Restart final : public NodeFault {
 public:
  using NodeFault::NodeFault;

  [[nodiscard]] std::vector<std::string> restarted() const override { return request_.targets; }

  Result<void> apply() override {
    for (const std::string& node : request_.targets) {
      if (running_processes(substrate_, node).empty()) return fail(ErrorKind::kSystem, "nothing runs on {}", node);
    }
    for (const std::string& node : request_.targets) {
      hold_down(substrate_, node);
      before_.push_back(substrate_.processes().processes_in(node));
      const Result<void> ended = shut_down(node);
      CHAMBER_CHECK(release_node(substrate_, node));
      CHAMBER_CHECK(ended);
    }
    return {};
  }

  Result<std::string> prove(const std::stop_token&) override {
    std::string proof;
    for (std::size_t i = 0; i < request_.targets.size(); ++i) {
      const std::string& node = request_.targets[i];
      if (i >= before_.size()) return fail(ErrorKind::kSystem, "{} was not restarted", node);
      const auto after = substrate_.processes().processes_in(node);
      for (const NodeProcess& process : before_[i]) {
        if (std::ranges::contains(after, process)) {
          return fail(ErrorKind::kSystem, "{} still runs {}", node, process);
        }
      }
      if (after.empty() && substrate_.processes().is_down(node)) {
        proof += fmt::format("{}{}: stopped, and another fault keeps it down", proof.empty() ? "" : "; ", node);
        continue;
      }
      if (after.empty()) return fail(ErrorKind::kSystem, "nothing runs on {} after its restart", node);
      proof += fmt::format("{}{}: {} replaced by {}", proof.empty() ? "" : "; ", node, listed_processes(before_[i]),
                           listed_processes(after));
    }
    return proof;
  }

  Result<void> undo() override { return {}; }

 private:
  Result<void> shut_down(const std::string& node) {
    const Duration grace = CHAMBER_TRY(grace_of(substrate_, node));
    const std::vector<std::string> running = running_processes(substrate_, node);
    for (const std::string& process : running) CHAMBER_CHECK(substrate_.processes().signal(node, process, SIGTERM));
    for (const std::string& process : running) CHAMBER_CHECK(await_end(substrate_, node, process, grace));
    return substrate_.processes().signal_all(node, SIGKILL);  // what its processes left behind
  }

  std::vector<std::vector<NodeProcess>> before_;
};

}  // namespace

Result<void> end_process(Substrate& substrate, const std::string& node, const std::string& process) {
  CHAMBER_CHECK(substrate.processes().signal(node, process, SIGTERM));
  return await_end(substrate, node, process, kGrace);
}

std::vector<ActionDefinition> process_faults() {
  using std::chrono::seconds;
  const spec::ParameterSpec program = {
      .name = "program",
      .doc = "A process name or a Python script, such as postgres or patroni. The default is all of the node."};
  const spec::ParameterSpec one_program = {
      .name = "program", .doc = "A process name or a Python script, such as postgres or patroni.", .required = true};
  const spec::ParameterSpec keeps = {.name = "keeps",
                                     .type = spec::ParameterType::kPercentage,
                                     .doc = "The share of unsynced pages that had reached the disk anyway.",
                                     .fallback = document::Percentage{0}};
  return {{{.name = "kill",
            .doc = "Kills the node with SIGKILL. It is started again when the fault ends.",
            .stops_service = true,
            .searched_with = {{}},
            .why_no_findings = language::never_has_findings,
            .effects = {.ends_processes = true},
            .verb = "killed"},
           on_substrate<Kill>,
           RandomRanges{seconds(3), seconds(12), seconds(20), 2, 3}},
          {{.name = "crash",
            .doc = "Kills one program with SIGKILL. Its supervisor restarts it.",
            .lasting = language::Lasting::kNo,
            .parameters = {one_program},
            .why_no_findings = language::never_has_findings,
            .effects = {.ends_processes = true},
            .verb = "crashed"},
           make_crash},
          {{.name = "pause",
            .doc = "Freezes the node with SIGSTOP, and resumes it with SIGCONT when the fault ends.",
            .parameters = {program},
            .stops_service = true,
            .searched_with = {{}},
            .why_no_findings = language::never_has_findings,
            .effects = {.freezes = true, .silences = true},
            .verb = "paused"},
           on_substrate<Pause>,
           RandomRanges{seconds(3), seconds(12), seconds(15), 0, 2}},
          {{.name = "lose_power",
            .doc = "Power loss: the node dies and loses its unsynced writes. It is started again when the fault ends.",
            .parameters = {keeps},
            .requirements = {{Capability::kPowerLoss, kOfSubject}},
            .stops_service = true,
            .searched_with = {{}, {{"keeps", "50%"}}},
            .why_no_findings = language::never_has_findings,
            .effects = {.ends_processes = true, .silences = true, .loses_unsynced_data = true},
            .verb = "cut the power of"},
           on_substrate<LosePower>,
           RandomRanges{seconds(3), seconds(12), seconds(30), 0, 2, {{"keeps", "%", 0, 60}}}},
          {{.name = "restart",
            .doc = "Stops the node gracefully and starts it again at once.",
            .lasting = language::Lasting::kNo,
            .searched_with = {{}},
            .why_no_findings = language::never_has_findings,
            .effects = {.ends_processes = true},
            .verb = "restarted"},
           on_substrate<Restart>,
           RandomRanges{seconds(0), seconds(0), seconds(30), 2, 1}}};
}

}  // namespace chamber
