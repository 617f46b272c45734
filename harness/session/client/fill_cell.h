// The owner's side of filling a cell: fixtures/platform/data/filling.h.
#pragma once

#include "harness/session/client/cell_client.h"
#include "harness/session/target.h"

namespace chamber {

// Before anything starts. kInput for an attached platform or an unusable file, and kHarness when the data does not fit.
Result<void> admit_data(const Stack& stack, const Target& target, const std::filesystem::path& folder);

// After the whole bring-up. Files go by descriptor, because a cell cannot see them.
Result<void> fill_cell(CellConnection& connection, const CellEvent& on_event);

}  // namespace chamber
