// The fault `upgrade`: nodes go on with another version of their server.
#pragma once

#include <memory>

#include "chaos/fault.h"

namespace chamber {

inline constexpr const char* kUpgrade = "upgrade";

Result<std::unique_ptr<Fault>> make_upgrade(const FaultRequest& request, Substrate& substrate);

}  // namespace chamber
