#include "matrix/plan/print.h"

#include <algorithm>
#include <cmath>

#include "harness/base/clock.h"

namespace chamber::matrix {
namespace {

std::string time_text(double seconds) {
  return human(std::chrono::duration_cast<Duration>(std::chrono::duration<double>(seconds)));
}

struct Shard {
  std::size_t cases = 0;
  double seconds = 0;
};

Shard shard_of(const Plan& plan, int shard, int of) {
  Shard sum;
  for (const std::size_t test : shard_cases(plan, shard, of)) {
    ++sum.cases;
    if (!plan.cases[test].cannot) sum.seconds += plan.cases[test].estimate.seconds;
  }
  return sum;
}

}  // namespace

int shards_for(const Plan& plan, double target_s, int most) {
  const double needed = std::ceil(shard_of(plan, 1, 1).seconds / target_s);
  const auto cases = static_cast<int>(std::max<std::size_t>(1, plan.cases.size()));
  return std::clamp(static_cast<int>(std::min(needed, 1e6)), 1, std::min(most, cases));
}

std::string plan_table(const Plan& plan) {
  std::string out = fmt::format("matrix {} (plan {}): {}\n\n", plan.matrix, plan.digest(), plan.about);
  std::size_t widest = 4;
  for (const Case& test : plan.cases) widest = std::max(widest, test.id.size());
  double all_s = 0;
  for (const Case& test : plan.cases) {
    std::string remarks = test.required ? "required" : "";
    if (test.priority != 0) remarks += fmt::format("{}priority {}", remarks.empty() ? "" : ", ", test.priority);
    if (test.cannot) remarks += fmt::format("{}not run: {}", remarks.empty() ? "" : ", ", *test.cannot);
    out += fmt::format("{:{}}  {:>7}  {:>6.0f} MiB  {}\n", test.id, widest, time_text(test.estimate.seconds),
                       test.estimate.memory_mib, remarks);
    if (!test.cannot) all_s += test.estimate.seconds;
  }
  const char* const plural = plan.cases.size() == 1 ? "" : "s";
  if (plan.is_measurement) {
    out += fmt::format("\n{} run{}, about {} one after the other\n", plan.cases.size(), plural, time_text(all_s));
    return out + omissions_text(plan);
  }
  out += fmt::format("\n{} case{}, about {} one after the other\n", plan.cases.size(), plural, time_text(all_s));
  if (!plan.left_out.empty()) {
    out += fmt::format("The plan does not run every combination of the axes, which have {}.", plan.combinations);
    // After --only the pairs are not counted.
    if (plan.pairs.possible > 0) {
      out += fmt::format(" Its cases cover {} of the {} possible pairs of values from two axes.", plan.pairs.covered,
                         plan.pairs.possible);
    }
    out += '\n';
  }
  return out + omissions_text(plan);
}

std::string omissions_text(const Plan& plan) {
  std::string out = plan.left_out.empty() ? "" : "left out:\n";
  for (const LeftOut& group : plan.left_out) out += fmt::format("  {}\n", group.text());
  std::map<std::string, std::vector<std::string>> ids_by_line;
  for (const Case& test : plan.cases) {
    for (const std::string& line : test.overridden_lines()) ids_by_line[line].push_back(test.id);
  }
  if (!ids_by_line.empty()) out += "overridden:\n";
  for (const auto& [line, ids] : ids_by_line)
    out += fmt::format("  {} × {} (such as {})\n", ids.size(), line, ids.front());
  return out;
}

std::string plan_for_github(const Plan& plan, int shards) {
  document::Json include = document::Json::array();
  for (int shard = 1; shard <= shards; ++shard) {
    const Shard sum = shard_of(plan, shard, shards);
    include.push_back({{"shard", fmt::format("{}/{}", shard, shards)},
                       {"name", fmt::format("{}-of-{}", shard, shards)},
                       {"cells", sum.cases},
                       {"minutes", std::ceil(sum.seconds / 60)}});
  }
  return document::Json{{"include", std::move(include)}}.dump() + "\n";
}

std::string plan_for_gitlab(const Plan& plan, int shards) {
  constexpr int kMostNeeds = 50;  // of one job, on gitlab.com: the merge needs them all
  const int jobs = std::min(shards, kMostNeeds);
  return fmt::format("inputs: {{jobs: {}}}  # each about {}\n", jobs, time_text(shard_of(plan, 1, jobs).seconds));
}

}  // namespace chamber::matrix
