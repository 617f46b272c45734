#include "harness/check/allowed_loss/losses.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <map>

#include "harness/check/allowed_loss/lost_since.h"
#include "harness/check/testing/test_histories.h"

namespace chamber {
namespace {

// A store with one request every 50 ms, which is set back several times. Each key is read after each restore.
class StoreWithRestores {
 public:
  StoreWithRestores(Random& random, bool has_lists) : random_(random), has_lists_(has_lists) {
    for (std::uint64_t left = 2 + random.below(3); left > 0; --left) {
      serve(150);
      const std::size_t backup = kept_.size();
      serve(10 + random.below(300));
      restore(backup);
    }
    serve(20);
    read_all(true);
  }

  HistoryBuilder built;
  std::vector<Loss> expected;

 private:
  struct Write {
    std::uint64_t key;
    std::int64_t at;  // also its value
  };
  static constexpr std::uint64_t kKeys = 4;

  void serve(std::uint64_t requests) {
    for (std::uint64_t i = 0; i < requests; ++i) {
      const std::uint64_t key = random_.below(kKeys);
      if (i > 0 && random_.chance(0.5)) {
        read(key, false);
        continue;
      }
      kept_.push_back({key, now_ += 50});
      built.add("w", 0, has_lists_ ? Function::kAppend : Function::kWrite, key, now_, now_ - 5, now_);
    }
  }

  void read(std::uint64_t key, bool is_final) {
    std::vector<std::int64_t> values;
    for (const Write& write : kept_) {
      if (write.key == key) values.push_back(write.at);
    }
    now_ += 50;
    Operation& operation = built.add("w", 1, Function::kRead, key, {}, now_ - 5, now_);
    operation.final = is_final;
    if (!has_lists_ && !values.empty()) operation.value = values.back();
    if (has_lists_) built.history().set_payload(built.history().operations.back(), values);
  }

  void read_all(bool is_final) {
    for (std::uint64_t key = 0; key < kKeys; ++key) read(key, is_final);
  }

  void restore(std::size_t backup) {
    const std::string name = fmt::format("restore{}", expected.size());
    built.event(now_ += 50, FaultStart{fault_named(name)});
    expected.push_back({.cause = name,
                        .count = kept_.size() - backup,
                        .length_s = static_cast<double>(now_ - kept_[backup].at) / 1000});
    kept_.resize(backup);
    built.event(now_ += 1000, FaultEnd{fault_named(name)});
    read_all(false);
  }

  Random& random_;
  bool has_lists_;
  std::int64_t now_ = 0;
  std::vector<Write> kept_;
};

// The replicas lag from 10 s, the primary dies at 20 s, and the writes from `oldest_ms` on are lost.
bool is_lower_bound(std::int64_t oldest_ms, const std::map<std::size_t, Duration>& lags) {
  const FaultId lag{.name = "partition", .kind = "partition", .index = 0};
  const FaultId death{.name = "kill", .kind = "kill", .index = 1};
  HistoryBuilder built;
  built.event(10'000, FaultStart{lag});
  built.event(10'050, FaultProved{lag});
  std::vector<std::int64_t> kept;
  for (std::int64_t at = 100; at < 20'000; at += 100) {
    built.add("w", 0, Function::kAppend, 0, at, at - 5, at);
    if (at < oldest_ms) kept.push_back(at);
  }
  built.event(20'000, FaultStart{death});
  built.event(50'000, FaultEnd{death});
  built.event(50'000, FaultEnd{lag});
  built.add("w", 1, Function::kRead, 0, {}, 51'000, 51'005).final = true;
  built.history().set_payload(built.history().operations.back(), kept);
  const History& history = built.history();
  const LossRules rules{.workload = "w", .lags = lags};
  return measure_losses(history, write_lives(history, "w"), rules).at(0).figures(history, rules).at_least;
}

TEST(Losses, OneAsLongAsTheInjectedLagIsALowerBound) {
  EXPECT_TRUE(is_lower_bound(10'100, {{0, Duration::max()}}));
  EXPECT_FALSE(is_lower_bound(15'000, {{0, Duration::max()}})) << "the servers limited it";
  EXPECT_TRUE(is_lower_bound(18'000, {{0, std::chrono::seconds(2)}})) << "a delay of 2 s";
  EXPECT_FALSE(is_lower_bound(10'100, {})) << "that fault made no replica lag";
}

TEST(Losses, EachOfSeveralHasItsCauseItsCountAndItsLength) {
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    for (int round = 0; round < 100; ++round) {
      SCOPED_TRACE(fmt::format("seed {}, round {}", seed, round));
      StoreWithRestores store(random, round % 2 == 0);
      const History& history = store.built.history();
      const std::vector<MeasuredLoss> losses = measure_losses(history, write_lives(history, "w"), {"w"});
      ASSERT_EQ(losses.size(), store.expected.size());
      for (std::size_t i = 0; i < losses.size(); ++i) {
        const Loss loss = losses[i].figures(history, {"w"});
        EXPECT_EQ(loss.cause, store.expected[i].cause);
        EXPECT_EQ(loss.count, store.expected[i].count);
        EXPECT_NEAR(loss.length_s, store.expected[i].length_s, 1e-6);
      }
    }
  }
}

TEST(Losses, ALimitJudgesOnlyItsOwnFaultIfTheOthersAreCovered) {
  Random random(1);
  StoreWithRestores store(random, true);
  const auto length = std::chrono::ceil<Duration>(std::chrono::duration<double>(store.expected[0].length_s + 0.01));
  LossRules rules{"w", {{"restore0", length}}};
  EXPECT_EQ(check_lost_since(store.built.history(), rules, rules.limits[0]).judgement, Judgement::kFail);
  rules.rpo = std::chrono::seconds(20);
  const CheckResult result = check_lost_since(store.built.history(), rules, rules.limits[0]);
  EXPECT_EQ(result.judgement, Judgement::kPass) << result.summary;
  EXPECT_NEAR(result.budget.value().observed, store.expected[0].length_s, 1e-6);
}

}  // namespace
}  // namespace chamber
