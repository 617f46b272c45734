#include "harness/check/safety/stale_reads.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "harness/check/safety/staleness.h"
#include "harness/check/windows.h"
#include "harness/history/transaction.h"

namespace chamber {
namespace {

void add_steps(const History& history, const Operation& transaction, History& steps) {
  std::set<std::uint64_t> written;
  TransactionReader reader(history.payload_of(transaction));
  for (auto step = reader.next(); step; step = reader.next()) {
    Operation operation = transaction;
    operation.key = step->key;
    operation.payload_size = 0;
    const bool reads = step->kind == MicroOp::Kind::kRead || step->kind == MicroOp::Kind::kReadList;
    // A read of the transaction's own write says nothing about other transactions.
    if (!step->known || (step->kind == MicroOp::Kind::kRead && written.contains(step->key))) continue;
    if (reads) {
      operation.function = Function::kRead;
    } else {
      operation.function = step->kind == MicroOp::Kind::kAppend ? Function::kAppend : Function::kWrite;
      written.insert(step->key);
    }
    if (step->kind == MicroOp::Kind::kReadList) {
      steps.set_payload(operation, step->values);
    } else if (!step->values.empty()) {
      operation.value = step->values.front();
    }
    steps.operations.push_back(operation);
  }
}

void judge_denied_objects(const History& history, const std::string& workload, CheckResult& result) {
  // A restarted MinIO node denies objects until it has reached its peers, which it tries every 15 s.
  constexpr Duration kRejoin = std::chrono::seconds(20);
  std::vector<const Operation*> denied = operations_of(history, workload, When::kNoFault, kRejoin);
  std::erase_if(denied, [&](const Operation* read) { return history.name(read->error) != kDeniedObject; });
  if (denied.empty()) return;
  result.judgement = Judgement::kFail;
  result.summary += fmt::format("; {} reads got 'not found' for an acknowledged object", denied.size());
  result.evidence.push_back("the first: " + history.describe(*denied.front()));
}

}  // namespace

CheckResult check_no_stale_reads(const History& history, const std::string& workload) {
  const std::vector<const Operation*> operations = operations_of(history, workload);
  const auto is_transaction = [](const Operation* operation) { return operation->function == Function::kTxn; };
  const StalenessOptions fresh{.workload = workload, .at_most = Duration::zero()};
  CheckResult result;
  if (std::ranges::none_of(operations, is_transaction)) {
    result = check_staleness(history, fresh);
  } else {
    History steps;
    steps.names = history.names;
    steps.texts = history.texts;
    steps.origin = history.origin;
    for (const Operation* operation : operations) {
      if (is_transaction(operation)) add_steps(history, *operation, steps);
    }
    result = check_staleness(steps, fresh);
  }
  judge_denied_objects(history, workload, result);
  result.check = "no_stale_reads " + workload;
  result.budget.reset();  // zero is no time budget that a scenario could raise
  return result;
}

}  // namespace chamber
