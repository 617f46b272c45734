#include "harness/check/recovery/nodes_recovered.h"

#include <gmock/gmock.h>

#include "harness/check/testing/test_histories.h"

namespace chamber {
namespace {

class NodesRecovered : public testing::Test {
 protected:
  NodesRecovered() {
    run_.event(10'000, EventKind::kFaultEnd, "partition a", "undone");
    run_.event(30'000, EventKind::kLoadEnd, "w");
  }
  void note(std::string_view what, const std::string& node, const std::string& seen, std::int64_t at = 31'000) {
    run_.event(at, EventKind::kNote, std::string(what) + node, seen);
  }
  CheckResult result() { return check_nodes_recovered(run_.history()); }

  HistoryBuilder run_;
};

TEST_F(NodesRecovered, AHistoryWithoutAnExaminationKeepsItsVerdict) {
  for (const int at : {25'000, 27'000, 29'000}) note(kRestartedNode, "a", "exited", at);
  EXPECT_FALSE(has_node_examination(run_.history()));
  EXPECT_EQ(result().judgement, Judgement::kPass);
}

TEST_F(NodesRecovered, ANodeThatNoFaultRestartedCanFailIt) {
  note(kHealthyNode, "b", "it is the primary");
  EXPECT_EQ(result().judgement, Judgement::kPass);
  note(kUnexaminedNode, "c", "the login is refused");
  EXPECT_EQ(result().judgement, Judgement::kInconclusive);
  note(kUnhealthyNode, "a", "PostgreSQL accepts no connection\npg_rewind failed");
  EXPECT_EQ(result().judgement, Judgement::kFail);
  EXPECT_EQ(result().summary, "1 of 3 nodes unhealthy at the end; a: PostgreSQL accepts no connection");
  EXPECT_THAT(result().evidence, testing::Contains("  pg_rewind failed"));
  EXPECT_THAT(result().violations.at(0).nodes, testing::ElementsAre("a"));
  EXPECT_EQ(result().violations.at(0).detail, "a: PostgreSQL accepts no connection");
}

TEST_F(NodesRecovered, HealthAtTheEndDoesNotExcuseALateRecovery) {
  run_.event(20'000, EventKind::kFaultEnd, "kill a", "not recovered: a: it is sealed");
  note(kHealthyNode, "a", "it is the active node");
  EXPECT_THAT(result().violations.at(0).nodes, testing::ElementsAre("a"));
  EXPECT_EQ(result().violations.at(0).detail, "a: it is sealed");
  EXPECT_EQ(result().judgement, Judgement::kFail);
}

TEST_F(NodesRecovered, RestartsAreALoopWhenTheyLastUntilTheLoadEnds) {
  note(kHealthyNode, "a", "it is ready");
  for (const int at : {8000, 9000, 11'000, 12'000, 13'000}) note(kRestartedNode, "a", "exited", at);
  EXPECT_EQ(result().judgement, Judgement::kPass);
  for (const int at : {18'000, 23'000, 28'000}) note(kRestartedNode, "a", "exited", at);
  EXPECT_EQ(result().judgement, Judgement::kFail);
  EXPECT_THAT(result().summary, testing::HasSubstr("restart loop under load: 6 restarts"));
}

}  // namespace
}  // namespace chamber
