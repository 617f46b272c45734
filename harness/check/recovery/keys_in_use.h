// A share of keys must not shrink because a long load has filled many lists.
#pragma once

#include <vector>

#include "harness/history/operation.h"

namespace chamber {

// A key that took the place of a full list or set (harness/history/list_length.h) does not count. `load` is in order.
[[nodiscard]] std::size_t keys_in_use(const std::vector<const Operation*>& load);

}  // namespace chamber
