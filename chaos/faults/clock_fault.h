// The fault `skew_clock`: nodes for which it is another time.
#pragma once

#include <memory>

#include "chaos/faults/node_fault.h"

namespace chamber {

// As the node's server says it, in seconds since 1970.
using TimeOfNode = std::function<Result<std::int64_t>(const std::string& node)>;

MadeAction make_clock_fault(const ActionRequest& request, Substrate& substrate, TimeOfNode time_of);

}  // namespace chamber
