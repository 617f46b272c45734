// The text of the calls that failed during one operation. Protocol clients report them here, so that no workload has to
// pass them on.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace chamber {

// Collects the first few failed calls of this thread while it exists.
class FailedCalls {
 public:
  // Not redacted.
  struct Call {
    std::string request;  // "PUT /v1/secret/data/7"
    std::string answer;   // "503 Vault is sealed", or why there was none
  };

  FailedCalls();
  ~FailedCalls();
  FailedCalls(const FailedCalls&) = delete;
  FailedCalls& operator=(const FailedCalls&) = delete;

  // Does nothing in a thread that does not collect.
  static void add(std::string_view request, std::string_view answer);
  [[nodiscard]] const std::vector<Call>& all() const { return calls_; }

 private:
  FailedCalls* outer_;
  std::vector<Call> calls_;
};

}  // namespace chamber
