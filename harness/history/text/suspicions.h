// What people often note wrongly in a history of their own, found by what it leads to.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

// `place_of` says where the operation of a number begins. Each: "h.jsonl:1:1: write(x, 7) is noted as failed, …".
[[nodiscard]] std::vector<std::string> suspicions_of(const History& history,
                                                     const std::function<std::string(std::size_t)>& place_of);

}  // namespace chamber
