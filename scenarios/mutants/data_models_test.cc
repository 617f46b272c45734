// The invariants that a team's workload has by its model alone.
#include <gmock/gmock.h>

#include "fixtures/registry/services.h"
#include "scenarios/mutants/test_runs.h"

namespace chamber::mutants {
namespace {

using testing::Contains;
using testing::HasSubstr;

class DataModelTest : public SimulatedRunTest {
 protected:
  static void declare(const std::string& workload) {
    const auto used =
        use_services({{"shop.yaml", "workloads: {orders: {driver: [./driver], model: " + workload + "}}\n"}});
    ASSERT_TRUE(used) << used.error().message();
  }
  void simulate_model(const std::string& workload) {
    declare(workload);
    const std::string text =
        "name: x\nabout: It works.\nstack: {shop: 1}\nload: [{workload: shop.orders, rate: 40/s}]\n"
        "duration: 12s\nchecks: [{outage: shop.orders, at_most: 1s}]\n";
    simulate_plan(language::make_plan({.file = "x.yaml", .text = text}, language::standard_vocabulary()));
  }
  // The service stays in the vocabulary, whose workloads other tests expect to promise everything.
  void TearDown() override { declare("append"); }
};

TEST_F(DataModelTest, EveryDefectFailsTheCheckThatItsAdviceNames) {
  for (const char* model : {"register", "set", "append", "list-append", "bank", "handed-out"}) {
    ASSERT_NO_FATAL_FAILURE(simulate_model(model));
    const History healthy = history_;
    const std::vector<Mutator> mutators = data_mutators({plan_, budgets_, history_}, plan_.load.front()).value();
    ASSERT_GE(mutators.size(), 3U);
    for (const Mutator& mutator : mutators) {
      history_ = healthy;
      ASSERT_TRUE(mutator.apply(history_)) << model << ": " << mutator.name;
      std::vector<std::string> effective;
      for (const std::string& check : failed_checks())
        effective.push_back("add {" + check.substr(0, check.find(' ')) + ": shop.orders}");
      EXPECT_THAT(effective, Contains(mutator.advice)) << model << ": " << mutator.name;
    }
  }
}

TEST_F(DataModelTest, WithoutFinalReadsNothingIsVerified) {
  for (const std::string model : {"register", "set", "append", "list-append", "bank", "handed-out"}) {
    ASSERT_NO_FATAL_FAILURE(simulate_model(model));
    std::erase_if(history_.operations, [](const Operation& operation) { return operation.final; });
    const Verdict verdict = judge();
    ASSERT_EQ(verdict.overall, Judgement::kInconclusive) << model;
    EXPECT_THAT(std::ranges::find(verdict.results, Judgement::kInconclusive, &CheckResult::judgement)->summary,
                testing::AllOf(HasSubstr("not verified"), testing::Not(HasSubstr("overwritten"))));
  }
}

TEST_F(DataModelTest, AServiceMayPromiseStaleReadsAndStillMustNotLoseData) {
  for (const std::string model : {"register", "set", "append", "bank"}) {
    const std::string fresh = model == "register" ? "linearizable" : "no_stale_reads";
    ASSERT_NO_FATAL_FAILURE(simulate_model(fmt::format("{}, not_guaranteed: {{{}: It has a cache.}}", model, fresh)));
    mutate_data("shop.orders", "stale value");
    EXPECT_EQ(judge().overall, Judgement::kPass) << model;
    const CheckResult finding = result_of(fresh + " shop.orders");
    EXPECT_THAT(finding.summary, HasSubstr("would fail"));
    EXPECT_THAT(finding.not_enforced, HasSubstr("It has a cache."));
    mutate_data("shop.orders", "lost value");
    EXPECT_THAT(failed_checks(), testing::ElementsAre("no_lost_acks shop.orders")) << model;
  }
}

}  // namespace
}  // namespace chamber::mutants
