// An action that is over when it was applied, and leaves nothing to undo: it does something, and tells what it found.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "harness/cell/action.h"
#include "harness/cell/fault.h"

namespace chamber {

class Inquiry : public Fault {
 public:
  explicit Inquiry(ActionRequest request) : request_(std::move(request)) {}

  [[nodiscard]] std::string describe() const final { return request_.name; }
  Result<void> apply() final {
    proof_ = CHAMBER_TRY(inquire());
    return {};
  }
  Result<std::string> prove(const std::stop_token&) final {
    if (proof_.empty()) return fail(ErrorKind::kSystem, "it was not done");
    return proof_;
  }
  Result<void> undo() final { return {}; }
  [[nodiscard]] std::vector<CheckedGuarantee> findings() const final { return findings_; }

 protected:
  // Returns the proof: what was done, as it was measured.
  virtual Result<std::string> inquire() = 0;

  void found(CheckedGuarantee finding) { findings_.push_back(std::move(finding)); }
  // Held when there is a value, which says what was seen.
  void found(std::string promise, const Result<std::string>& seen) {
    found({std::move(promise), seen.ok(), seen ? *seen : seen.error().message()});
  }
  [[nodiscard]] const ActionRequest& request() const { return request_; }
  // Of one call to a server.
  [[nodiscard]] static Deadline call_ends() { return Deadline::in(std::chrono::seconds(10)); }

 private:
  ActionRequest request_;
  std::string proof_;
  std::vector<CheckedGuarantee> findings_;
};

}  // namespace chamber
