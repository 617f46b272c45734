// The fault `limit_memory`: nodes whose memory runs out.
#pragma once

#include <memory>

#include "chaos/fault.h"

namespace chamber {

inline constexpr const char* kLimitMemory = "limit_memory";

Result<std::unique_ptr<Fault>> make_memory_fault(const FaultRequest& request, Substrate& substrate);

}  // namespace chamber
