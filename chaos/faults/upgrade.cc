#include "chaos/faults/upgrade.h"

#include <signal.h>

#include <functional>
#include <map>
#include <utility>

#include "chaos/faults/process_faults.h"
#include "harness/base/side_by_side.h"

namespace chamber {
namespace {

constexpr Duration kKilled = std::chrono::seconds(10);

// By hand as by a tool: whoever doesn't come back holds up the others.
class UpgradeFault final : public Fault {
 public:
  UpgradeFault(FaultRequest request, Substrate& substrate) : request_(std::move(request)), substrate_(substrate) {
    for (const NodeSpec& node : substrate.nodes()) {
      if (!node.processes.empty()) servers_[node.name] = node.processes.front();
    }
  }

  [[nodiscard]] std::string describe() const override {
    return fmt::format("{} {} to {}", kUpgrade, fmt::join(request_.targets, ", "), request_.upgrade.to);
  }

  Result<void> apply() override {
    for (const std::string& node : request_.targets) {
      before_[node] = CHAMBER_TRY(request_.upgrade.version(node).context(node));
    }
    if (request_.upgrade.prepare) CHAMBER_CHECK(request_.upgrade.prepare());
    return exchange([this](const std::string&) { return request_.upgrade.program; });
  }

  Result<std::string> prove(const std::stop_token&) override {
    std::string proof;
    for (const std::string& node : request_.targets) {
      if (!done_.contains(node)) continue;
      const std::string says = CHAMBER_TRY(request_.upgrade.version(node).context(node));
      if (says == before_.at(node)) return fail(ErrorKind::kSystem, "{} says {} as before", node, says);
      if (says != request_.upgrade.to) return fail(ErrorKind::kSystem, "{} says that it is {}", node, says);
      proof += fmt::format("{}{} was {}, now says {}", proof.empty() ? "" : "; ", node, before_.at(node), says);
    }
    if (proof.empty()) return fail(ErrorKind::kSystem, "no node was upgraded");
    return proof;
  }

  Result<void> undo() override {
    if (!request_.upgrade.goes_back) return {};
    // One that held up the others was the last to be upgraded.
    std::erase_if(request_.targets, [this](const std::string& node) { return !done_.contains(node); });
    return exchange([this](const std::string& node) { return servers_.at(node).arguments.front(); });
  }

  [[nodiscard]] std::vector<Finding> findings() const override {
    return {{"each node works again before the next one follows", problem_.empty(),
             problem_.empty() ? fmt::format("{} did", fmt::join(request_.targets, ", ")) : problem_}};
  }

 private:
  using ProgramOf = std::function<std::string(const std::string& node)>;

  Result<void> exchange(const ProgramOf& program) {
    if (request_.upgrade.all_at_once) return exchange_all(program);
    for (const std::string& node : request_.targets) {
      CHAMBER_CHECK(stop(node));
      CHAMBER_CHECK(start(node, program(node)));
      if (!works_again(node)) return {};
    }
    return {};
  }

  Result<void> exchange_all(const ProgramOf& program) {
    for (const std::string& node : request_.targets) CHAMBER_CHECK(stop(node));
    for (const std::string& node : request_.targets) CHAMBER_CHECK(start(node, program(node)));
    std::vector<Result<void>> outcomes(request_.targets.size());
    std::vector<std::function<Result<void>()>> work;
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      work.emplace_back([&, i]() -> Result<void> {
        outcomes[i] = request_.upgrade.recover(request_.targets[i]);
        return {};
      });
    }
    CHAMBER_CHECK(side_by_side(work));
    for (std::size_t i = 0; i < outcomes.size(); ++i) note(request_.targets[i], outcomes[i]);
    return {};
  }

  Result<void> stop(const std::string& node) {
    const std::string& process = servers_.at(node).name;
    if (!request_.upgrade.graceful) {
      CHAMBER_CHECK(substrate_.processes().signal_all(node, SIGKILL));
      return substrate_.processes().wait_ended(node, process, Deadline::in(kKilled));
    }
    return end_process(substrate_, node, process);
  }

  Result<void> start(const std::string& node, const std::string& program) {
    const std::string& process = servers_.at(node).name;
    CHAMBER_CHECK(substrate_.processes().use_program(node, process, program));
    CHAMBER_CHECK(substrate_.processes().start(node, process));
    done_.insert(node);
    return {};
  }

  bool works_again(const std::string& node) { return note(node, request_.upgrade.recover(node)); }

  bool note(const std::string& node, const Result<void>& recovered) {
    if (!recovered && problem_.empty()) problem_ = fmt::format("{}: {}", node, recovered.error().message());
    return recovered.ok();
  }

  FaultRequest request_;
  Substrate& substrate_;
  std::map<std::string, ProcessSpec> servers_;  // by node
  std::map<std::string, std::string> before_;   // versions, by node
  std::set<std::string> done_;
  std::string problem_;  // the first
};

}  // namespace

Result<std::unique_ptr<Fault>> make_upgrade(const FaultRequest& request, Substrate& substrate) {
  if (!request.upgrade.version || !request.upgrade.recover) {
    return fail(ErrorKind::kHarness, "an upgrade without who knows the server");
  }
  return std::make_unique<UpgradeFault>(request, substrate);
}

}  // namespace chamber
