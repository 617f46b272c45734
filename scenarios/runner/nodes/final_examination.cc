#include "scenarios/runner/nodes/final_examination.h"

#include "fixtures/platform/examination.h"
#include "harness/base/text.h"
#include "harness/history/event_text.h"
#include "harness/history/events.h"
#include "scenarios/runner/affected_loads.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

NodeExamined::Health health_of(NodeHealth::State state) {
  using enum NodeExamined::Health;
  if (state == NodeHealth::State::kHealthy) return kHealthy;
  if (state == NodeHealth::State::kRemoved) return kRemoved;
  return state == NodeHealth::State::kUnknown ? kUnknown : kUnhealthy;
}

}  // namespace

void record_components_of_loads(const language::Plan& plan, Recorder& recorder) {
  for (const language::LoadEntry& load : plan.load) {
    const language::WorkloadSpec& spec = *language::standard_vocabulary().workload(*load.workload);
    for (const std::string& component : {spec.component, spec.stores_in}) {
      if (component.empty() || load.name()->starts_with(component + ".")) continue;
      recorder.event(LoadComponent{*load.name(), component});
    }
  }
}

FinalExamination record_final_examination(const RunRequest& request, Recorder& recorder, Duration patience,
                                          std::set<std::string> given_up, std::set<std::string> removed) {
  Platform& platform = request.platform;
  request.progress(
      "nodes", fmt::format("chamber examines every node. An unhealthy one has {} left to recover.", human(patience)));
  const auto nodes = examine_nodes(platform.substrate(), platform.components(),
                                   {.patience = patience,
                                    .given_up = std::move(given_up),
                                    .pods_may_be_removed = platform.context().deployer != nullptr,
                                    .stop = request.stop,
                                    .removed = std::move(removed)});
  if (!nodes) return {};
  std::set<std::string> healthy;
  std::vector<std::string> down;
  for (const NodeHealth& health : *nodes) {
    const Event examined(now(), NodeExamined{health.node, health_of(health.state), health.seen});
    recorder.record(examined);
    if (health.state == NodeHealth::State::kHealthy) {
      healthy.insert(health.node);
      continue;
    }
    request.progress("nodes", text::first_line(timeline_mark(examined)));
    if (health.state == NodeHealth::State::kDown) down.push_back(health.node);
  }
  std::vector<std::string> loads = loads_that_need(request.plan, platform.substrate().nodes(), down);
  for (const std::string& load : loads) recorder.event(ServersGone{load});
  return {std::move(healthy), std::move(loads)};
}

}  // namespace chamber
