#include "reports/evidence/run_events.h"

#include <gmock/gmock.h>

#include "harness/check/events/event_notes.h"
#include "reports/answer/answer.h"

namespace chamber {
namespace {

Event note_at_second(int second, std::string_view subject, const char* detail) {
  return {Instant(std::chrono::seconds(second)), EventKind::kNote, std::string(subject), detail};
}

TEST(RunEvents, AnActivityLastsFromItsLastStartToItsEndOnTheSameNode) {
  History history;
  history.events = {{Instant(std::chrono::seconds(1)), EventKind::kLoadStart, "postgres.append", ""},
                    note_at_second(3, "logged postgres.rewind_started", "postgres-0"),
                    note_at_second(5, "logged postgres.rewind_started", "postgres-0"),
                    note_at_second(6, "logged postgres.rewind_finished", "postgres-1"),
                    note_at_second(8, "logged postgres.rewind_finished", "postgres-0")};
  const std::vector<RunEvent> events = events_of_history(history);
  ASSERT_EQ(events.size(), 4U);
  EXPECT_FALSE(events[0].length);
  EXPECT_EQ(events[1].at, std::chrono::seconds(4));
  EXPECT_EQ(events[1].length, std::chrono::seconds(3));
}

TEST(RunEvents, TheAnswerNamesAMissedEventAndTheEvidenceSaysWhenItCame) {
  History history;
  history.events = {note_at_second(3, kEventMissedNote, "vault.elected did not come within 1s to start kill vault-0"),
                    note_at_second(4, "logged vault.elected", "vault-1")};
  const Verdict verdict = Verdict::of({check_events_seen(history)});
  EXPECT_EQ(verdict.overall, Judgement::kInconclusive);
  EXPECT_THAT(answer_of(verdict).headline, testing::HasSubstr("vault.elected did not come"));
  EXPECT_THAT(verdict.results[0].evidence.back(), testing::StartsWith("vault-1 logged vault.elected at"));
}

}  // namespace
}  // namespace chamber
