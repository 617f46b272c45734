#include "reports/evidence/lag_timelines.h"

#include <algorithm>
#include <span>

#include "harness/check/replication/lag_samples.h"
#include "harness/check/replication/replication_lag.h"

namespace chamber {
namespace {

std::vector<LagTimeline::Point> lag_points(std::span<const LagSample> samples, Instant origin) {
  constexpr std::size_t kMostGroups = 1000;
  const std::size_t size = samples.size() / kMostGroups + 1;
  std::vector<LagTimeline::Point> points;
  for (std::size_t first = 0; first < samples.size(); first += size) {
    const auto group = samples.subspan(first, std::min(size, samples.size() - first));
    const LagSample* const peak = &*std::ranges::max_element(group, {}, &LagSample::lag);
    for (const LagSample& sample : group) {
      const double at_s = seconds(sample.note->at - origin);
      if (sample.lag && &sample == peak) points.push_back({at_s, seconds(*sample.lag)});
      if (!sample.lag && !points.empty() && points.back().lag_s) points.push_back({at_s, std::nullopt});
    }
  }
  return points;
}

}  // namespace

std::vector<LagTimeline> lag_timelines(const History& history, const Verdict& verdict) {
  std::vector<LagTimeline> all;
  for (const auto& [component, sampled] : lag_samples(history)) {
    LagTimeline lag{component};
    for (const auto& [node, samples] : sampled.nodes) {
      if (auto points = lag_points(samples, history.origin); !points.empty()) lag.nodes[node] = std::move(points);
    }
    for (const CheckResult& check : verdict.results) {
      if (check.is(kReplicationLag) && check.subject() == component && check.budget) lag.limit_s = check.budget->limit;
    }
    if (!lag.nodes.empty()) all.push_back(std::move(lag));
  }
  return all;
}

}  // namespace chamber
