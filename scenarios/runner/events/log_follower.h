// Reads the lines that nodes append to their logs.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/cell/substrate.h"
#include "scenarios/language/vocabulary.h"

namespace chamber {

class LogFollower {
 public:
  struct Log {
    std::string node;
    std::string path;  // the file need not exist yet
    std::uintmax_t offset = 0;
    std::string unfinished = {};
  };
  using SeeLine = std::function<void(const std::string& node, std::string_view line)>;

  // A longer line is cut.
  static constexpr std::size_t kLongestLine = 1 << 20;

  // Starts at their present ends.
  explicit LogFollower(std::vector<Log> logs);
  // The lines that were completed since the last call.
  void read(const SeeLine& see);

 private:
  std::vector<Log> logs_;
};

// Of all processes of these components' nodes.
[[nodiscard]] std::vector<LogFollower::Log> logs_of_components(const Substrate& substrate,
                                                               const std::set<std::string>& components);

[[nodiscard]] bool line_announces(std::string_view line, const language::EventSpec& event);

}  // namespace chamber
