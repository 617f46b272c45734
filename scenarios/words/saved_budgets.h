// The budgets of a cell, kept in a run's folder so that its history can be judged again without the cell.
#pragma once

#include <filesystem>

#include "scenarios/words/check_word.h"

namespace chamber {

[[nodiscard]] Result<void> save_budgets(const language::NamedBudgets& budgets, const std::filesystem::path& folder);

// Versions up to 0.3.0 did not save them. For such a run they are taken from its verdict.
[[nodiscard]] Result<language::NamedBudgets> load_budgets(const std::filesystem::path& folder, const Verdict& verdict);

}  // namespace chamber
