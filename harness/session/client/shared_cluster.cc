#include "harness/session/client/shared_cluster.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "fixtures/kubernetes/api/objects.h"
#include "fixtures/substrates/kind/cluster/cluster.h"
#include "fixtures/substrates/kind/cluster/removal.h"
#include "harness/base/not_run.h"
#include "harness/base/secrets.h"
#include "harness/cell/component.h"
#include "harness/cell/target_list.h"
#include "harness/session/client/fill_cell.h"
#include "harness/session/platform/platform_fit.h"
#include "scenarios/language/invariant.h"
#include "scenarios/words/cell_stack.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

void tell_cluster_step(const CellEvent& on_event, const std::string& text) {
  on_event({{"event", "task"}, {"name", text}, {"phase", "cluster"}, {"state", "started"}});
}

std::string first_line_of(const Error& error) {
  return secrets().redact(error.first_line());
}

}  // namespace

Result<void> SharedCluster::expect(const language::Plan& plan) {
  const Stack stack = CHAMBER_TRY(target_.stack_for(plan));
  if (expected_.instances.empty()) expected_ = stack;
  const std::size_t before = expected_.instances.size();
  expected_.instances.insert_range(stack.instances);
  return expected_.instances.size() == before ? Result<void>() : close();
}

fs::path SharedCluster::kubeconfig() const {
  return now_ ? now_->cluster->folder().path() / kind::kKubeconfig : fs::path();
}

Result<void> SharedCluster::close() {
  const std::unique_ptr<Installation> ending = std::move(now_);
  return ending ? ending->cluster->close() : Result<void>();
}

Result<fs::path> SharedCluster::prepare(const language::Plan& plan, const fs::path& parent, const CellEvent& on_event) {
  CHAMBER_CHECK(expect(plan));
  Request request{plan, CHAMBER_TRY(target_.stack_for(plan)), {}, parent, on_event};
  const TeamPlatform foreseen = CHAMBER_TRY(target_.expected_platform(plan));
  for (const FoundComponent* const found : tested_by(foreseen, plan)) request.components.insert(found->component);
  // Servers that do not come up on fault-injecting disks may well do so on plain ones.
  const std::string of_components = fmt::format("{} {}", request.components, request.stack.loses_power);
  const std::string of_values = fmt::format("values {}", plan.chart_values);
  for (const std::string& key : {of_components, of_values}) {
    if (const auto known = failures_.find(key); known != failures_.end()) return std::unexpected(known->second);
  }
  if (left_ == Left::kUnknown) CHAMBER_CHECK(close());
  const bool was_used = now_ != nullptr;
  Result<void> ready = make_ready(request, installs_all_);
  // Neither earlier runs nor a release that was left out may be the reason why a failure is not tested.
  const auto is_final = [&] { return ready || interrupted() || ready.error().cause<NotRun>() != nullptr; };
  if (!is_final() && was_used) {
    tell_cluster_step(on_event, "a new cluster, because " + first_line_of(ready.error()));
    CHAMBER_CHECK(close());
    ready = make_ready(request, installs_all_);
  }
  if (!is_final() && ready.error().kind() != ErrorKind::kInput && now_ &&
      now_->releases.needed_by(request.components) != now_->releases.all() && !installs_all_) {
    tell_cluster_step(on_event, "a new cluster with all releases, because " + first_line_of(ready.error()));
    CHAMBER_CHECK(close());
    ready = make_ready(request, true);
    installs_all_ = ready.ok();
  }
  if (!is_final()) failures_.emplace(of_components, ready.error());
  if (ready && !plan.chart_values.empty() && !now_->rolled_out) {
    ready = roll_out(request).context(fmt::format("rolling out {}", fmt::join(plan.chart_values, ", ")));
    if (!ready) failures_.emplace(of_values, ready.error());
  }
  left_ = Left::kUnknown;  // until the run says more
  CHAMBER_CHECK(std::move(ready));
  return now_->cluster->folder().path();
}

Result<void> SharedCluster::make_ready(const Request& request, bool installs_all) {
  if (now_) CHAMBER_CHECK(clear_for(request));
  if (!now_) CHAMBER_CHECK(create(request));
  CHAMBER_CHECK(install(request, installs_all ? now_->releases.all() : now_->releases.needed_by(request.components)));
  return open_cell(request);
}

