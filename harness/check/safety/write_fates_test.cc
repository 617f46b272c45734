// What no_lost_acks says of values under a key: by hand, and against twins that go through all pairs or try every
// order.
#include "harness/check/safety/write_fates.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <map>

#include "harness/check/safety/no_lost_acks.h"
#include "harness/check/testing/brute_force.h"
#include "harness/check/testing/test_histories.h"
#include "harness/check/testing/twin_rounds.h"
#include "harness/check/testing/twins.h"

namespace chamber {
namespace {

using testing::Contains;
using testing::HasSubstr;

CheckResult check_fates(const History& history) {
  return check_no_lost_acks(history, {.workload = "append"});
}

// One register: what is written and read, one after the other unless a test says otherwise.
class LostWritesTest : public testing::Test {
 protected:
  Operation& write(std::optional<std::int64_t> value, std::int64_t start, std::int64_t end,
                   Outcome outcome = Outcome::kOk) {
    return builder_.add("append", 1, value ? Function::kWrite : Function::kDelete, 1, value, start, end, outcome);
  }
  Operation& read(std::optional<std::int64_t> value, std::int64_t start, bool final = false) {
    Operation& read = builder_.add("append", 2, Function::kRead, 1, value, start, start + 1);
    read.final = final;
    return read;
  }
  CheckResult judge(bool every_read = true) {
    return check_no_lost_acks(builder_.history(), {.workload = "append", .every_read = every_read});
  }

