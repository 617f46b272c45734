// Reading the ledger of a run folder (run_folder.h). Private to harness/process.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/process/run_folder.h"

namespace chamber {

struct Ledger {
  bool closed = false;
  std::vector<std::string> made;
  std::vector<OutsideThing> outside;
};

// A name in a ledger may only lead below its own folder: a damaged or forged ledger must not delete anything else.
[[nodiscard]] bool stays_below(const std::string& name);

// Empty when the folder has none. Lines that cannot be read are skipped.
[[nodiscard]] Ledger read_ledger(const std::filesystem::path& folder);

}  // namespace chamber
