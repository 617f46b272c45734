// Whether the team's alerts told of a failure.
#pragma once

#include <string>
#include <vector>

#include "reports/run/report.h"

namespace chamber {

struct AlertJudgement {
  std::string first = {};      // "NoPrimary, after 21 s" or "none"; empty: the run had no rules
  std::string unscraped = {};  // the finding that the team's Prometheus has no metrics of the server
  bool is_unnoticed = false;   // no alert fired before the outage had ended, although one could have
  std::string note = {};       // sentences about the rules that came close
  std::vector<std::string> not_tested = {};
};

// `outage` is the longest, or null.
[[nodiscard]] AlertJudgement judge_alerts(const Report& report, const OutageSpan* outage);

}  // namespace chamber