  HistoryBuilder builder_;
};

TEST_F(LostWritesTest, AReplacedValueMayNotComeBack) {
  for (const std::int64_t left : {1, 2, 3}) {
    builder_ = {};
    write(1, 0, 10);
    read(1, 12);
    write(2, 20, 40);
    write(3, 30, 50);
    read(left, 100, true);
    EXPECT_EQ(judge(false).judgement, left == 1 ? Judgement::kFail : Judgement::kPass) << left;
  }
  builder_ = {};
  write(1, 0, 10);
  read(std::nullopt, 100, true);
  EXPECT_EQ(judge(false).judgement, Judgement::kFail);
}

TEST_F(LostWritesTest, WhatWasDeletedMayNotComeBack) {
  for (const bool back : {true, false}) {
    builder_ = {};
    write(1, 0, 10);
    read(1, 12);
    write(std::nullopt, 20, 30);
    read(back ? std::optional<std::int64_t>(1) : std::nullopt, 100, true);
    EXPECT_EQ(judge(false).judgement, back ? Judgement::kFail : Judgement::kPass);
  }
}

// What a store dropped and then overwrote: the final read shows the last write, and all looks well.
TEST_F(LostWritesTest, AWriteThatWasDroppedAndOverwrittenIsFoundByWhoReadBetween) {
  write(1, 0, 10);
  read(1, 12);
  write(2, 20, 30);
  read(1, 40);
  write(3, 50, 60);
  read(3, 100, true);
  const CheckResult result = judge();
  EXPECT_EQ(result.judgement, Judgement::kFail);
  EXPECT_THAT(result.summary, HasSubstr("3 writes acknowledged, 3 verified: 1 lost"));
  EXPECT_THAT(result.evidence, Contains(HasSubstr("lost: process 1 write(1, 2) ok")));
  EXPECT_EQ(judge(false).judgement, Judgement::kPass) << "a read that may be old proves nothing";
}

TEST_F(LostWritesTest, NothingWhereSomethingCertainlyWasIsALoss) {
  write(1, 0, 10);
  read(std::nullopt, 20);
  write(2, 30, 40);
  read(2, 100, true);
  EXPECT_EQ(judge().judgement, Judgement::kFail);
}

TEST_F(LostWritesTest, ACompareAndSetShowsWhatItReplaced) {
  write(1, 0, 10);
  write(2, 20, 30);
  Operation& cas = builder_.add("append", 3, Function::kCas, 1, 3, 40, 50);
  cas.expected = 1;
  read(3, 100, true);
  EXPECT_EQ(judge(false).judgement, Judgement::kFail);
}

TEST_F(LostWritesTest, WhatIsThereAgainWasNotLost) {
  write(1, 0, 10);
  read(std::nullopt, 20);
  read(std::nullopt, 60);
  read(1, 100, true);
  const CheckResult result = judge();
  EXPECT_EQ(result.judgement, Judgement::kPass);
  EXPECT_THAT(result.summary, HasSubstr("1 were stored but invisible for up to 41ms"));
}

TEST_F(LostWritesTest, WhatWasReplacedBeforeAnybodyLookedIsCountedAndTold) {
  for (std::int64_t value = 1; value <= 4; ++value) write(value, 100 * value, 100 * value + 10);
  read(4, 1000, true);
  const CheckResult blind = judge();
  EXPECT_EQ(blind.judgement, Judgement::kInconclusive);
  EXPECT_THAT(blind.summary, HasSubstr("4 writes acknowledged, 1 verified"));
  EXPECT_THAT(blind.summary, HasSubstr("3 were overwritten before any read"));
  EXPECT_THAT(blind.summary, HasSubstr("could easily be missed"));
  read(1, 150);
  EXPECT_EQ(judge().judgement, Judgement::kInconclusive) << "half";
  read(2, 250);
  EXPECT_EQ(judge().judgement, Judgement::kPass);
}

// Of two writes that were under way together either may have replaced the other; one that nobody knows of may have been
// done at any time, one that failed never was.
TEST_F(LostWritesTest, WhatMayBeRightIsNoLoss) {
  write(1, 0, 50);
  write(2, 40, 60);
  read(1, 70);
  write(3, 100, 110);
  read(3, 115);
  write(4, 120, -1, Outcome::kUnknown);
  read(4, 200);
  write(5, 210, 220);
  write(4, 230, 240, Outcome::kFail);
  read(4, 250);
  read(5, 300);
  read(5, 400, true);
  const CheckResult result = judge();
  EXPECT_EQ(result.judgement, Judgement::kPass) << result.summary;
  EXPECT_THAT(result.summary, HasSubstr("4 writes acknowledged, 3 verified")) << "all but 2";
}

// Of a value under a key: there is an order of the writes, in real time, behind which the final read comes.
TEST(LostWrites, AgreesWithBruteForceOnValues) {
  for (const std::uint64_t seed : test_seeds()) {
    std::cout << "seed " << seed << "\n";
    Random random(seed);
    std::map<Judgement, int> seen;
    for (int round = 0; round < kTwinRounds; ++round) {
      HistoryBuilder builder;
      for (std::uint64_t i = 1 + random.below(5); i > 0; --i) {
        const auto start = static_cast<std::int64_t>(random.below(20));
        const Outcome outcome = random.chance(0.6) ? Outcome::kOk : static_cast<Outcome>(random.below(3));
        const bool never = outcome == Outcome::kUnknown && random.chance(0.5);
        const bool deletes = random.chance(0.2);
        std::optional<std::int64_t> value;
        if (!deletes) value = static_cast<std::int64_t>(random.below(4));
        builder.add("append", static_cast<std::uint32_t>(i), deletes ? Function::kDelete : Function::kWrite, 1, value,
                    start, never ? -1 : start + static_cast<std::int64_t>(random.below(10)), outcome);
      }
      std::optional<std::int64_t> left;
      if (!random.chance(0.2)) left = static_cast<std::int64_t>(random.below(5));
      builder.add("append", 9, Function::kRead, 1, left, 100, 101).final = true;
      const History& history = builder.history();
      const Judgement judgement = check_fates(history).judgement;
      ++seen[judgement];
      if (judgement == Judgement::kInconclusive) continue;
      using State = std::optional<std::int64_t>;
      const auto step = [](const State& state, const Operation& operation) -> std::optional<State> {
        if (operation.function != Function::kRead) return State(operation.value);
        if (state != operation.value) return std::nullopt;
        return state;
      };
      const bool has_order = BruteForce(history, State(), step).has_order();
      if (judgement == (has_order ? Judgement::kPass : Judgement::kFail)) continue;
      for (const Operation& operation : history.operations) std::cout << history.describe(operation) << "\n";
      FAIL() << "seed " << seed << ", round " << round << ": " << check_fates(history).summary;
    }
    EXPECT_GT(seen[Judgement::kPass], kTwinRounds / 20);
    EXPECT_GT(seen[Judgement::kFail], kTwinRounds / 20);
  }
}

// Writes, compare-and-sets, deletes and reads of one or two registers that drop writes, forget, or answer as they were.
History random_registers(Random& random) {
  HistoryBuilder builder;
  std::map<std::uint64_t, std::vector<Register>> past;
  const double mischief = random.chance(0.5) ? 0 : 0.2;
  const std::uint64_t keys = 1 + random.below(2);
  std::uint64_t operations = 2 + random.below(6);
  for (std::uint64_t i = 0; i < operations; ++i) {
    const std::uint64_t key = random.below(keys);
    auto& states = past.try_emplace(key, 1).first->second;
    const auto start = static_cast<std::int64_t>(20 * i + random.below(20));
    const std::int64_t end = start + 1 + static_cast<std::int64_t>(random.below(random.chance(0.8) ? 10 : 50));
    const auto process = static_cast<std::uint32_t>(i);
    const Register seen = random.chance(mischief) ? states[random.below(states.size())] : states.back();
    if (random.chance(0.45)) {
      builder.add("append", process, Function::kRead, key, seen, start, end);
      continue;
    }
    const double kind = random.unit();
    const Function function = kind < 0.7 ? Function::kWrite : kind < 0.85 ? Function::kCas : Function::kDelete;
    Register value;
    if (function != Function::kDelete) value = static_cast<std::int64_t>(random.chance(0.1) ? random.below(4) : 10 + i);
    const Outcome outcome = random.chance(0.85) ? Outcome::kOk : static_cast<Outcome>(random.below(3));
    const bool never = outcome == Outcome::kUnknown && random.chance(0.5);
    Operation& write = builder.add("append", process, function, key, value, start, never ? -1 : end, outcome);
    if (function == Function::kCas) write.expected = seen;
    const bool applies = outcome == Outcome::kOk ? !random.chance(mischief) : random.chance(0.3);
    if (applies) states.push_back(value);
  }
  for (const auto& [key, states] : past) {
    if (random.chance(0.05)) continue;
    const auto start = static_cast<std::int64_t>(20 * operations++ + 100);
    Register left = random.chance(mischief) ? states[random.below(states.size())] : states.back();
    if (random.chance(mischief / 10)) left = 99;
    builder.add("append", static_cast<std::uint32_t>(operations), Function::kRead, key, left, start, start + 1).final =
        true;
  }
  return builder.history();
}

// What the headers say of values, one pair of operations at a time.
class RegisterTwin {
 public:
  RegisterTwin(const History& history, bool every_read) : history_(history), every_read_(every_read) {}

