// What the load's own connections and driver process cannot show, through the real program.
#include <fmt/format.h>

#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

// It answers from memory. With the argument "caches" it stops writing its journal.
constexpr const char* kJournalDriver = R"py(#!/usr/bin/python3
import collections, json, sys
mode, greeting = sys.argv[1], json.loads(sys.stdin.readline())
path, lists = "/node/data/" + greeting["run"], collections.defaultdict(list)
if greeting.get("reopen"):
    if mode == "cannot": sys.exit("no data")
    for key, value in map(json.loads, open(path)): lists[key].append(value)
journal = open(path, "a", buffering=1)
print(json.dumps({"ready": True, "reopen": mode != "released", "connect": mode != "released"}), flush=True)
for r in map(json.loads, sys.stdin):
    if r["op"] == "connect": print("probed", file=sys.stderr)
    if r["op"] == "append":
        lists[r["key"]].append(r["value"])
        if mode != "caches" or r["id"] < 30: print([r["key"], r["value"]], file=journal)
    print(json.dumps({"id": r["id"], "kind": "ok", "value": lists[r.get("key")]}), flush=True)
)py";

// For 100 requests it accepts no new connection, and goes on serving the open ones.
constexpr const char* kClosingServer = R"py(#!/usr/bin/python3
import http.server
requests = 0
class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    def do_GET(self):
        global requests
        requests += 1
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
class Server(http.server.ThreadingHTTPServer):
    def verify_request(self, *_): return not 30 < requests < 130
Server(("0.0.0.0", 8000), Handler).serve_forever()
)py";

class IndependentReader : public ProjectTest {};

TEST_F(IndependentReader, ANewDriverProcessDoesTheFinalReads) {
  add_file("driver.py", kJournalDriver);
  std::string service = "workloads:\n";
  std::string scenario = "stack: {app: 1}\nduration: 2s\nsettle: 0s\nchecks: [{no_lost_acks: app.sound}]\nload:\n";
  for (const char* const mode : {"sound", "caches", "released", "cannot"}) {
    service += fmt::format("  {0}: {{model: append, driver: [./driver.py, {0}]}}\n", mode);
    scenario += fmt::format("  - {{workload: app.{}, rate: 50/s}}\n", mode);
  }
  add_service("app", service);
  add_scenario("reopen", scenario);
  const Ended ended = run("reopen");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("no_lost_acks app.sound"), "pass");
  EXPECT_EQ(judgement_of("no_lost_acks app.caches"), "fail");
  EXPECT_EQ(judgement_of("no_lost_acks app.released"), "pass");
  EXPECT_EQ(judgement_of("driver app.cannot"), "inconclusive");
  EXPECT_EQ(judgement_of("independent reads app.sound"), "");
  EXPECT_THAT(text_of(last_run() / "summary.md"),
              testing::ContainsRegex("independent reads app.released.*not independently verified"));
  EXPECT_THAT(text_of(last_run() / "logs/app-0.driver-app.sound.log"), testing::HasSubstr("probed"));
  EXPECT_EQ(text_of(last_run() / "logs/app-0.driver-app.released.log"), "");
}

class IndependentReaderAtNight : public ProjectTest {
 protected:
  // The primary's Patroni stands still, so a standby is promoted while the old PostgreSQL keeps its sessions.
  Ended depose_primary(const std::string& replication) {
    add_scenario("deposed", R"(
stack: {postgres: {nodes: 2, ttl: 20s}, dcs: 1, loadbalancer: {nodes: 1, sessions: keep}}
load: [{workload: postgres.append, rate: 20/s, timeout: 2s}]
faults: [{at: 2s, do: pause, target: postgres.primary, program: patroni, for: 32s}]
duration: 38s
checks: [{no_lost_acks: postgres.append}, {outage: postgres.append, at_most: 10s}]
)");
    return run("deposed", {"--set", "stack.postgres.replication=" + replication});
  }
};

TEST_F(IndependentReaderAtNight, ADeposedPrimaryThatKeepsItsSessionsIsASplitBrain) {
  const Ended ended = depose_primary("asynchronous");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("no split brain"), "fail") << ended.out;
  EXPECT_EQ(judgement_of("no_lost_acks postgres.append"), "fail");
  EXPECT_THAT(text_of(last_run() / "verdict.json"), testing::HasSubstr("connect operations failed"));
}

TEST_F(IndependentReaderAtNight, ADeposedPrimaryWhoseCommitsWaitIsNoSplitBrain) {
  const Ended ended = depose_primary("synchronous");
  EXPECT_EQ(judgement_of("no split brain"), "pass") << ended.out << ended.err;
  EXPECT_EQ(judgement_of("no_lost_acks postgres.append"), "pass");
}

TEST_F(IndependentReaderAtNight, TimeInWhichNoNewClientIsServedIsAnOutage) {
  add_file("server.py", kClosingServer);
  add_service("app", "run: [./server.py]\nport: 8000\nworkloads: {pages: {operations: {front: {get: /}}}}\n");
  add_scenario("closed", R"(
stack: {app: 1}
load: [{workload: app.pages, rate: 20/s, clients: 1}]
duration: 9s
checks: [{outage: app.pages, at_most: 2s}, {availability: app.pages, at_least: 100%}]
)");
  const Ended ended = run("closed");
  EXPECT_EQ(judgement_of("outage app.pages"), "fail") << ended.out << ended.err;
  EXPECT_EQ(judgement_of("availability app.pages"), "pass");
}

}  // namespace
}  // namespace chamber::test
