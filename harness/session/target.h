// The place that `--on` names: a substrate, perhaps with a team's platform in it, or a platform that already runs.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "fixtures/kubernetes/platform_file.h"
#include "harness/cell/substrates.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/platform/team_platform.h"
#include "harness/session/required_servers.h"
#include "scenarios/language/plan.h"

namespace chamber {

struct AttachedPlatform;  // harness/session/attach/attached_platform.h
struct SubstrateDriver;   // harness/session/drivers/driver.h

// One thread.
class Target {
 public:
  // kInput when `on` is neither a substrate nor a platform file that can be read. See Plan::chart_values.
  [[nodiscard]] static Result<Target> parse(const std::string& on, const std::vector<std::string>& values = {});
  // Another revision of the platform file `on`.
  [[nodiscard]] static Target of_revision(const std::string& on, kubernetes::PlatformFile platform);
  // For the process inside a cell of a platform file. It cannot read that file, which was examined outside.
  [[nodiscard]] static Target inside_platform();

  [[nodiscard]] const SubstrateLimits& substrate() const { return *substrate_; }
  [[nodiscard]] const std::optional<kubernetes::PlatformFile>& platform() const { return platform_; }
  // `on` is an attach file. No cell can be started then.
  [[nodiscard]] bool is_attached() const { return is_attached_; }
  // It examines the cluster of that file, once.
  [[nodiscard]] Result<const AttachedPlatform*> attached() const;
  // What this machine lacks for the substrate's faults, with the fix if there is one.
  [[nodiscard]] Capabilities machine() const;

  // kHarness, "not run: …", when the substrate, this machine or the platform cannot run the plan as it is written. It
  // creates nothing, and renders the platform's sources only once.
  Result<void> require_possible(const language::Plan& plan) const;
  // The part of that which depends on the platform's files alone; empty when it can run the plan, or there is none.
  [[nodiscard]] Result<std::string> why_not_on_platform(const language::Plan& plan) const;
  // The platform that the plan would meet, as far as that is known without a cell. It may have no components.
  [[nodiscard]] Result<TeamPlatform> expected_platform(const language::Plan& plan) const;
  // See TeamPlatform::monitoring. Empty without a platform file.
  [[nodiscard]] Result<std::string> monitoring() const;
  // The components, roles and actions of the plan's stack that the platform does not have.
  [[nodiscard]] Result<std::vector<std::string>> lacks(const language::Plan& plan) const;
  // The plan's stack, without the built-in components that the platform is known not to need.
  [[nodiscard]] Result<Stack> stack_for(language::Plan plan) const;
  // With a platform file: the overrides that add its components to the stack, or that leave only them.
  [[nodiscard]] Result<std::vector<std::string>> whole_platform(const Stack& named, bool replaces_it) const;
  // What this machine lacks for the stack, with what to do: servers; for kind Docker, images, memory, disk.
  Result<void> require_machine(const Stack& stack, const GivenServers& given) const;
  // kHarness, "not run: …", when the plan would test a stand-in that nobody asked for. Where that shows only in the
  // cell, the run is refused there.
  Result<void> require_real_servers(language::Plan plan, const GivenServers& given) const;
  // Checks the machine and starts a cell.
  [[nodiscard]] Result<std::unique_ptr<OwnedCell>> start_cell(const StartCell& request, const Stack& stack,
                                                              const GivenServers& given,
                                                              const CellEvent& on_event) const;
  // The servers that this machine must have for the stack's pods, because the built node image lacks them.
  [[nodiscard]] Result<std::vector<std::string>> servers_for_pods(const Stack& stack) const;

 private:
  Target(std::string on, const SubstrateLimits& substrate);
  // kInput when the platform's sources do not render, or deploy no known component.
  Result<void> require_platform() const;
  // The stack without the built-in controllers that the platform file replaces: they take long to build.
  [[nodiscard]] Stack to_supply(const Stack& asked) const;

  std::string on_;
  const SubstrateLimits* substrate_;
  const SubstrateDriver* driver_;
  std::optional<kubernetes::PlatformFile> platform_;
  mutable std::optional<TeamPlatform> foreseen_;
  bool is_attached_ = false;
  mutable std::shared_ptr<const AttachedPlatform> attached_;
};

}  // namespace chamber
