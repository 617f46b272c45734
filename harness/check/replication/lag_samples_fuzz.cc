#include <cstdlib>
#include <sstream>

#include "harness/check/replication/lag_samples.h"

// Each line is one sample, and its first character is the node.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  chamber::History history;
  std::istringstream lines(std::string(data, data + size));
  for (std::string line; std::getline(lines, line) && !line.empty();) {
    history.events.push_back({history.origin + std::chrono::seconds(history.events.size()), chamber::EventKind::kNote,
                              chamber::log_position_subject("store", line.substr(0, 1)), line.substr(1)});
  }
  auto all = chamber::lag_samples(history);
  for (const auto& [node, samples] : all["store"].nodes) {
    for (const chamber::LagSample& sample : samples) {
      if (sample.lag && (sample.lag->count() < 0 || *sample.lag > sample.note->at - history.origin)) std::abort();
    }
  }
  return 0;
}
