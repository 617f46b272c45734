// The memory of a matrix that is being run: one line is added before an attempt begins and one when it has ended, so
// that whoever goes on after a SIGKILL knows what is done, what was cut short, and where to clean up. A line that was
// cut off is as if it had never been.
//
//   {"matrix": name, "digest": digest, "shard": n, "of": n}
//   {"begin": case, "attempt": n}
//   {"end": case, "attempt": {…}, "elapsed_s": s}    the attempt as in chamber-matrix/1
//   {"interrupted": true, "elapsed_s": s}
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "harness/base/clock.h"
#include "harness/base/fd.h"
#include "harness/base/result.h"
#include "matrix/result.h"

namespace chamber::matrix {

struct JournalHead {
  std::string matrix;
  std::string digest;
  int shard = 1;
  int of = 1;
  [[nodiscard]] bool operator==(const JournalHead&) const = default;
};

// What is known of a case.
struct CaseHistory {
  int begun = 0;                  // the highest number of an attempt
  std::vector<Attempt> attempts;  // that ended, in order
  int cut_short = 0;              // that began and never ended
};

// Whether `matrix run` has started in this directory.
[[nodiscard]] bool holds_journal(const std::filesystem::path& folder);

class Journal {
 public:
  // Makes the folder where there is none and takes its lock. With `resume` it reads what is there; without, the folder
  // must not hold a journal. kInput when it belongs to another plan or shard, or is in use.
  static Result<Journal> open(const std::filesystem::path& folder, const JournalHead& head, bool resume);

  [[nodiscard]] const std::map<std::string, CaseHistory>& cases() const { return cases_; }

  Result<void> begin(const std::string& test, int attempt);
  Result<void> end(const std::string& test, const Attempt& attempt);
  Result<void> interrupt();

  // The time that this command and the earlier ones have spent on the matrix.
  [[nodiscard]] double elapsed_s() const { return earlier_s_ + seconds(now() - opened_); }

 private:
  Journal(Fd lock, Fd file) : lock_(std::move(lock)), file_(std::move(file)) {}
  Result<void> append(const nlohmann::json& line);
  Result<void> read(const std::filesystem::path& path, const JournalHead& head);
  Result<void> note(const nlohmann::json& entry, const std::filesystem::path& path);

  Fd lock_;
  Fd file_;
  std::map<std::string, CaseHistory> cases_;
  double earlier_s_ = 0;
  Instant opened_ = now();
};

}  // namespace chamber::matrix
