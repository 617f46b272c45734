// The fault `skew_clock`: nodes for which it is another time.
#pragma once

#include <memory>

#include "chaos/fault.h"

namespace chamber {

inline constexpr const char* kSkewClock = "skew_clock";

Result<std::unique_ptr<Fault>> make_clock_fault(const FaultRequest& request, Substrate& substrate);

}  // namespace chamber