Result<void> SharedCluster::create(const Request& request) {
  std::error_code problem;
  fs::create_directories(request.parent, problem);
  if (problem) return fail_errno(problem.value(), "creating {}", request.parent.string());
  CHAMBER_TRY(reap(request.parent, kind::remove_outside()));  // if an earlier supervisor was killed too
  int number = 1;
  while (fs::exists(request.parent / std::to_string(number), problem)) ++number;
  const StartCell start{.folder = request.parent / std::to_string(number),
                        .keep_visible = {},
                        .stop_timeout = *request.plan.timeouts.stop,
                        .stays_empty = true};
  std::unique_ptr<OwnedCell> cell = CHAMBER_TRY(target_.start_cell(start, expected_, servers_, request.on_event));
  std::unique_ptr<TeamCluster> cluster(dynamic_cast<TeamCluster*>(cell.release()));
  auto api = CHAMBER_TRY(kubernetes::objects_from_kubeconfig(cluster->folder().path() / kind::kKubeconfig));
  const auto& platform = target_.platform();
  Releases releases(cluster->preparation().sources, platform ? platform->hints : kubernetes::Hints());
  now_ = std::make_unique<Installation>(std::move(cluster), std::move(releases), std::move(api));
  return {};
}

// Ends the last cell, and removes the releases that the next one must not meet as they are.
Result<void> SharedCluster::clear_for(const Request& request) {
  std::set<std::string> spaces;
  std::string why;
  const auto renew = [&](const std::set<std::string>& components, const std::string& reason) {
    for (const std::string& component : components) spaces.merge(now_->releases.namespaces_of(component));
    if (why.empty()) why = reason;
  };
  if (left_ == Left::kLostData) renew(now_->tested, "data was lost or a safety check failed");
  for (const std::string& component : request.stack.loses_power) {
    if (!now_->with_disks.contains(component)) renew({component}, "the next failure needs disks that can lose power");
  }
  // Such disks are slower, so the runs of a failure with a fix and without it must have the same kind.
  for (const std::string& component : now_->with_disks) {
    if (request.components.contains(component) && !std::ranges::contains(request.stack.loses_power, component))
      renew({component}, "the next failure needs plain disks");
  }
  const auto undo = [&](const ValueChange& change) {
    for (const kubernetes::Edit& edit : change.step.edits) spaces.insert(edit.name_space);
    if (why.empty()) why = change.step.to + " is to be undone";
  };
  if (now_->rolled_out && now_->rolled_out->values != request.plan.chart_values) undo(*now_->rolled_out);
  const auto removal_now = [&] { return now_->releases.removal_of(spaces, now_->installed); };
  if (!std::ranges::includes(removal_now().components, now_->tested) || now_->tested.empty()) {
    tell_cluster_step(request.on_event, "waiting for every node to recover");
    if (const auto restored = now_->cluster->connection().command({{"do", "restore"}}); !restored) {
      if (interrupted()) return std::unexpected(restored.error());
      renew(now_->in_cell, first_line_of(restored.error()));
      if (spaces.empty()) return std::unexpected(restored.error());
    }
  }
  const bool is_unknown = !why.empty() && spaces.empty();  // only a cluster shows where its pods are
  if (removal_now().gone.empty() && !is_unknown && (!now_->rolled_out || spaces.empty())) return close_cell({});
  std::vector<kubernetes::Manifest> manifests;
  if (const std::optional<ValueChange> change = std::exchange(now_->rolled_out, std::nullopt)) {
    undo(*change);
    for (const kubernetes::Edit& edit : change->step.edits) manifests.push_back({edit.object, edit.origin});
  }
  const Releases::Removal removal = removal_now();
  if (!removal.is_possible) {
    tell_cluster_step(request.on_event, "a new cluster, because " + why);
    return close();
  }
  tell_cluster_step(request.on_event, fmt::format("removing {}, because {}", fmt::join(removal.namespaces, ", "), why));
  CHAMBER_CHECK(close_cell(removal.components));
  for (const std::size_t index : removal.gone)
    manifests.append_range(now_->cluster->preparation().sources[index].manifests);
  std::erase_if(now_->installed,
                [&](std::size_t i) { return removal.gone.contains(i) || removal.damaged.contains(i); });
  std::erase_if(now_->with_disks, [&](const std::string& name) { return removal.components.contains(name); });
  return until_interrupted([&](const std::stop_token& stop) {
    return kind::remove_releases(*now_->api, removal.namespaces, manifests, stop);
  });
}