  Judgement judge() const {
    std::uint64_t acknowledged = 0;
    std::uint64_t told = 0;
    bool wrong = false;
    for (const Operation& operation : history_.operations) {
      wrong =
          wrong || (operation.final && operation.value && some(operation.key, writes) && !somebody_wrote(operation));
      if (!writes(operation) || operation.outcome != Outcome::kOk) continue;
      ++acknowledged;
      const auto there = last_told(operation);
      told += there ? 1 : 0;
      wrong = wrong || there == false;
    }
    if (acknowledged == 0) return Judgement::kInconclusive;
    if (wrong) return Judgement::kFail;
    return 2 * told > acknowledged && all_read() ? Judgement::kPass : Judgement::kInconclusive;
  }

 private:
  static bool writes(const Operation& operation) { return operation.function != Function::kRead; }
  static Register left(const Operation& write) {
    return write.function == Function::kDelete ? std::nullopt : write.value;
  }
  template <typename Predicate>
  bool some(std::uint64_t key, Predicate predicate) const {
    return std::any_of(history_.operations.begin(), history_.operations.end(),
                       [&](const Operation& other) { return other.key == key && predicate(other); });
  }
  bool somebody_wrote(const Operation& read) const {
    return some(read.key, [&](const Operation& write) {
      return writes(write) && write.outcome != Outcome::kFail && left(write) == read.value && write.start <= read.end;
    });
  }
  // Whether it is there, by the last look that tells; none where none does.
  std::optional<bool> last_told(const Operation& write) const {
    std::optional<bool> there;
    for (const Operation& look : history_.operations) {  // by start
      const bool compares = look.function == Function::kCas;
      if (look.key != write.key || look.outcome != Outcome::kOk || look.start <= write.end) continue;
      if (writes(look) && !compares) continue;
      const Register shows = compares ? look.expected : look.value;
      const bool proves = compares || look.final || every_read_;
      if (shows == left(write)) {
        there = true;
      } else if (proves && is_newest(write, look) && certainly_before(shows, write)) {
        there = false;
      }
    }
    return there;
  }
  bool is_newest(const Operation& write, const Operation& look) const {
    return !some(write.key, [&](const Operation& other) {
      return writes(other) && other.outcome == Outcome::kOk && other.end < look.start && other.start > write.start;
    });
  }
  // Whoever may have written the value had ended before the write began.
  bool certainly_before(const Register& value, const Operation& write) const {
    bool possible = !value;
    for (const Operation& other : history_.operations) {
      const bool may = writes(other) && other.outcome != Outcome::kFail && left(other) == value;
      if (other.key != write.key || !may) continue;
      possible = true;
      if (other.outcome == Outcome::kUnknown || other.end >= write.start) return false;
    }
    return possible;
  }
  bool all_read() const {
    return std::all_of(history_.operations.begin(), history_.operations.end(), [&](const Operation& write) {
      if (!writes(write) || write.outcome == Outcome::kFail) return true;
      return some(write.key, [](const Operation& read) { return read.final; });
    });
  }

