// For tests: a run directory with made-up faults, roles and log lines, whose outages can be split.
#pragma once

#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "harness/base/text.h"
#include "harness/history/earlier_events.h"
#include "harness/history/events.h"
#include "harness/history/test_files.h"
#include "reports/outage/advice.h"
#include "reports/outage/parts.h"
#include "reports/run/test_runs.h"
#include "scenarios/language/plan.h"
#include "scenarios/words/words.h"

namespace chamber {

class OutagePartsTest : public testing::Test {
 protected:
  static constexpr const char* kReady = "LOG:  database system is ready to accept connections";

  void SetUp() override {
    std::filesystem::create_directory(folder_ / "logs");
    history_.origin_wall = record_.started = "2026-11-21T12:00:00.000Z";
    history_.complete_until = at(60);
    plan({});
    role(0, "postgres.primary", "postgres-0");
    role(0, "vault.leader", "vault-0");
  }
  void plan(const std::vector<std::string>& overrides) {
    overrides_ = overrides;
    const std::string text = R"(
name: parts
about: A test.
stack: {vault: 3, postgres: 3, identity: 1, pooler: 1}
load:
  - {workload: postgres.append, as: rows, rate: 10/s, timeout: 2s}
  - {workload: vault.register, rate: 10/s}
  - {workload: identity.token, rate: 10/s}
  - {workload: pooler.append, rate: 10/s}
duration: 60s
checks: [{outage: rows, at_most: 1s}]
)";
    const auto made = language::make_plan({"ours/parts.yaml", text, overrides}, language::standard_vocabulary());
    ASSERT_TRUE(made) << made.error().message();
    std::ofstream(folder_ / "plan.json") << language::to_json(*made);
  }
  static Instant at(double s) { return Instant(std::chrono::round<Duration>(std::chrono::duration<double>(s))); }
  void role(double s, const char* name, const std::string& holder) {
    history_.events.emplace_back(at(s), RoleChange{name, text::words(text::replaced(std::string(holder), ",", ""))});
  }
  void fault(const std::string& name, double from_s, double until_s) {
    history_.events.emplace_back(at(from_s), FaultStart{fault_named(name)});
    history_.events.emplace_back(at(until_s), FaultEnd{fault_named(name)});
  }
  // In local time without a zone, as Patroni writes it.
  void line(double s, const std::string& node, const std::string& text) {
    std::ofstream(folder_ / ("logs/" + node + ".server.log"), std::ios::app)
        << fmt::format("2026-11-21 14:00:{:06.3f} {}\n", s, text);
  }
  void promote(double s, const std::string& node) {
    line(s, node, "WARNING: Request failed to a member, password=hunter2");
    line(s + 0.5, node, "INFO: promoted self to leader by acquiring session lock");
    line(s + 1, node, kReady);
    role(s + 1.25, "postgres.primary", node);
    line(s + 1.5, "loadbalancer-0", "Server postgres/" + node + " is UP, reason: Layer7 check passed");
  }
  void elect(double s, double ready_s, bool after_timeout = true) {
    if (after_timeout) line(s, "vault-2", "heartbeat timeout reached, starting election");
    line(s, "vault-2", "entering candidate state");
    line(s + 0.5, "vault-2", "election won");
    line(ready_s, "vault-2", "post-unseal setup complete");
    role(ready_s + 0.25, "vault.leader", "vault-2");
  }
  void demote(double s, double stopped_s) {
    line(s, "postgres-0", "INFO: demoting self because DCS is not accessible and I was a leader");
    line(s, "postgres-0", "LOG:  received fast shutdown request");
    line(stopped_s, "postgres-0", "LOG:  database system is shut down");
    line(stopped_s + 1, "postgres-0", "LOG:  database system is ready to accept read-only connections");
  }
  void forget() {
    std::filesystem::remove_all(folder_ / "logs");
    history_ = {};
    SetUp();
  }
  // The overrides of the last split, which must give a valid plan.
  std::string remedy() {
    std::vector<std::string> all = overrides_;
    all.append_range(advice_.overrides);
    plan(all);
    return fmt::format("{}", fmt::join(advice_.overrides, " "));
  }
  std::string split(const char* workload, double start_s, double end_s, std::optional<double> complete_s = {}) {
    std::ofstream(folder_ / "run.json") << to_json(record_);
    history_.sort();
    parts_ = OutageSplitter(folder_ / "", history_).split(workload, start_s, end_s, complete_s);
    OutageSpan outage;
    outage.parts = parts_;
    advice_ = outage_advice(outage);
    std::string text;
    for (const OutagePart& part : parts_) {
      EXPECT_EQ(part.start_s, std::exchange(start_s, part.end_s));
      EXPECT_GT(part.length_s(), 0);
      EXPECT_THAT(part.evidence + testing::PrintToString(part.warnings), testing::Not(testing::HasSubstr("hunter2")));
      text += fmt::format("{}{} {:.3g}", text.empty() ? "" : ", ", to_string(part.phase), part.length_s());
    }
    EXPECT_EQ(start_s, end_s);
    return text;
  }

  TestFolder folder_;
  History history_;
  RunRecord record_ = test_record();
  std::vector<OutagePart> parts_;
  OutageAdvice advice_;
  std::vector<std::string> overrides_;
};

}  // namespace chamber
