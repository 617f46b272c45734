#include "harness/load/probes.h"

#include <gtest/gtest.h>

#include <future>
#include <sstream>

#include "harness/base/test_deadline.h"
#include "harness/history/probe_reads.h"
#include "harness/history/reader.h"
#include "harness/history/test_files.h"
#include "harness/history/text/jsonl.h"
#include "harness/load/http_workload.h"
#include "harness/load/load_end.h"
#include "harness/load/test_workload.h"
#include "harness/net/http/http_server.h"

namespace chamber::load {
namespace {

class NewConnections : public testing::Test {
 protected:
  NewConnections() { workload_.warm_up = Invocation{}; }

  static http::Response welcome(const http::Request& /*request*/) { return {.status = 200}; }
  void probe_until(const std::function<bool()>& is_enough) {
    Probes probes(workload_, {.every = std::chrono::milliseconds(4)}, recorder_.get(), numbers_);
    probes.start();
    EXPECT_TRUE(eventually({"the probes", soon()},
                           [&] { return is_enough() ? Result<void>() : fail(ErrorKind::kUnavailable, "too few"); }));
  }
  History recorded() {
    EXPECT_TRUE(recorder_->close());
    return load_history(folder_ / "history").value();
  }

  TestFolder folder_;
  std::unique_ptr<Recorder> recorder_ = Recorder::create(folder_ / "history").value();
  ProcessNumbers numbers_;
  std::unique_ptr<http::Server> server_ = http::Server::start(welcome).value();
  http::Client http_{{.port = server_->port()}};
  std::string label_ = "front";
  ScriptedWorkload workload_{[this](const Invocation&, Deadline deadline) {
    return Reply{
        .outcome = http_.call({}, deadline) ? Outcome::kOk : Outcome::kFail, .payload = {7, 8}, .label = label_};
  }};
  std::unique_ptr<Client> client_ = workload_.client(0).value();
  Session session_{recorder_.get(), workload_.name(), numbers_};
};

TEST(LoadEnd, IsAnnouncedOnlyToTheLoadThatRuns) {
  const std::stop_token first = next_load_end();
  announce_load_end();
  EXPECT_TRUE(first.stop_requested());
  EXPECT_FALSE(next_load_end().stop_requested());
}

TEST_F(NewConnections, FinalReadsShareOneConnectionThatTheLoadNeverUsed) {
  session_.perform(*client_, {}, soon());
  for (int i = 0; i < 5; ++i) ASSERT_EQ(session_.perform(*client_, {}, soon(), {}, true).reply.outcome, Outcome::kOk);
  EXPECT_EQ(http_.connections_opened(), 2U);
}

TEST_F(NewConnections, EachProbeConnectsAndIsKeptApartFromTheLoadInEveryFormat) {
  session_.perform(*client_, {}, soon());
  probe_until([this] { return http_.connections_opened() > 3; });
  session_.perform(*client_, {}, soon());
  const History history = recorded();
  std::stringstream lines;
  ASSERT_TRUE(export_jsonl(history, lines));
  ASSERT_TRUE(save_history(history, folder_ / "copy"));
  for (const History& one : {history, import_jsonl(lines, "lines").value(), load_history(folder_ / "copy").value()}) {
    EXPECT_TRUE(one.complete);
    EXPECT_EQ(one.probes.size(), http_.connections_opened() - 1);
    ASSERT_EQ(with_probe_reads(one).operations.size(), 2U);
    EXPECT_EQ(one.name(one.operations.back().label), "front");
  }
}

TEST_F(NewConnections, AProbeAbandonsItsRequestAsSoonAsTheLoadWould) {
  std::promise<void> resume;
  const std::shared_future<void> resumed = resume.get_future();
  const auto hang = [&](const http::Request& request) {
    resumed.wait();
    return welcome(request);
  };
  const auto server = http::Server::start(hang).value();
  http::Client client({.port = server->port()});
  ScriptedWorkload workload([&](const Invocation&, Deadline deadline) {
    return Reply{.outcome = client.call({}, deadline) ? Outcome::kOk : Outcome::kFail};
  });
  workload.warm_up = Invocation{};
  const Duration brief = std::chrono::milliseconds(20);
  const ProbeOptions options{.every = brief, .timeout = std::chrono::hours(1), .request_timeout = brief};
  Probes probes(workload, options, recorder_.get(), numbers_);
  probes.start();
  EXPECT_TRUE(eventually({"a probe to give up", soon()}, [&] {
    return probes.last_failure() != Instant{} ? Result<void>() : fail(ErrorKind::kUnavailable, "it still waits");
  }));
  resume.set_value();
}

TEST_F(NewConnections, WhatAProbeReadIsKeptInEveryFormat) {
  label_ = kProbeRead;
  probe_until([this] { return http_.connections_opened() > 1; });
  const History history = recorded();
  std::stringstream lines;
  ASSERT_TRUE(export_jsonl(history, lines));
  ASSERT_TRUE(save_history(history, folder_ / "copy"));
  for (const History& one : {history, import_jsonl(lines, "lines").value(), load_history(folder_ / "copy").value()}) {
    EXPECT_TRUE(one.operations.empty());
    const History reads = with_probe_reads(one);
    ASSERT_EQ(reads.operations.size(), http_.connections_opened());
    EXPECT_EQ(reads.call(reads.operations.front()), "read(0) → [7 8]");
  }
}

TEST_F(NewConnections, AnExpiredCertificateIsSeenAlthoughTheLoadCouldResumeItsSession) {
  const auto authority = CertificateAuthority::create().value();
  const KeyPair brief =
      authority.issue({.common_name = "shop", .dns_names = {"shop"}, .lifetime = std::chrono::seconds(3)}).value();
  const auto server = http::Server::start(welcome, {.tls = TlsServerOptions{brief}}).value();
  const auto get = http_get_workload(
      {.endpoint = {.port = server->port(), .tls = TlsClientOptions{authority.certificate_pem(), "shop"}}});
  const auto client = get->client(0).value();
  session_.perform(*client, {}, soon());
  EXPECT_TRUE(eventually({"the expiry", Deadline::in(std::chrono::seconds(30))}, [&]() -> Result<void> {
    const Reply reply = Session(nullptr, "reader", numbers_).perform(*client, {}, soon(), {}, true).reply;
    if (reply.error == kCertificateExpired) return {};
    return fail(ErrorKind::kUnavailable, "the error is '{}'", reply.error);
  }));
}

TEST(ProbeInterval, KeepsProbesToATenthOfTheLoad) {
  for (const double rate : {1.0, 4.0, 10.0, 20.0}) EXPECT_NEAR(seconds(probe_interval(rate)) * rate, 10, 1e-6);
  EXPECT_EQ(probe_interval(500), std::chrono::milliseconds(500));
  EXPECT_EQ(probe_interval(0.2), std::chrono::seconds(10));
}

}  // namespace
}  // namespace chamber::load
