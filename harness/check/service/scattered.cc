#include "harness/check/service/scattered.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>
#include <span>
#include <utility>

#include "harness/check/baseline/baseline.h"

namespace chamber {
namespace {

// Failures in a row.
struct FailureRun {
  std::size_t first = 0;
  std::size_t length = 0;
  std::size_t served_before = 0;  // in the whole stream
  bool starts_burst = false;
};
using FailureRuns = std::span<const FailureRun>;

std::vector<FailureRun> failure_runs(std::span<const RequestFate> requests) {
  std::vector<FailureRun> runs;
  std::size_t served = 0;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    if (requests[i] == RequestFate::kServed) {
      ++served;
      continue;
    }
    if (runs.empty() || runs.back().served_before != served) runs.push_back({i, 0, served});
    ++runs.back().length;
    runs.back().starts_burst |= requests[i] == RequestFate::kStartsBurst;
  }
  return runs;
}

std::size_t served_within(FailureRuns runs) {
  return runs.back().served_before - runs.front().served_before;
}

// The chance of so many served requests before this run, if the runs come at a steady rate.
double chance_of_gap(FailureRuns runs, std::size_t run) {
  const double rate = static_cast<double>(runs.size() - 1) / static_cast<double>(served_within(runs));
  return std::pow(1 - rate, static_cast<double>(served_within(runs.subspan(run - 1, 2)) - 1));
}

// Without the stray errors that lie far before or after the others.
FailureRuns without_outliers(FailureRuns runs) {
  constexpr double kUnlikely = 0.002;
  while (runs.size() >= kLeastBursts) {
    if (chance_of_gap(runs, 1) < kUnlikely) {
      runs = runs.subspan(1);
    } else if (chance_of_gap(runs, runs.size() - 1) < kUnlikely) {
      runs = runs.first(runs.size() - 1);
    } else {
      break;
    }
  }
  return runs;
}

// Of equal gaps it takes the one nearest to the middle, so that regular failures are not split off one by one.
std::size_t run_after_widest_gap(FailureRuns runs) {
  return std::ranges::max(std::views::iota(1UZ, runs.size()), {}, [&](std::size_t run) {
    return std::pair(served_within(runs.subspan(run - 1, 2)), std::min(run, runs.size() - run));
  });
}

// Each run elsewhere in the stream was another chance for such a cluster. One long run must not raise the rate.
bool clearly_fails_more(FailureRuns runs, std::size_t runs_elsewhere, double tolerated) {
  constexpr double kSignificance = 0.2;  // of a bound that is several times the real chance
  std::vector<std::size_t> lengths;
  for (const FailureRun& run : runs) lengths.push_back(run.starts_burst ? run.length : 1);
  const auto middle = lengths.begin() + (std::ssize(lengths) - 1) / 2;
  std::ranges::nth_element(lengths, middle);
  FailureCount count;
  for (const std::size_t length : lengths) count.failed += std::min(length, *middle + 1);
  count.all = count.failed + served_within(runs);
  return count.share() > tolerated &&
         static_cast<double>(1 + runs_elsewhere) * chance_of(count, tolerated) < kSignificance;
}

FailureEpisode episode_of(FailureRuns runs) {
  FailureEpisode episode{.first = runs.front().first,
                         .last = runs.back().first + runs.back().length - 1,
                         .usual_gap = served_within(runs) / (runs.size() - 1)};
  for (const FailureRun& run : runs) {
    episode.failed += run.length;
    episode.bursts += run.starts_burst ? 1 : 0;
  }
  return episode;
}

}  // namespace

std::vector<FailureEpisode> failure_episodes(std::span<const RequestFate> requests, double tolerated) {
  constexpr double kOnceInEpisodes = 1e-3;
  const std::vector<FailureRun> all = failure_runs(requests);
  std::vector<FailureEpisode> episodes;
  for (std::vector<FailureRuns> open{all}; !open.empty();) {
    const FailureRuns runs = without_outliers(open.back());
    open.pop_back();
    if (runs.size() < kLeastBursts) continue;
    const FailureEpisode episode = episode_of(runs);
    if (episode.bursts < kLeastBursts) continue;
    const std::size_t split = run_after_widest_gap(runs);
    const bool is_steady = static_cast<double>(runs.size() - 1) * chance_of_gap(runs, split) > kOnceInEpisodes;
    if (is_steady && clearly_fails_more(runs, all.size() - runs.size(), tolerated)) {
      episodes.push_back(episode);
    } else {
      open.append_range(std::array{runs.first(split), runs.subspan(split)});
    }
  }
  return episodes;
}

}  // namespace chamber
