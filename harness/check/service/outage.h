// Outages, exactly: from the intended start of the first operation that failed to the start of the first of a sustained
// run of successes. Operations are taken by intended start, so thousands that overlap the window, or answers that come
// late, change nothing. Who waited while nobody was served (standstill.h) was not served in that time either, though an
// answer came in the end.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/verdict.h"
#include "harness/check/windows.h"
#include "harness/history/history.h"

namespace chamber {

inline constexpr Duration kSustainedFor = std::chrono::milliseconds(500);

struct OutageOptions {
  std::string workload = {};
  Which which = Which::kAll;
  std::optional<Duration> at_most = {};  // of the longest outage; none: report only
  std::string source = "scenario";       // where at_most comes from
  // A run of successes is sustained when it has so many operations and lasts so long without a failure between.
  std::uint64_t sustained_operations = 5;
  Duration sustained_for = kSustainedFor;
  // A standstill of more than this is an outage. None: half a second, or at_most where that is less, but a tenth at
  // least.
  std::optional<Duration> still_for = {};
  std::uint64_t least_operations = 10;  // fewer: inconclusive
  std::optional<Duration> total = {};   // of all outages together; none: report only
  std::string total_source = "scenario";
};

struct Outage {
  // From the best to the worst.
  enum class End : std::uint8_t {
    kRecovered,
    kUnconfirmed,  // served from `to` on, but the load ended before sustained_for was reached
    kStillDown,    // it lasted at least until `to`
  };

  Instant from;
  Instant to;
  End end = End::kRecovered;
  std::uint64_t failed = 0;  // or were held up
  std::uint64_t held_up = 0;
  std::optional<std::string> kind = {};  // only this kind of operation was down for the whole time; none: any kind
  bool is_relapse = false;               // its kind had not been back for sustained_for since its previous outage
  [[nodiscard]] Duration length() const { return to - from; }
};

// In order of time; they don't overlap. Of the operations that the options name, or of those that are given.
[[nodiscard]] std::vector<Outage> find_outages(const History& history, const OutageOptions& options);
[[nodiscard]] std::vector<Outage> find_outages(const History& history, const OutageOptions& options,
                                               std::vector<const Operation*> operations);

// The outages of find_outages() and those of a single kind of operation (kinds.h) or of new connections, joined and in
// order of time.
[[nodiscard]] std::vector<Outage> find_downtime(const History& history, const OutageOptions& options,
                                                const std::vector<const Operation*>& operations);

// "outage vault.register", "outage vault.register writes".
[[nodiscard]] std::string name_of_outage(const OutageOptions& options);

// The longest outage of find_downtime() and the sum of all, each within its limit. Evidence: each outage, and for each
// fault how long it took until the first failure and until service was back.
[[nodiscard]] CheckResult check_outage(const History& history, const OutageOptions& options);

}  // namespace chamber
