// Whether figures of runs got worse: outages, latencies, bring-ups, by scenario and setup.
//
// A figure is worse when the rank-sum test (statistics.h) gives less than one chance in a thousand that it is not, and
// its median is a tenth worse at least: what can be told but nobody would notice is no regression. With fewer runs than
// the test needs nothing is said but how many are missing. A share, such as availability, is compared by what it lacks
// to 100 %: 99.9 % to 99 % is ten times worse.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "matrix/result.h"

namespace chamber {

struct Measured {
  std::string scenario;
  std::string name;  // "outage vault.register", "bring-up"
  std::string unit;  // "s", "ms", "%", "/s"
  double value = 0;
  std::string setup = {};     // see setup_of()
  std::string versions = {};  // see versions_line()
};

// Where a scenario ran: "production.minimal.local.complete". Only runs with the same setup are compared.
[[nodiscard]] std::string setup_of(const std::string& environment, const std::string& configuration,
                                   const std::string& substrate, const std::string& phase);
// Empty for a case that records only its scenario.
[[nodiscard]] std::string setup_of(const matrix::CaseResult& test);

// Every figure of one attempt that somebody waits for: budgets, the services' p99 and share served, the bring-up.
[[nodiscard]] std::vector<Measured> figures_of(const std::string& scenario, const matrix::Facts& facts,
                                               const std::string& setup = "");

inline constexpr double kChance = 0.001;
inline constexpr double kNoticed = 0.1;  // of the earlier median

enum class Change : std::uint8_t { kSame, kWorse, kBetter, kTooFewRuns, kOnlyBefore, kOnlyAfter };
[[nodiscard]] std::string_view to_string(Change change);

struct Difference {
  std::string scenario;
  std::string name;
  std::string unit;
  std::size_t runs_before = 0;
  std::size_t runs_after = 0;
  double before = 0;  // medians
  double after = 0;
  Change change = Change::kSame;
  std::size_t missing = 0;  // runs, of both sides together
  std::string setup = {};   // followed by the versions, if a side ran several

  // "vault-leader-killed (production.minimal.local.complete)"
  [[nodiscard]] std::string subject() const;
  // False when there were too few runs, or when only one side has the figure.
  [[nodiscard]] bool was_compared() const;
  // "vault-leader-killed: outage vault.register 2.1 s, before 1.4 s".
  [[nodiscard]] std::string text() const;
};

// The number of runs that a comparison needs on each side.
[[nodiscard]] std::size_t runs_per_side();

// The runs that would have to be added to compare every figure that both sides have. One run measures all figures of
// its scenario.
[[nodiscard]] std::size_t missing_runs(const std::vector<Difference>& all);

// One entry for each figure that either side has, by scenario, setup and name. Where a side ran several versions, each
// later one is compared with its own earlier runs, or with all if it is new.
[[nodiscard]] std::vector<Difference> differences(const std::vector<Measured>& before,
                                                  const std::vector<Measured>& after);

}  // namespace chamber
