// A server's output gives the same first crash wherever it is cut.
#include "harness/base/fuzzing.h"
#include "scenarios/runner/nodes/crash_log.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = chamber::fuzzing::as_text(data, size);
  chamber::CrashLog whole(std::vector<std::string>{"BUG"});
  chamber::CrashLog halves = whole;
  std::string found = halves.add(text.substr(0, size / 2));
  if (found.empty()) found = halves.add(text.substr(size / 2));
  chamber::fuzzing::require(found == whole.add(text) && found.size() <= chamber::CrashLog::kLongestLine);
  return 0;
}
