#include "harness/session/target.h"

#include "fixtures/registry/registry.h"
#include "fixtures/substrates/kind/cluster/image_supply.h"
#include "harness/base/not_run.h"
#include "harness/process/output_directory.h"
#include "harness/process/view/node_view.h"
#include "harness/session/attach/attach_fit.h"
#include "harness/session/drivers/driver.h"
#include "harness/session/machine_limits.h"
#include "harness/session/platform/built_in_operator.h"
#include "harness/session/platform/foreseen_platform.h"
#include "harness/session/platform/platform_fit.h"
#include "harness/session/platform/team_services.h"
#include "harness/session/stand_in_consent.h"
#include "scenarios/language/where.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/warnings.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

std::string why_not_with_operator(const language::Plan& plan) {
  const auto stack = language::cell_stack(plan);
  const auto built_in = stack ? BuiltInOperator::of(*stack) : std::nullopt;
  if (!built_in) return "";
  const auto foreseen = built_in->foresee();
  return foreseen ? why_not_on(*foreseen, plan) : foreseen.error().message();
}

}  // namespace

const SubstrateDriver& driver_of(std::string_view substrate) {
  static const std::map<std::string, SubstrateDriver, std::less<>> kDrivers{{kLocal, local_driver()},
                                                                            {kKind, kind_driver()}};
  return kDrivers.find(substrate)->second;
}

Target::Target(std::string on, const SubstrateLimits& substrate)
    : on_(std::move(on)), substrate_(&substrate), driver_(&driver_of(substrate.name)) {}

Result<Target> Target::parse(const std::string& on, const std::vector<std::string>& values) {
  const SubstrateLimits* const limits = find_substrate(on);
  if (limits == nullptr) {
    return fail(ErrorKind::kInput, "there is no substrate '{}'; use {}, {} or a platform file (NAME.yaml)", on, kLocal,
                kKind);
  }
  Target target(on, *limits);
  target.is_attached_ = names_platform(on) && attach::is_attach_file(on);
  if (names_platform(on) && !target.is_attached_)
    target.platform_ = CHAMBER_TRY(kubernetes::read_platform(on, known_components()));
  if (target.platform_) target.platform_->rendering.values = values;
  if (!target.platform_) CHAMBER_CHECK(language::refuse_chart_values(values));
  return target;
}

Target Target::of_revision(const std::string& on, kubernetes::PlatformFile platform) {
  Target target(on, *find_substrate(kAnyPlatformFile));
  target.platform_ = std::move(platform);
  return target;
}

Target Target::inside_platform() {
  return {kKind, *find_substrate(kAnyPlatformFile)};
}

Result<const AttachedPlatform*> Target::attached() const {
  if (!attached_) {
    AttachedCluster cluster =
        CHAMBER_TRY(AttachedCluster::open(CHAMBER_TRY(attach::read_attach_file(on_, definitions()))));
    attached_ = std::make_shared<AttachedPlatform>(CHAMBER_TRY(AttachedPlatform::examine(std::move(cluster))));
  }
  return attached_.get();
}

Capabilities Target::machine() const {
  if (is_attached_) return [](const Requirement&) { return std::string(); };
  return machine_capabilities(*driver_);
}

Result<void> Target::require_platform() const {
  if (!platform_) return {};
  if (!foreseen_) foreseen_ = CHAMBER_TRY(foresee(*platform_, servers::Surroundings::of_process()));
  return require_component(*foreseen_);
}

Result<void> Target::require_possible(const language::Plan& plan) const {
  if (is_attached_) return require_allowed(*CHAMBER_TRY(attached()), plan, PlanTimes::kAsWritten);
  std::string why_not = language::why_not_on(*substrate_, plan, language::standard_vocabulary());
  if (const std::string nowhere = why_not.empty() ? "" : language::why_nowhere(plan); !nowhere.empty())
    return fail_not_run("{}: {}", *plan.name, nowhere);
  if (why_not.empty()) why_not = CHAMBER_TRY(why_machine_cannot_run(plan, machine()));
  if (why_not.empty()) why_not = CHAMBER_TRY(why_not_on_platform(plan));
  if (why_not.empty()) return {};
  return fail_not_run("{} can't be run on {} as it is written: {}", *plan.name, on_, why_not);
}

Result<std::string> Target::why_not_on_platform(const language::Plan& plan) const {
  if (is_attached_) return why_not_attached(*CHAMBER_TRY(attached()), plan, PlanTimes::kAsWritten);
  if (!substrate_->has(Capability::kPlatformFile)) return why_not_with_operator(plan);
  if (!platform_) return std::string();
  CHAMBER_CHECK(require_platform());
  if (const auto stack = language::cell_stack(plan); stack && foreseen_->whole)
    CHAMBER_CHECK(require_found(pod_services(*stack), foreseen_->components, foreseen_->file));
  return why_not_on(*foreseen_, plan);
}

Result<TeamPlatform> Target::expected_platform(const language::Plan& plan) const {
  CHAMBER_CHECK(require_platform());
  TeamPlatform team = is_attached_ ? CHAMBER_TRY(attached())->team() : foreseen_.value_or(TeamPlatform());
  const auto built_in = BuiltInOperator::of(CHAMBER_TRY(language::cell_stack(plan)));
  if (built_in && team.components.empty()) team = CHAMBER_TRY(built_in->foresee());
  return team;
}