  const History& history_;
  const bool every_read_;
};

TEST(LostWrites, OfValuesAgreesWithItsTwin) {
  for (const bool every_read : {false, true}) {
    expect_twin_agrees(
        random_registers,
        [&](const History& history) {
          return check_no_lost_acks(history, {.workload = "append", .every_read = every_read});
        },
        [&](const History& history) { return RegisterTwin(history, every_read).judge(); });
  }
}

// Whatever has an order in which each read shows the last write has lost nothing.
TEST(LostWrites, AccusesNoRegisterThatIsLinearizable) {
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    int failed = 0;
    for (int round = 0; round < kTwinRounds; ++round) {
      History history = random_registers(random);
      // One key at a time: the other's operations have nothing to do with its order.
      std::erase_if(history.operations, [key = history.operations.front().key](const Operation& operation) {
        return operation.key != key;
      });
      const CheckResult result = check_no_lost_acks(history, {.workload = "append", .every_read = true});
      if (result.judgement != Judgement::kFail) continue;
      ++failed;
      if (!BruteForce(history, Register(), register_step).has_order()) continue;
      for (const Operation& operation : history.operations) std::cout << history.describe(operation) << "\n";
      FAIL() << "seed " << seed << ", round " << round << ": " << result.summary;
    }
    EXPECT_GT(failed, kTwinRounds / 20);
  }
}

// Standbys that answer as it was: the last reads alone tell what was lost, and there nothing is.
TEST(LostWrites, AccusesNoRegisterThatIsReadFromStandbys) {
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    for (int round = 0; round < kTwinRounds / 10; ++round) {
      HistoryBuilder builder;
      std::vector<Register> states(1);
      for (std::int64_t i = 0; i < 12; ++i) {
        if (random.chance(0.5)) {
          builder.add("append", 1, Function::kWrite, 1, i, 10 * i, 10 * i + 5);
          states.emplace_back(i);
        } else {
          builder.add("append", 2, Function::kRead, 1, states[random.below(states.size())], 10 * i, 10 * i + 5);
        }
      }
      builder.add("append", 2, Function::kRead, 1, states.back(), 500, 501).final = true;
      const CheckResult result = check_fates(builder.history());
      ASSERT_NE(result.judgement, Judgement::kFail) << "seed " << seed << ", round " << round << ": " << result.summary;
    }
  }
}

}  // namespace
}  // namespace chamber
