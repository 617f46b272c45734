// For tests: searches whose trials are made up, and take no real time.
#pragma once

#include <gmock/gmock.h>

#include "fixtures/registry/services.h"
#include "harness/explore/plan/scenario_text.h"
#include "harness/explore/search.h"

namespace chamber::explore {

using System = std::function<TrialResult(const Record&)>;

// What a trial takes besides its load, and how many cells the machine can carry.
struct MadeUpCosts {
  Duration bring_up = std::chrono::seconds(5);
  Duration aftermath = std::chrono::seconds(1);
  std::size_t cells = 2;
};

class MadeUpRunner final : public TrialRunner {
 public:
  MadeUpRunner(const Space& space, System system, const MadeUpCosts& costs = {})
      : space_(space), system_(std::move(system)), costs_(costs) {}

  Result<void> start(const Record& record) override {
    for (const auto& [end, other] : running_) {
      EXPECT_TRUE(record.stage != Stage::kConfirm && other.stage != Stage::kConfirm) << "a confirmation is not alone";
      EXPECT_NE(record.cell, other.cell);
    }
    EXPECT_EQ(cells_.insert(record.cell).second, record.has_new_cell());
    Record ended = record;
    ended.took =
        load_length(space_, record.trial) + costs_.aftermath + (record.has_new_cell() ? costs_.bring_up : Duration());
    ended.result = system_(record);
    running_.emplace(elapsed_ + ended.took, ended);
    return {};
  }
  Result<void> end_cell(int cell) override {
    EXPECT_EQ(cells_.erase(cell), 1U);
    return {};
  }
  Result<std::optional<Record>> wait(Duration until) override {
    EXPECT_EQ(cells_.size(), running_.size()) << "a cell is idle";
    elapsed_ = std::min(running_.begin()->first, until);
    if (running_.begin()->first > until) return std::optional<Record>();
    return std::optional(running_.extract(running_.begin()).mapped());
  }
  [[nodiscard]] Duration elapsed() const override { return elapsed_; }
  [[nodiscard]] bool is_interrupted() const override { return false; }
  [[nodiscard]] bool has_spare_cpu() const override { return cells_.size() < costs_.cells; }

 private:
  const Space& space_;
  System system_;
  MadeUpCosts costs_;
  std::multimap<Duration, Record> running_;
  std::set<int> cells_;
  Duration elapsed_{};
};

inline Space space_of(const SpaceRequest& request) {
  const Declaration shop{"shop.yaml", R"(run: [shop]
port: 8000
needs: [postgres]
workloads:
  api: {model: set, add: {post: "/${key}/${value}"}, read: {get: "/${key}", value: body}}
)"};
  EXPECT_TRUE(use_services({shop}));
  Result<Space> space = make_space(request);
  if (!space) throw std::runtime_error(space.error().message());
  return *std::move(space);
}

inline TrialResult always_passes(const Record& /*record*/) {
  return {};
}

inline TrialResult failure_if(bool fails, SymptomKind kind = SymptomKind::kData, const std::string& type = "stale") {
  if (!fails) return {};
  return {Ending::kFailed, "why", {{kind, "a check", "vault.register", type, "", "", "<b>\nsummary"}}, {}, {},
          {"vault 1"}};
}

inline Records searched(const Space& space, int minutes, const System& system, const Planning& planning = {},
                        Records records = {}, const MadeUpCosts& costs = {}) {
  MadeUpRunner runner(space, system, costs);
  TablePlanner planner(space, planning);
  EXPECT_TRUE(search(space, {.length = std::chrono::minutes(minutes), .adds_cells = true}, planner, runner, records));
  return records;
}

}  // namespace chamber::explore
