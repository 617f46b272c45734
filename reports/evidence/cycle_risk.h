// Whether a run that passed could have missed its limit if the fault had come at another moment.

#pragma once

#include <string>

#include "reports/run/report.h"

namespace chamber {

// Empty if no moment of the failed component's cycle could miss a limit.
std::string cycle_risk_sentence(const Report& report);

}  // namespace chamber
