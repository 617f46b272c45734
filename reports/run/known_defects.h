// Compares the defects that a scenario declares with the versions that ran and with the verdict. The outcome is derived
// from the record and the verdict each time, so it stays right when a history is checked again.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/run/report.h"

namespace chamber::language {
struct KnownDefect;
}  // namespace chamber::language

namespace chamber {

// Empty if it did not run.
[[nodiscard]] std::string version_of_server(const std::string& server, const std::vector<RunRecord::Engine>& engines);

// Fills in `ran` and `affected`. Returns kInput when `versions` is not a version requirement.
[[nodiscard]] Result<RunRecord::KnownDefect> with_version_that_ran(RunRecord::KnownDefect defect,
                                                                   const std::vector<RunRecord::Engine>& engines);

// The same for a defect as a scenario states it.
[[nodiscard]] Result<RunRecord::KnownDefect> recorded_defect(const language::KnownDefect& declared,
                                                             const std::vector<RunRecord::Engine>& engines);

// For Report::undeclared_defects: a sentence for each defect of the catalogue that fits a failed check which the run's
// own scenario does not explain. No verdict and no acceptance depends on it.
[[nodiscard]] Result<std::vector<std::string>> undeclared_defects(const std::filesystem::path& folder,
                                                                  const Report& report);

// For Report::logged_defect_texts.
[[nodiscard]] std::vector<std::string> logged_defect_texts(const std::filesystem::path& folder,
                                                           const RunRecord& record);

// One finding for each of the record's known defects, in the same order.
[[nodiscard]] std::vector<DefectFinding> defect_findings(const Report& report);

// Describes the defects that explain the run's failure. It is empty unless they explain every failed check, nothing
// else is wrong with the run, and nothing was broken on purpose.
[[nodiscard]] std::string known_defect_of(const Report& report);

// The verdict with every failure that a known defect explains turned inconclusive. Such a check may fail on a healthy
// system too, so its failure does not show that it noticed a deliberate breakage.
[[nodiscard]] Verdict without_known_failures(const Report& report);

}  // namespace chamber