Result<void> SharedCluster::close_cell(const std::set<std::string>& removed) {
  CHAMBER_TRY(now_->cluster->connection().command({{"do", "close"}, {"removed", removed}}));
  now_->is_used = true;
  return until_interrupted([&](const std::stop_token& stop) { return kind::remove_cell_objects(*now_->api, stop); });
}

Result<void> SharedCluster::install(const Request& request, const Releases::Indices& wanted) {
  Releases::Indices missing;
  std::ranges::set_difference(wanted, now_->installed, std::inserter(missing, missing.end()));
  if (missing.empty()) return {};
  const bool with_disks = !request.stack.loses_power.empty();
  CHAMBER_CHECK(now_->cluster->install(now_->releases.steps_for(missing), with_disks, request.on_event));
  now_->installed.merge(missing);
  now_->with_disks.insert_range(request.stack.loses_power);
  return {};
}

Result<void> SharedCluster::open_cell(const Request& request) {
  TeamCluster& cluster = *now_->cluster;
  const auto values = now_->rolled_out ? now_->rolled_out->values : std::vector<std::string>();
  CHAMBER_CHECK(cluster.find(request.stack, request.components, values, request.on_event));
  language::Plan plan = request.plan;
  if (const std::string why = why_not_on(*cluster.platform(), plan); !why.empty())
    return fail_not_run("{} can't be run on {} as it is written: {}", *plan.name, cluster.platform()->file, why);
  static_cast<void>(omit_built_in(*cluster.platform(), plan));
  now_->in_cell.clear();
  now_->tested.clear();
  for (const FoundComponent* const found : tested_by(*cluster.platform(), plan)) {
    const auto loads_it = [&](const auto& load) { return component_named_by(*load.workload) == found->component; };
    now_->in_cell.insert(found->component);
    if (std::ranges::any_of(plan.load, loads_it) || !language::fault_of(plan, found->component).empty())
      now_->tested.insert(found->component);
  }
  tell_cluster_step(request.on_event, fmt::format("setting up {}", fmt::join(now_->in_cell, ", ")));
  CHAMBER_TRY(cluster.open(CHAMBER_TRY(language::cell_stack(plan)), servers_));
  const auto limit = std::chrono::ceil<std::chrono::seconds>(*plan.timeouts.start);
  CHAMBER_TRY(
      cluster.connection().command({{"do", "up"}, {"until", kPhaseApplications}, {"timeout_s", limit.count()}}));
  // A fault of another cell, such as a drain, may have hit these servers too.
  if (now_->is_used) CHAMBER_TRY(cluster.connection().command({{"do", "restore"}}));
  return fill_cell(cluster.connection(), request.on_event);
}

// A cell takes its revisions when it is opened, and knows the platform as it was then. So it is opened twice more.
Result<void> SharedCluster::roll_out(const Request& request) {
  const auto& platform = target_.platform();
  if (!platform) return fail(ErrorKind::kHarness, "there is no platform file");
  ValueChange change =
      CHAMBER_TRY(change_by_values(*platform, now_->cluster->preparation().sources, request.plan.chart_values));
  CHAMBER_CHECK(close_cell({}));
  CHAMBER_CHECK(install(request, change.sources));
  CHAMBER_CHECK(now_->cluster->take_revisions({.forward = change.step, .back = {}}));
  CHAMBER_CHECK(open_cell(request));
  tell_cluster_step(request.on_event, "rolling out " + change.step.to);
  now_->rolled_out = std::move(change);
  CHAMBER_TRY(now_->cluster->connection().command({{"do", "roll_out"}}));
  CHAMBER_CHECK(close_cell({}));
  return open_cell(request);
}

}  // namespace chamber
