// A history in whichever of its formats a file holds, also packed by gzip: the recorder's (recorder.h), JSON Lines
// (jsonl.h), or Jepsen's (jepsen.h).
#pragma once

#include <filesystem>

#include "harness/base/result.h"
#include "harness/history/text/imported.h"

namespace chamber {

// Errors of kind kInput name the file and where in it. A file that is too large for the memory is one (memory_limit.h).
[[nodiscard]] Result<Imported> load_any(const std::filesystem::path& path);

}  // namespace chamber
