#include "harness/check/windows.h"

#include <gmock/gmock.h>

#include "harness/check/testing/test_histories.h"

namespace chamber {
namespace {

TEST(FaultRecords, TellApartFaultsWithTheSameSubject) {
  using enum EventKind;
  HistoryBuilder run;
  std::int64_t at = 0;
  for (const auto& [index, kind] : {std::pair(0U, kFaultStart),
                                    {0U, kFaultProved},
                                    {1U, kFaultStart},
                                    {1U, kFaultNotProved},
                                    {1U, kFaultEnd},
                                    {0U, kFaultUndo},
                                    {0U, kFaultEnd}}) {
    run.event(++at, kNote, std::string(kFaultNote), fault_note(index, "kill", {"a", "b"}));
    run.event(at, kind, "kill a, b");
  }
  const std::vector<FaultRecord> faults = fault_records(run.history());
  ASSERT_EQ(faults.size(), 2U);
  EXPECT_EQ(faults[0].removal(), at_ms(6));
  EXPECT_EQ(faults[0].disproof, nullptr);
  EXPECT_EQ(faults[1].index, 1U);
  EXPECT_EQ(faults[1].to, at_ms(5));
  EXPECT_EQ(faults[1].proof, nullptr);
  EXPECT_THAT(faults[1].nodes, testing::ElementsAre("a", "b"));
}

TEST(FaultRecords, ComeFromTheSubjectsOfAnOldHistory) {
  HistoryBuilder run;
  run.event(1, EventKind::kFaultStart, "upgrade a, b to 1.2");
  const FaultRecord fault = fault_records(run.history()).at(0);
  EXPECT_EQ(fault.kind, "upgrade");
  EXPECT_THAT(fault.nodes, testing::ElementsAre("a", "b"));
  EXPECT_EQ(fault.to, run.history().complete_until);
}

}  // namespace
}  // namespace chamber
