// The kind of data that a workload keeps. Checks and simulated runs (scenarios/mutants) follow from it.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "harness/history/operation.h"

namespace chamber::language {

// It decides which mutators fit.
enum class Data : std::uint8_t {
  kNone,
  kRegisters,
  kLists,
  kSets,  // read only at the end
  kRegisterTransactions,
  kListTransactions,
  kAccounts,
  kCredentials,
  kAuditLog,
};

struct WorkloadModel {
  Data data = Data::kNone;
  std::vector<Function> changes = {};  // the kinds of operations besides reads; with Data::kNone all kinds
  bool lags = false;                   // reads may be stale, and there are no final reads
  std::string_view torn = {};          // the error class of a corrupt read; empty: there is none
};

}  // namespace chamber::language
