// For tests: searches whose trials are made up, and take no real time.
#pragma once

#include <gmock/gmock.h>

#include "fixtures/registry/services.h"
#include "harness/explore/search.h"

namespace chamber::explore {

using System = std::function<TrialResult(const Record&)>;

class MadeUpRunner final : public TrialRunner {
 public:
  explicit MadeUpRunner(System system) : system_(std::move(system)) {}

  Result<void> start(const Record& record) override {
    for (const auto& [end, other] : running_)
      EXPECT_TRUE(record.stage != Stage::kConfirm && other.stage != Stage::kConfirm) << "a confirmation is not alone";
    Record ended = record;
    ended.took = record.trial.duration() + std::chrono::seconds(6);
    ended.result = system_(record);
    running_.emplace(elapsed_ + ended.took, ended);
    return {};
  }
  Result<std::optional<Record>> wait(Duration until) override {
    auto first = running_.extract(running_.begin());
    elapsed_ = std::min(first.key(), until);
    return first.key() <= until ? std::optional(first.mapped()) : std::nullopt;
  }
  [[nodiscard]] Duration elapsed() const override { return elapsed_; }

 private:
  System system_;
  std::multimap<Duration, Record> running_;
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
                        Records records = {}) {
  MadeUpRunner runner(system);
  EXPECT_TRUE(search(space, {planning, std::chrono::minutes(minutes)}, runner, records));
  return records;
}

}  // namespace chamber::explore
