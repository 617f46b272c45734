// Opening a FIFO waits for a writer, and reading a device may never end.
#pragma once

#include <filesystem>

#include "harness/base/result.h"

namespace chamber::document {

// For a path that a stream or another program will open; read_text() needs no such check. kInput for a FIFO, a socket
// or a device. A missing file, /dev/null and the shell's `<(command)` pass.
inline Result<void> refuse_special_file(const std::filesystem::path& file) {
  std::error_code missing;
  const std::filesystem::path real = std::filesystem::canonical(file, missing);
  if (missing || real == "/dev/null" || !std::filesystem::is_other(real, missing)) return {};
  return fail(ErrorKind::kInput, "{}: not a regular file; replace this FIFO, socket or device with one", file.string());
}

}  // namespace chamber::document
