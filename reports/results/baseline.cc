// The verdicts of gates on releases, and the choice of the baseline for the rule no_regression.
#include <algorithm>

#include "harness/document/timestamp.h"
#include "reports/gate/gate.h"
#include "reports/results/where.h"

namespace chamber::results {
namespace {

std::string latest_start(const std::vector<matrix::CaseResult>& cases) {
  std::string latest;
  for (const matrix::CaseResult& test : cases) {
    for (const matrix::Attempt& attempt : test.attempts)
      latest = std::max(latest, document::in_utc(attempt.started).value_or(""));
  }
  return latest;
}

}  // namespace

Result<std::set<std::string>> Store::releases_of(const std::vector<matrix::CaseResult>& cases) const {
  constexpr std::size_t kIdsPerQuery = 200;
  std::vector<Value> ids;
  for (const matrix::CaseResult& test : cases) {
    for (const matrix::Attempt& attempt : test.attempts) ids.emplace_back(run_id(attempt.facts));
  }
  std::set<std::string> releases;
  while (!ids.empty()) {
    std::vector<Value> some;
    std::string places;
    for (; !ids.empty() && some.size() < kIdsPerQuery; ids.pop_back()) {
      some.push_back(std::move(ids.back()));
      places += fmt::format("{}${}", places.empty() ? "" : ", ", some.size());
    }
    const auto rows = CHAMBER_TRY(database_->run(
        "SELECT DISTINCT release_name FROM chamber_runs WHERE release_name <> '' AND id IN (" + places + ")", some));
    for (const Row& row : rows) releases.insert(*row[0]);
  }
  return releases;
}

Result<void> Store::record_verdict(const std::string& release, const GateResult& verdict) {
  return database_->transaction([&]() -> Result<void> {
    CHAMBER_TRY(database_->run(
        "INSERT INTO chamber_gates VALUES ($1, $2, $3, $4) ON CONFLICT (release_name, gate) DO UPDATE SET "
        "passed = excluded.passed, judged = excluded.judged",
        {release, verdict.gate, verdict.pass ? "1" : "0", verdict.judged}));
    return {};
  });
}

Result<EarlierRelease> Store::baseline(const std::string& gate, const std::string& release,
                                       const std::vector<matrix::CaseResult>& cases) const {
  std::set<std::string> own = CHAMBER_TRY(releases_of(cases));
  own.insert(release);
  const auto passed = CHAMBER_TRY(database_->run(
      "SELECT g.release_name FROM chamber_gates AS g JOIN chamber_runs AS r ON r.release_name = g.release_name "
      "WHERE g.gate = $1 AND g.passed = 1 GROUP BY g.release_name HAVING MIN(r.started) <= $2 "
      "ORDER BY MIN(r.started) DESC, g.release_name DESC",
      {gate, latest_start(cases)}));
  const auto found = std::ranges::find_if(passed, [&](const Row& row) { return !own.contains(*row[0]); });
  if (found == passed.end()) return EarlierRelease{};
  const std::string& name = *found->front();
  const Where where({.release = name});
  EarlierRelease earlier{.release = name, .figures = CHAMBER_TRY(figures_where(*database_, where))};
  earlier.versions = CHAMBER_TRY(versions_where(*database_, where));
  return earlier;
}

}  // namespace chamber::results
