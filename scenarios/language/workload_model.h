// The kind of data that a workload keeps. Checks and simulated runs (scenarios/mutants) follow from it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/operation.h"

namespace chamber::language {

// It decides which mutators fit.
enum class Data : std::uint8_t {
  kNone,
  kRegisters,
  kLists,
  kSets,
  kRegisterTransactions,
  kListTransactions,
  kAccounts,
  kCredentials,
  kAuditLog,
};

struct WorkloadModel {
  Data data = Data::kNone;
  std::vector<Function> changes = {};  // the kinds of operations besides reads; with Data::kNone all kinds
  bool lags = false;                   // reads go to replicas, and may be stale
  std::string_view torn = {};          // the error class of a corrupt read; empty: there is none
  std::int64_t moved_in_trial = 0;     // of accounts: the amount that went from the first to the second before the load
  std::map<std::string, std::string> not_guaranteed = {};  // invariants that the system does not promise, and why
  bool use_replaces = false;  // of credentials: a use replaces it, so one with an unknown outcome may have ended it
};

}  // namespace chamber::language
