// Faults that wait for events, on a team's own service. It logs each request.
#include "harness/check/events/event_notes.h"
#include "harness/check/windows.h"
#include "harness/cli/services/test_switch_service.h"
#include "harness/history/reader.h"

namespace chamber::test {
namespace {

class FaultEventTest : public SwitchServiceTest {
 protected:
  Ended run_faults(const std::string& duration, const std::string& faults) {
    add_web("");
    add_web_scenario(duration, faults, "{outage: web.up, at_most: 1m}");
    return run("web", {"--set", "stack.web=2"});
  }
};

TEST_F(FaultEventTest, FaultsFollowALogLineAndEachOther) {
  using std::chrono::milliseconds;
  const Ended ended = run_faults(
      "10s",
      "{at: 0s, as: a, when: {log: GET /up, on: web-1}, within: 2s, after: 300ms, do: kill, target: web.event_node, "
      "for: 6s, until: {end_of: b, after: 200ms}},"
      "{at: 0s, as: b, when: {start_of: a}, within: 4s, do: pause, target: web.event_peers, for: 300ms},"
      "{at: 0s, when: {recovery_from: a}, within: 9s, do: partition, target: web.hit_by.a, for: 500ms}");
  ASSERT_EQ(judgement_of("events seen"), "pass") << ended.out << ended.err;
  EXPECT_EQ(judgement_of("faults proved"), "pass") << ended.out;
  const History history = load_history(last_run() / "history.bin").value();
  const std::vector<FaultRecord> faults = fault_records(history);
  ASSERT_EQ(faults.size(), 3U);
  EXPECT_EQ(faults[0].what, "kill web-1");
  EXPECT_EQ(faults[1].what, "pause web-0");
  EXPECT_EQ(faults[2].what, "partition web-1");
  EXPECT_GE(faults[1].removal() - faults[1].from, milliseconds(300));
  EXPECT_GE(faults[0].removal() - faults[1].removal(), milliseconds(200));
  EXPECT_LT(faults[0].removal() - faults[0].from, milliseconds(6000));
  EXPECT_GE(faults[2].from, faults[0].to);
  EXPECT_GE(event_delays(history).at(0), milliseconds(300));
}

TEST_F(FaultEventTest, AFaultThatWaitsForItsTargetHasMissedTheEvent) {
  const Ended ended =
      run_faults("7s",
                 "{at: 0s, as: a, when: {log: GET /up, on: web-0}, within: 1s, do: wipe, target: web-0, for: 2s},"
                 "{at: 0s, when: {start_of: a}, within: 5s, do: wipe, target: web-0, for: 300ms}");
  EXPECT_EQ(judgement_of("events seen"), "inconclusive") << ended.out << ended.err;
  EXPECT_THAT(ended.out, testing::HasSubstr("had to wait"));
}

TEST_F(FaultEventTest, AFaultWaitsForItsOwnTimeIfTheOtherHasEnded) {
  const Ended ended = run_faults("4s",
                                 "{at: 0s, as: a, do: run, command: 'true'},"
                                 "{at: 2s, when: {end_of: a}, within: 1s, do: pause, target: web-0, for: 300ms}");
  ASSERT_EQ(judgement_of("events seen"), "pass") << ended.out << ended.err;
  const std::vector<FaultRecord> faults = fault_records(load_history(last_run() / "history.bin").value());
  ASSERT_EQ(faults.size(), 2U);
  EXPECT_GE(faults[1].from - faults[0].from, std::chrono::seconds(1));
}

TEST_F(FaultEventTest, AMissedEventIsInconclusiveAndNamed) {
  for (const std::string keys : {"within: 300ms, when", "until"}) {
    const Ended ended =
        run_faults("2s", "{at: 0s, do: pause, target: web-0, for: 300ms, " + keys + ": {log: <never>, on: web.all}}");
    EXPECT_EQ(ended.code, 4) << ended.out << ended.err;
    EXPECT_THAT(ended.out,
                testing::HasSubstr("A fault missed its event: {log: \"<never>\", on: web.all} did not come"));
    EXPECT_THAT(text_of(last_run() / "report.html"), testing::Not(testing::HasSubstr("<never>")));
    EXPECT_EQ(chamber({"check", last_run()}).code, 4);
  }
}

}  // namespace
}  // namespace chamber::test
