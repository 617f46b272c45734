// A history is checked in memory. These keep one that is too large from ending the process.
#pragma once

#include <cstddef>
#include <new>
#include <string_view>

#include "harness/base/result.h"

namespace chamber {

// In bytes: the smallest of the machine's memory, the limits of this process's cgroups, `ulimit -v` and `ulimit -d`.
[[nodiscard]] std::size_t usable_memory();

// The most that a file may hold, unpacked, if it is read as a whole. The rest is for its operations and the checks.
[[nodiscard]] inline std::size_t most_file_bytes() {
  return usable_memory() / 4;
}

// kInput: `problem`, then the memory that there is and what to do.
[[nodiscard]] std::unexpected<Error> history_too_large(std::string_view problem);

// The result of `body`, or history_too_large() if an allocation fails in it. `name` is the file's.
template <typename Body>
auto unless_out_of_memory(std::string_view name, const Body& body) -> decltype(body()) {
  try {
    return body();
  } catch (const std::bad_alloc&) {
    return history_too_large(fmt::format("{}: out of memory", name));
  }
}

}  // namespace chamber
