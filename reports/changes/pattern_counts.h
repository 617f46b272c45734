// Counts the entries of each pattern before and after the first fault, in bounded memory.
#pragma once

#include <bitset>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "reports/changes/changes.h"

namespace chamber {

// A cause is looked for this long before the first failure.
inline constexpr double kBeforeOnsetS = 5;

// On the run's clock. Everything before the load is the bring-up.
struct ChangePeriods {
  double load_s = 0;
  double fault_s = 0;
  double end_s = 0;
  // Both may be empty: the outage that did not pass, and the time around the gravest failure.
  double outage_from_s = 0;
  double outage_until_s = 0;
  double failure_from_s = 0;
  double failure_until_s = 0;
  std::optional<double> onset_s = {};  // the first failure of the leading group of requests, or a step's
  std::set<std::string> nodes = {};    // of that group
  std::set<std::string> targets = {};  // of the faults
  double aftermath_s = std::numeric_limits<double>::infinity();
};

class PatternCounts {
 public:
  static constexpr std::size_t kMostPatterns = 20'000;
  // Of one component, and as many again for its warnings and errors, so that a noisy log hides nothing else.
  static constexpr std::size_t kMostPatternsOfGroup = 2'000;

  struct Writer {
    Writer(ChangeSource its_source, std::string its_node, bool of_failure = false);

    ChangeSource source;
    std::string node;
    std::uint64_t group;  // the nodes of a component share their patterns
    bool is_of_failure;   // its text is attached to a failure, so its times say nothing
  };

  explicit PatternCounts(const ChangePeriods& periods) : periods_(periods) {}

  void add(const Writer& writer, const LogEntry& entry, double at_s);

  // In their order, without `during`.
  [[nodiscard]] std::vector<ChangeRow> rows() const;
  // Entries since the first fault whose pattern had no room.
  [[nodiscard]] std::uint64_t uncounted() const { return uncounted_; }

 private:
  static constexpr std::size_t kOutageSlices = 6;

  struct Pattern {
    ChangeRow row;
    LogEntry example;
    std::uint64_t under_load = 0;  // of `row.before`
    std::bitset<kOutageSlices> slices = {};
    bool is_near_failure = false;
    bool is_of_failure = false;
    double from_onset_s = std::numeric_limits<double>::infinity();  // of its nearest entry
  };

  [[nodiscard]] Pattern* pattern_for(const Writer& writer, const LogEntry& entry);
  void add_after_fault(Pattern& pattern, const Writer& writer, const LogEntry& entry, double at_s) const;
  [[nodiscard]] bool has_changed(const Pattern& pattern) const;

  ChangePeriods periods_;
  std::unordered_map<std::uint64_t, Pattern> patterns_;
  std::map<std::pair<std::uint64_t, bool>, std::size_t> group_sizes_;
  std::uint64_t uncounted_ = 0;
};

}  // namespace chamber