Result<std::string> Target::monitoring() const {
  CHAMBER_CHECK(require_platform());
  return foreseen_ ? foreseen_->monitoring : "";
}

Result<std::vector<std::string>> Target::lacks(const language::Plan& plan) const {
  const TeamPlatform team = CHAMBER_TRY(expected_platform(plan));
  std::vector<std::string> names;
  for (const FoundComponent* const found : tested_by(team, plan)) {
    const auto lacks_of = find_definition(definitions(), found->component)->adoption->lacks;
    if (lacks_of != nullptr) std::ranges::copy(lacks_of(*found), std::back_inserter(names));
  }
  return names;
}

Result<Stack> Target::stack_for(language::Plan plan) const {
  CHAMBER_CHECK(require_platform());
  if (foreseen_ && foreseen_->whole) static_cast<void>(omit_built_in(*foreseen_, plan));
  return language::cell_stack(plan);
}

Result<std::vector<std::string>> Target::whole_platform(const Stack& named, bool replaces_it) const {
  CHAMBER_CHECK(require_platform());
  std::map<std::string, std::size_t> nodes;
  for (const std::string& component : foreseen_->built_in) {
    if (replaces_it && named.nodes(component) > 0) nodes[component] = static_cast<std::size_t>(named.nodes(component));
  }
  for (const FoundComponent& found : foreseen_->components) {
    if (found.replaces_ours && !found.is_controller && (replaces_it || named.nodes(found.component) == 0))
      nodes[found.component] = found.pods.size();
  }
  std::vector<std::string> overrides;
  // Only a cluster shows what a `run` source installs.
  if (replaces_it && foreseen_->whole && !nodes.empty()) overrides.emplace_back("stack={}");
  for (const auto& [component, count] : nodes) overrides.push_back(fmt::format("stack.{}.nodes={}", component, count));
  return overrides;
}

Stack Target::to_supply(const Stack& asked) const {
  Stack stack = settled(definitions(), asked, substrate_->has(Capability::kPods));
  if (const auto built_in = BuiltInOperator::of(stack)) stack = built_in->to_supply(platform_.has_value());
  if (!require_platform() || !foreseen_) return stack;  // start_cell() reports the error
  for (const FoundComponent& found : foreseen_->components) {
    if (found.is_controller && takes_place(definitions(), found, stack))
      stack.instances.at(found.component).servers.clear();
  }
  return stack;
}

Result<std::vector<std::string>> Target::servers_for_pods(const Stack& stack) const {
  const auto surroundings = servers::Surroundings::of_process();
  auto names = CHAMBER_TRY(kind::servers_to_get(settled(definitions(), stack, true), surroundings));
  if (names.empty() || !platform_) return names;
  // A platform may bring its own controllers. It has to be rendered to find that out.
  CHAMBER_CHECK(require_platform());
  return kind::servers_to_get(to_supply(stack), surroundings);
}

Result<void> Target::require_machine(const Stack& stack, const GivenServers& given) const {
  if (is_attached_) return {};
  return driver_->preflight(to_supply(stack), given);
}

Result<void> Target::require_real_servers(language::Plan plan, const GivenServers& given) const {
  CHAMBER_CHECK(require_platform());
  if (is_attached_ || (foreseen_ && !foreseen_->whole)) return {};
  if (foreseen_) static_cast<void>(omit_built_in(*foreseen_, plan));
  Stack stack = to_supply(CHAMBER_TRY(language::cell_stack(plan)));
  if (foreseen_) {
    for (const FoundComponent* const found : tested_by(*foreseen_, plan)) stack.instances.erase(found->component);
  }
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = given;
  return require_real_or_asked(plan, stack, substrate_->has(Capability::kPods), surroundings);
}

Result<std::unique_ptr<OwnedCell>> Target::start_cell(const StartCell& request, const Stack& stack,
                                                      const GivenServers& given, const CellEvent& on_event) const {
  if (is_attached_) {
    return fail(ErrorKind::kInput,
                "{} is an attach file, and this needs a cell; use it with run, chaos, matrix or doctor", on_);
  }
  CHAMBER_CHECK(require_platform());
  if (const auto built_in = BuiltInOperator::of(stack); built_in && !substrate_->has(Capability::kPods))
    return fail(ErrorKind::kInput, "{} needs Kubernetes; use --on kind", built_in->platform().file.string());
  CHAMBER_CHECK(check_output_directory(request.folder));  // before Docker is asked and images are downloaded
  CHAMBER_CHECK(require_machine(stack, given));
  StartCell with_servers = request;
  with_servers.given_servers = given;
  if (foreseen_) with_servers.advice = foreseen_->advice;
  if (const auto& commands = stack.operator_node) {
    // A pod gets the project as a whole.
    if (substrate_->has(Capability::kPods) && is_within(users_home(), commands->project)) {
      return fail(ErrorKind::kInput,
                  "the project {} contains your home directory, which commands must not see; move .chamber and the "
                  "scripts into a directory of their own",
                  commands->project);
    }
    std::ranges::copy(commands->shown, std::back_inserter(with_servers.keep_visible));
  }
  return driver_->start(with_servers, to_supply(stack), platform_, on_event);
}

}  // namespace chamber
