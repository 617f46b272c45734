// A cell that the caller of a matrix keeps. The cases run in it one after the other, in the order of the plan.
#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "matrix/plan/plan.h"
#include "matrix/result.h"

namespace chamber::matrix {

class SharedCell {
 public:
  virtual ~SharedCell() = default;
  // Makes the cell fit for the case, and returns its directory. A new one is created below `parent`. It runs on a
  // thread of its own.
  virtual Result<std::filesystem::path> prepare(const Case& test, const std::filesystem::path& parent) = 0;
  // The step that prepare() is at. Any thread.
  [[nodiscard]] virtual std::string doing() const = 0;
  // After each case that was started in it.
  virtual void ended(const Attempt& attempt) = 0;
};

// Prepares it, and calls `meanwhile` twice a second.
Result<std::filesystem::path> await_cell(SharedCell& cell, const Case& test, const std::filesystem::path& parent,
                                         const std::function<void()>& meanwhile);
// Of a case whose cell could not be prepared. The whole error is written to `log`.
Result<Attempt> attempt_without_cell(const Error& error, const std::filesystem::path& log);

}  // namespace chamber::matrix
