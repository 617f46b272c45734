// For tests: a web server that answers 503 while the file /node/data/off exists, so that a command can make it fail.
#pragma once

#include <string>

#include "harness/cli/services/test_project.h"

namespace chamber::test {

class SwitchServiceTest : public ProjectTest {
 protected:
  // The service `web`, with the workload `web.up`, which is always served. `more` has further keys.
  void add_web(const std::string& more) {
    add_file("server.py", R"py(#!/usr/bin/python3
import http.server, os
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(503 if self.path != "/up" and os.path.exists("/node/data/off") else 200)
        self.send_header("Content-Length", "0")
        self.end_headers()
http.server.ThreadingHTTPServer(("0.0.0.0", 8000), Handler).serve_forever()
)py");
    add_service("web",
                "run: [./server.py]\nport: 8000\nenvironment: {URL: '${url}'}\n"
                "workloads: {up: {operations: {up: {get: /up}}}}\n" +
                    more);
  }

  void add_web_scenario(const std::string& duration, const std::string& faults, const std::string& checks) {
    add_scenario("web", "stack: {web: 1}\nload: [{workload: web.up, rate: 10/s}]\nsettle: 0s\nduration: " + duration +
                            "\nfaults: [" + faults + "]\nchecks: [" + checks + "]\n");
  }
};

inline constexpr const char* kSwitchOff = "apply: [touch, /node/data/off], proof: [test, -e, /node/data/off]";
inline constexpr const char* kSwitchOn = "undo: [rm, /node/data/off]";

}  // namespace chamber::test
