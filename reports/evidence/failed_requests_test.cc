#include "reports/evidence/failed_requests.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/history/events.h"
#include "reports/run/test_runs.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

// Ten requests a second for 30 s, to four nodes in turn. Each node gets reads and writes in turn.
Report report_of_requests(const std::function<void(History&, Operation&, int at_ms)>& change,
                          std::vector<Event> events = {}) {
  History history;
  history.origin = test_instant({});
  for (int i = 0; i < 300; ++i) {
    Operation one;
    one.intended = one.start = test_instant(milliseconds(100 * i));
    one.end = one.start + milliseconds(2);
    one.workload = history.intern("objectstore.put_get");
    one.node = history.intern(fmt::format("objectstore-{}", i % 4));
    one.function = i % 8 < 4 ? Function::kWrite : Function::kRead;
    one.outcome = Outcome::kOk;
    change(history, one, 100 * i);
    history.operations.push_back(one);
  }
  history.events = std::move(events);
  history.complete_until = test_instant(milliseconds(60'000));
  Report report;
  add_history(history, "no such directory", report);
  return report;
}

void refuse_request(History& history, Operation& one) {
  one.outcome = Outcome::kFail;
  one.error = history.intern("status 503");
}

TEST(FailedRequests, NameTheOneNodeThatRefused) {
  const Report report = report_of_requests([](History& history, Operation& one, int at_ms) {
    if (history.name(one.node) == "objectstore-1" && one.function == Function::kWrite && at_ms >= 8000 &&
        at_ms < 16'000)
      refuse_request(history, one);
  });
  ASSERT_EQ(report.requests.size(), 1U);
  EXPECT_EQ(report.requests[0].text,
            "objectstore-1 refused 10 of 10 writes (\"status 503\") from 8.1 s to 15.3 s; in that time objectstore-0, "
            "objectstore-2 and objectstore-3 served 27 of the 27 sent there.");
}

TEST(FailedRequests, JoinNodesThatFailAlikeAndKeepDistantTimesApart) {
  const Report report = report_of_requests([](History& history, Operation& one, int at_ms) {
    if ((at_ms >= 2000 && at_ms < 6000) || at_ms >= 20'000) refuse_request(history, one);
  });
  ASSERT_EQ(report.requests.size(), 2U);
  EXPECT_THAT(report.requests[0].text, testing::HasSubstr("and objectstore-3 refused 100 of 100 requests"));
  EXPECT_NEAR(report.requests[1].from_s, 2, 0.01);
}

TEST(FailedRequests, DoNotBlameALoadBalancerForTheAnswerThatItPassedOn) {
  const Report report = report_of_requests([](History& history, Operation& one, int at_ms) {
    one.node = history.intern("loadbalancer-0");
    if (at_ms >= 8000 && at_ms < 10'000) refuse_request(history, one);
  });
  EXPECT_EQ(report.requests.at(0).text,
            "20 of 20 requests through loadbalancer-0 failed (\"status 503\") from 8.0 s to 9.9 s.");
}

TEST(FailedRequests, ProbesHaveARowUnlessTheLoadFailedAlikeInTheirTime) {
  const auto rows_if_load_fails_until = [](int until_ms) {
    return report_of_requests([&](History& history, Operation& one, int at_ms) {
             Operation probe = one;
             probe.function = Function::kConnect;
             probe.node = 0;
             if (at_ms >= 8000) refuse_request(history, probe);
             history.probes.push_back(probe);
             if (at_ms >= 8000 && at_ms < until_ms) refuse_request(history, one);
           })
        .requests;
  };
  EXPECT_EQ(rows_if_load_fails_until(30'000).size(), 1U);
  EXPECT_THAT(rows_if_load_fails_until(11'000).at(0).text, testing::StartsWith("220 of 220 new connections failed"));
}

TEST(FailedRequests, HaveTheLastSnapshotOfTheirTime) {
  const auto state = [](int at_ms, const char* node, const char* text) {
    return Event{test_instant(milliseconds(at_ms)), NodeStateSeen{node, text}};
  };
  const Report report = report_of_requests(
      [](History&, Operation& one, int at_ms) {
        if (at_ms == 5000) one.end += milliseconds(20'000);
      },
      {state(7000, "objectstore-0", "early"), state(23'000, "dcs-0", "no answer"), state(23'000, "objectstore-0", "up"),
       state(23'000, "objectstore-1", "up"), state(40'000, "objectstore-0", "late")});
  ASSERT_EQ(report.requests.size(), 1U);
  EXPECT_EQ(report.requests[0].text,
            "1 of 1 write to objectstore-2 was answered late from 5.0 s to 25.0 s, each for up to 20 s.");
  EXPECT_EQ(report.server_state, "At 23.0 s: objectstore-0, objectstore-1: up. dcs-0: no answer.");
  EXPECT_THAT(report.timeline.marks, testing::IsEmpty());
}

}  // namespace
}  // namespace chamber
