// A log in which the known secrets are masked as it is written, so that it is also safe after a SIGKILL.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <utility>

#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/base/secrets.h"

namespace chamber {

// Creates the file if it is missing.
Result<void> append_to_file(const std::string& path, std::string_view text);

struct MaskedLogOptions {
  std::string path;
  bool reports_leaks = true;  // search_secrets() then finds each secret that was masked in it
  Result<void> (*append)(const std::string& path, std::string_view text) = append_to_file;
};

// Each byte of a secret becomes an asterisk. One thread at a time.
class MaskedLog {
 public:
  explicit MaskedLog(MaskedLogOptions options) : options_(std::move(options)) {}

  // An unfinished line waits for its end, because it may end with a part of a secret.
  Result<void> add(std::string_view bytes);
  // Writes that line too.
  Result<void> flush();
  // A server may log a secret before chamber has received it. This masks the lines of the last seconds again. Call it
  // at least once a second.
  Result<void> review();

 private:
  void note(const Secret& secret) const;
  Result<void> write_first(std::size_t bytes);

  MaskedLogOptions options_;
  std::string unwritten_;
  std::deque<std::uint64_t> sizes_{0};  // of the file at the last reviews
  Instant next_review_;
};

}  // namespace chamber
