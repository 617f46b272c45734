// The stop condition that a workload is down for twice its budget.
#pragma once

#include <map>
#include <string>

#include "scenarios/runner/runner.h"
#include "scenarios/words/check_word.h"

namespace chamber {

// One thread.
class OutageWatch {
 public:
  // A workload's budget is the largest limit of its checks `outage` and `served_again`, or else 30 s.
  static Result<OutageWatch> of(const language::Plan& plan, const language::NamedBudgets& budgets);
  // An error when no operation of a workload has succeeded for too long.
  Result<void> look(const LiveView& view);

 private:
  struct Watched {
    Duration budget{};
    std::uint64_t succeeded = 0;
    Duration last_success{};  // since the load began
  };
  std::map<std::string, Watched> workloads_;
};

}  // namespace chamber
