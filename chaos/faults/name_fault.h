// The fault `break_names`: nodes that no longer find each other by name.
#pragma once

#include <memory>

#include "chaos/fault.h"

namespace chamber {

inline constexpr const char* kBreakNames = "break_names";

Result<std::unique_ptr<Fault>> make_name_fault(const FaultRequest& request, Substrate& substrate);

}  // namespace chamber
