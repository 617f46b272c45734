// Transactions on registers whose values can't be told from each other, against the twin that tries every order.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>

#include "harness/check/linearizability/linearizable.h"
#include "harness/check/testing/test_transactions.h"
#include "harness/check/testing/twins.h"
#include "harness/check/transactions/transactions.h"

namespace chamber {
namespace {

using testing::HasSubstr;

// Two registers that hold 1, 2 or nothing; some transactions read what was there before, or half of it.
History few_values(Random& random) {
  TxnHistory made;
  Lists state;
  std::vector<Lists> past = {state};
  const double lies = random.chance(0.4) ? 0 : 0.3;
  for (std::uint64_t i = 1 + random.below(6); i > 0; --i) {
    const double fate = random.unit();
    const Outcome outcome = fate < 0.8 ? Outcome::kOk : fate < 0.9 ? Outcome::kUnknown : Outcome::kFail;
    const bool applies = outcome == Outcome::kOk || (outcome == Outcome::kUnknown && random.chance(0.5));
    Lists seen = random.chance(lies) ? past[random.below(past.size())] : state;
    Txn txn;
    for (std::uint64_t k = 1 + random.below(3); k > 0; --k) {
      const std::uint64_t key = random.below(2);
      if (random.chance(0.5)) {
        txn.push_back(write(key, 1 + static_cast<std::int64_t>(random.below(2))));
        seen[key] = txn.back().values;
        if (applies) state[key] = txn.back().values;
      } else {
        txn.push_back(read(key, random.chance(lies / 3) ? std::vector<std::int64_t>{2} : seen[key]));
      }
    }
    past.push_back(state);
    const auto start = static_cast<std::int64_t>(10 * past.size() - random.below(25) + 25);
    made.add(txn, start, start + 1 + static_cast<std::int64_t>(random.below(25)), outcome);
  }
  return made.history();
}

TEST(MultiRegister, AgreesWithBruteForce) {
  for (const std::uint64_t seed : test_seeds()) {
    std::cout << "seed " << seed << "\n";
    Random random(seed);
    std::map<bool, int> seen;
    for (int round = 0; round < kTwinRounds; ++round) {
      const History history = few_values(random);
      for (const RealTime time : {RealTime::kCounts, RealTime::kIsFree}) {
        const CheckResult result =
            check_linearizable(history, {.model = Model::kMultiRegister, .limits = {.threads = 1}, .time = time});
        if (result.judgement == Judgement::kInconclusive) {
          ASSERT_THAT(result.summary, HasSubstr("too few"));
          continue;
        }
        const bool serial = has_serial_order(history, time == RealTime::kCounts);
        ++seen[serial];
        if (serial == (result.judgement == Judgement::kPass)) continue;
        for (const Operation& operation : history.operations) std::cout << history.describe(operation) << "\n";
        FAIL() << "seed " << seed << ", round " << round << ": brute force finds " << (serial ? "an" : "no")
               << " order, the checker: " << result.summary;
      }
    }
    EXPECT_GT(seen[true], kTwinRounds / 7);
    EXPECT_GT(seen[false], kTwinRounds / 7);
  }
}

TEST(MultiRegister, JudgesWhereAValueOfATransactionIsWrittenTwice) {
  const auto judged = [](const History& history, Isolation level) {
    return check_rw_register(history, {.level = level}).judgement;
  };
  TxnHistory late;  // 1 is back once 2 was written, and after that is read as if it weren't
  late.add({write(1, 1), write(2, 1)}, 0, 1).add({write(1, 2)}, 2, 3).add({write(1, 1)}, 4, 5);
  late.add({read(1, {2}), read(2, {1})}, 6, 7);
  EXPECT_EQ(judged(late.history(), Isolation::kStrictSerializable), Judgement::kFail);
  EXPECT_EQ(judged(late.history(), Isolation::kSerializable), Judgement::kPass);
  EXPECT_EQ(judged(late.history(), Isolation::kReadCommitted), Judgement::kPass);

  TxnHistory skewed;  // each saw the other's register before it was written
  skewed.add({write(1, 1), write(2, 1)}, 0, 1).add({write(3, 1)}, 0, 1).add({write(3, 1)}, 0, 1);
  skewed.add({read(1, {1}), write(2, 2)}, 2, 9).add({read(2, {1}), write(1, 2)}, 2, 9);
  const CheckResult result = check_rw_register(skewed.history(), {});
  EXPECT_EQ(result.judgement, Judgement::kFail);
  EXPECT_THAT(result.summary, HasSubstr("the transactions are not linearizable: by "));
  const CheckResult unsure = check_rw_register(skewed.history(), {.level = Isolation::kRepeatableRead});
  EXPECT_EQ(unsure.judgement, Judgement::kInconclusive) << "snapshots may show this";
  EXPECT_THAT(unsure.summary, HasSubstr("twice"));
}

TEST(MultiRegister, ListsAndOtherOperationsAreNoneOfIt) {
  TxnHistory lists;
  lists.add({append(1, 1)}).add({list(1, {1})});
  const CheckResult result = check_linearizable(lists.history(), {.model = Model::kMultiRegister});
  EXPECT_EQ(result.judgement, Judgement::kInconclusive);
  EXPECT_THAT(result.summary, HasSubstr("single values"));
  TxnHistory blind;
  blind.add({write(1, 1)}).add({write(1, 2)});
  EXPECT_EQ(check_linearizable(blind.history(), {.model = Model::kMultiRegister}).judgement, Judgement::kInconclusive);
}

}  // namespace
}  // namespace chamber
