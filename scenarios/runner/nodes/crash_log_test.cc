#include "scenarios/runner/nodes/crash_log.h"

#include <gtest/gtest.h>

#include "harness/base/random.h"

namespace chamber {
namespace {

TEST(CrashLogTest, FindsOnlyCrashesWhereverTheOutputIsCut) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"started\npanic: failed to save current term\n\ngoroutine 7 [running]:\n", "panic: failed to save current term"},
      {"fatal error: concurrent map writes\n\ngoroutine 1 gp=0x1 m=0 [running]:\n",
       "fatal error: concurrent map writes"},
      {std::string(9000, 'x') + "\nINFO: it is a BUG\n", "INFO: it is a BUG"},
      {"fatal error: a message of another program\n" + std::string(100, '\n') + "goroutine 1\n", ""},
      {"http: panic serving a client: recovered\ngoroutine 9 [running]:\n", ""},
      {"GET /search?q=panic: x\ngoroutine profile\n", ""}};
  Random random(7);
  for (int round = 0; round < 100; ++round) {
    for (const auto& [output, crash] : cases) {
      CrashLog reader(std::vector<std::string>{"a BUG"});
      std::string found;
      for (std::string_view rest = output; !rest.empty();) {
        const std::size_t bytes = 1 + random.below(rest.size());
        found += reader.add(rest.substr(0, bytes));
        rest.remove_prefix(bytes);
      }
      ASSERT_EQ(found, crash);
    }
  }
}

}  // namespace
}  // namespace chamber
