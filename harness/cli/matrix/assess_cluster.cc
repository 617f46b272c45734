#include "harness/cli/matrix/assess_cluster.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <tuple>
#include <vector>

#include "harness/cli/matrix/matrix_needs.h"
#include "harness/process/error_json.h"
#include "harness/session/client/shared_cluster.h"
#include "harness/session/platform/platform_fit.h"
#include "matrix/plan/fitting.h"

namespace chamber {
namespace {

// Rough times for two cores.
constexpr double kClusterSeconds = 45;
constexpr double kInstallSecondsPerPod = 20;
constexpr double kRemovalSeconds = 20;

// What decides a case's place in the order.
struct PlacedCase {
  matrix::Case test;
  std::map<std::string, std::size_t> pods = {};  // by the team's component
  bool has_operator = false;
  bool is_death = false;  // it nearly always gives a finding
  bool needs_disks = false;
  bool holds_data_back = false;  // a fault lies between its nodes, so it is likely to lose data
  std::vector<std::string> values = {};

  // Components that are quick to install come first, so that the first finding is early. Of each, the failures come
  // last that need an installation of their own, or that leave one behind which must be replaced.
  [[nodiscard]] auto rank() const {
    return std::tuple(values, pods.size(), has_operator, pods, needs_disks, holds_data_back, !is_death,
                      test.values.back());
  }
};

Result<PlacedCase> placed(matrix::Case test, const language::Plan& plan, const Target& target) {
  PlacedCase needs{.test = std::move(test), .values = plan.chart_values};
  const TeamPlatform team = CHAMBER_TRY(target.expected_platform(plan));
  for (const FoundComponent* const found : tested_by(team, plan)) {
    if (!found->is_controller) needs.pods[found->component] = found->pods.size();
    needs.has_operator = needs.has_operator || !found->manager.empty();
  }
  needs.is_death = plan.faults.size() == 1 && *plan.faults.front().kind == "kill";
  needs.needs_disks = !CHAMBER_TRY(target.stack_for(plan)).loses_power.empty();
  needs.holds_data_back = std::ranges::any_of(plan.faults, [](const language::FaultEntry& fault) {
    const auto* const to = fault.parameters.find("to");
    return to != nullptr && !to->source.is_default();
  });
  return needs;
}

// The planner has counted a cluster for each case.
void count_installations(std::vector<PlacedCase>& all) {
  std::set<std::string> installed;
  bool has_cluster = false;
  std::map<std::string, bool> has_disks;
  for (PlacedCase& needs : all) {
    if (needs.test.cannot) continue;
    double& seconds = needs.test.estimate.seconds;
    seconds += (std::exchange(has_cluster, true) ? 0 : kClusterSeconds) - matrix::kKindSeconds;
    for (const auto& [component, pods] : needs.pods) {
      const bool changes_disks = std::exchange(has_disks[component], needs.needs_disks) != needs.needs_disks;
      const bool is_new = installed.insert(component).second;
      if (is_new || changes_disks) seconds += kInstallSecondsPerPod * static_cast<double>(pods);
      if (needs.holds_data_back || (changes_disks && !is_new)) seconds += kRemovalSeconds;
      if (needs.holds_data_back) installed.erase(component);
    }
  }
}

}  // namespace

Result<std::shared_ptr<AssessCluster>> AssessCluster::of(const std::string& on, const CommonOptions& common,
                                                         const language::Catalogue& catalogue) {
  Target target = CHAMBER_TRY(Target::parse(on));
  if (!target.platform()) return nullptr;
  return std::make_shared<AssessCluster>(std::make_unique<SharedCluster>(std::move(target), common.servers), catalogue);
}

AssessCluster::AssessCluster(std::unique_ptr<SharedCluster> cluster, const language::Catalogue& catalogue)
    : cluster_(std::move(cluster)), catalogue_(catalogue) {}

AssessCluster::~AssessCluster() = default;

Result<matrix::Plan> AssessCluster::arranged(matrix::Plan plan) {
  std::vector<PlacedCase> all;
  for (matrix::Case& test : std::exchange(plan.cases, {})) {
    if (test.cannot) {
      all.push_back({std::move(test)});
      continue;
    }
    const language::Plan scenario = CHAMBER_TRY(plan_of_case(test, catalogue_));
    CHAMBER_CHECK(cluster_->expect(scenario));
    all.push_back(CHAMBER_TRY(placed(std::move(test), scenario, cluster_->target())));
  }
  std::ranges::stable_sort(all, {}, &PlacedCase::rank);
  count_installations(all);
  for (PlacedCase& needs : all) plan.cases.push_back(std::move(needs.test));
  return plan;
}

std::filesystem::path AssessCluster::kubeconfig() const {
  return cluster_->kubeconfig();
}

Result<void> AssessCluster::close() {
  return cluster_->close();
}

Result<std::filesystem::path> AssessCluster::prepare(const matrix::Case& test, const std::filesystem::path& parent) {
  const auto note = [this](const std::string& text) {
    const std::lock_guard lock(mutex_);
    doing_ = text;
  };
  auto cell = cluster_->prepare(CHAMBER_TRY(plan_of_case(test, catalogue_)), parent, [&](const nlohmann::json& event) {
    if (event.value("state", "") == "started") note(event.value("name", ""));
  });
  note("");
  // The error goes into a log and the report, and only this process knows the generated secrets.
  if (!cell) return std::unexpected(error_from_json(error_to_json(cell.error())));
  return cell;
}

std::string AssessCluster::doing() const {
  const std::lock_guard lock(mutex_);
  return doing_;
}

void AssessCluster::ended(const matrix::Attempt& attempt) {
  using enum SharedCluster::Left;
  const matrix::Facts& facts = attempt.facts;
  const auto has_loss = [](const Downtime& one) { return one.lost_writes.value_or(0) > 0; };  // also within an RPO
  const bool has_lost = !facts.violations.empty() || std::ranges::any_of(facts.downtimes, has_loss) ||
                        (facts.losses_beyond_rpo && !facts.losses_beyond_rpo->empty());
  cluster_->note_end(attempt.status == matrix::Status::kError ? kUnknown : has_lost ? kLostData : kUndoneFaults);
}

}  // namespace chamber
