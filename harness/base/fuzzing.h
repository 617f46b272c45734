// For the libFuzzer targets, the files *_fuzz.cc. ci/fuzz runs them, and explains how they name their seeds.
#pragma once

#include <fmt/format.h>
#include <sys/mman.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>

#include "harness/base/fd.h"
#include "harness/base/result.h"
#include "harness/base/whole_file.h"

namespace chamber::fuzzing {

[[nodiscard]] inline std::string_view as_text(const std::uint8_t* data, std::size_t size) {
  return {reinterpret_cast<const char*>(data), size};
}

// The stack trace in libFuzzer's report shows which property does not hold.
inline void require(bool property) {
  if (!property) std::abort();
}

// Whether the input was accepted. Requires that a refusal has a message.
template <typename T>
bool accepted(const Result<T>& result) {
  require(result.ok() || !result.error().message().empty());
  return result.ok();
}

// A file in memory, for a reader that takes a path.
class MemoryFile {
 public:
  explicit MemoryFile(std::string_view bytes) : fd_(memfd_create("fuzz", MFD_CLOEXEC)) {
    require(fd_.valid() && write_bytes(fd_.get(), bytes, "the input").ok());
  }

  [[nodiscard]] std::filesystem::path path() const { return fmt::format("/proc/self/fd/{}", fd_.get()); }

 private:
  Fd fd_;
};

}  // namespace chamber::fuzzing
