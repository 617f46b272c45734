// Stretches in which a service served nobody although operations waited for it, and then answered them. None of them
// failed; but who asked in that time got nothing until it was over.
#pragma once

#include <vector>

#include "harness/check/windows.h"
#include "harness/history/history.h"

namespace chamber {

// In order, longer than `longer_than` each. Of the served operations among those given, by their intended start. One
// begins with the last answer before it, or with the first operation that then waited if nobody did; it ends where an
// operation would have had to begin to be answered, as it was, as quickly as any that was asked for in the stretch. So
// answers that are slow but come one after the other are none, and neither is a pause in the load.
[[nodiscard]] std::vector<Window> standstills(const History& history, const std::vector<const Operation*>& operations,
                                              Duration longer_than);

}  // namespace chamber
