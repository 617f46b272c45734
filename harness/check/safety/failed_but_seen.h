// The most frequent mistake of who records a history: an operation timed out, was noted as failed, and had been done.
#pragma once

#include <optional>
#include <span>

#include "harness/check/linearizability/counterexample.h"
#include "harness/check/linearizability/linearizable.h"

namespace chamber {

struct FailedButSeen {
  const Operation* look = nullptr;  // the first that shows what nobody else can have put there
  OperationList failed;             // who did
};

// `operations` on one key, by start.
[[nodiscard]] std::optional<FailedButSeen> find_failed_but_seen(const History& history, Model model,
                                                                std::span<const Operation* const> operations);

}  // namespace chamber
