// Where the time of an outage went. reports/outage/README.md has the rules.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/history.h"
#include "harness/result/timeline.h"

namespace chamber {

class OutageSplitter {
 public:
  // The history must outlive this. If the run directory cannot be read, every outage is unattributed and says why.
  OutageSplitter(const std::filesystem::path& folder, const History& history);

  // In order and without gaps, so the parts add up to the outage. `complete_s` is as in OutageSpan.
  [[nodiscard]] std::vector<OutagePart> split(const std::string& workload, double start_s, double end_s,
                                              std::optional<double> complete_s = {}) const;

 private:
  struct Run;

  const History& history_;
  std::shared_ptr<const Run> run_;
  std::string problem_;  // why run_ is null
};

// "detection 7.20 s, election 1.10 s, routing 200 ms": the sum of each kind. Empty if nothing is attributed.
[[nodiscard]] std::string parts_text(const std::vector<OutagePart>& parts);

}  // namespace chamber
