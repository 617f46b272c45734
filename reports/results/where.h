// A filter as a condition, and what most questions begin with. Internal to this folder.
#pragma once

#include <string>
#include <vector>

#include "reports/results/store.h"

namespace chamber::results {

class Where {
 public:
  explicit Where(const Filter& filter);

  // Takes part in the condition: "r.status = $" with the value's number behind it.
  void add(const std::string& condition, const std::string& value);
  // " WHERE r.scenario = $1 AND …", or nothing. The table of runs is r.
  [[nodiscard]] std::string text() const { return text_; }
  // " FROM … WHERE …" for one row per figure of these runs. The table of figures is f.
  [[nodiscard]] std::string from_figures() const;
  [[nodiscard]] const std::vector<Value>& values() const { return values_; }

 private:
  std::string text_;
  std::vector<Value> values_;
};

// To three decimals, as every answer has its numbers.
[[nodiscard]] double rounded(double value);

// Adds those in one run's column `versions`.
void add_versions(VersionSets& versions, const std::string& column);
[[nodiscard]] Result<VersionSets> versions_where(Database& database, const Where& where);

// The last columns of a query, and the setup_of() that they make.
inline constexpr const char* kSetupColumns = ", r.environment, r.configuration, r.substrate, r.phase, r.variant";
[[nodiscard]] std::string setup_in(const Row& row);

// A row for which `setup` returns none is skipped.
using SetupOfRow = std::function<std::optional<std::string>(const Row&)>;
[[nodiscard]] Result<std::vector<Measured>> figures_where(Database& database, const Where& where,
                                                          const SetupOfRow& setup = setup_in);

}  // namespace chamber::results
