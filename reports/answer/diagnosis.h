// Why a run has its verdict, and what to do next.
#pragma once

#include <string>

#include "reports/run/report.h"

namespace chamber {

struct RunDiagnosis {
  std::string headline;
  std::string evidence = {};  // what the run measured of the cause; may be empty
  std::string next = {};
  std::string command = {};  // may be empty
};

[[nodiscard]] RunDiagnosis diagnose_run(const Report& report, const Conclusion& conclusion);
// Only the headline, unless a timeout explains a lost connection.
[[nodiscard]] RunDiagnosis diagnose_lost_connection(const Report& report, std::string headline);

}  // namespace chamber
