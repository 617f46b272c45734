#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "fixtures/components/loadbalancer/loadbalancer.h"
#include "fixtures/components/postgres/provision/config.h"
#include "harness/base/secrets.h"
#include "harness/history/test_files.h"
#include "harness/load/first_failures.h"
#include "harness/net/http/http.h"
#include "harness/net/http/http_server.h"
#include "reports/evidence/changed_defaults.h"
#include "reports/run/render.h"
#include "reports/run/test_runs.h"

namespace chamber {
namespace {

TEST(ErrorExamples, QuoteTheFirstAnswerOfEachClassWithoutSecrets) {
  secrets().add("shop.key", "known-s3cr3t");
  int answers = 0;
  const auto server =
      http::Server::start([&](const http::Request&) {
        return http::Response{.status = 503, .body = fmt::format("busy {}\nknown-s3cr3t password=s3cr3t", ++answers)};
      }).value();
  http::Client client({.port = server->port()});
  const TestFolder folder;
  const auto recorder = Recorder::create(folder / kHistoryFile).value();
  load::FirstFailures first(recorder.get(), "shop.orders");
  for (int i = 0; i < 3; ++i) {
    FailedCalls calls;
    const Recorder::Ticket ticket = recorder->begin({.workload = recorder->name("shop.orders")});
    ASSERT_TRUE(client.call({.method = "POST", .target = "/orders?k=s3cr3t", .body = "s3cr3t"},
                            Deadline::in(std::chrono::seconds(30))));
    recorder->end(ticket, {.outcome = Outcome::kFail, .error = recorder->name("status 503")});
    first.note("status 503", ticket.start, calls);
  }
  ASSERT_TRUE(recorder->close());
  const History history = load_history(folder / kHistoryFile).value();
  EXPECT_EQ(history.events.size(), 1U);
  Report report;
  add_history(history, folder / "", report);
  ASSERT_EQ(report.errors.size(), 1U);
  EXPECT_EQ(report.errors[0].count, 3U);
  EXPECT_THAT(report.errors[0].exchange,
              testing::ElementsAre("POST /orders", "HTTP 503 busy 1 ‹shop.key› password=‹redacted›"));
  EXPECT_THAT(render_html(report), testing::HasSubstr("<code>POST /orders</code>"));
}

TEST(ChangedDefaults, ComeFromTheConfigurationThatTheServersGet) {
  PatroniConfig patroni;
  patroni.settings.loop_wait = std::chrono::seconds(10);
  patroni.settings.ttl = std::chrono::seconds(21);
  std::vector<NodeSpec> nodes = {{"postgres-0", "postgres"}, {"loadbalancer-0", "loadbalancer"}};
  nodes[0].files.push_back({"patroni.yml", render_patroni_config(patroni)});
  nodes[1].files.push_back({"haproxy.cfg", render_haproxy_config({"postgres-0"}, {"identity-0"}, {})});
  Report report;
  report.record.changed_defaults = changed_defaults_of(nodes);
  std::vector<std::string> listed;
  for (const auto& one : report.record.changed_defaults) listed.push_back(one.setting + "=" + one.value);
  EXPECT_THAT(listed,
              testing::IsSupersetOf({"ttl=21", "SCRAM iterations=1", "slowstart=3s", "downinter=300ms",
                                     "client_connection_check_interval=1s", "retries=2", "timeout check=1000ms"}));
  EXPECT_THAT(listed, testing::Each(testing::Not(testing::AnyOf("loop_wait=10", "fsync=on"))));
  EXPECT_THAT(render_html(report), testing::HasSubstr("<code>ttl</code></td><td>21</td><td>30</td>"));
  for (NodeSpec& node : nodes) node.found.emplace();
  EXPECT_TRUE(changed_defaults_of(nodes).empty());
}

}  // namespace
}  // namespace chamber
