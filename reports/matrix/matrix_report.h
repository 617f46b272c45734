// The reports of a matrix. Rendering is pure; the same result gives the same bytes.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/base/result.h"
#include "matrix/result.h"
#include "reports/format/document.h"
#include "reports/matrix/case_names.h"

namespace chamber {

// Names inside the folder of a matrix.
inline constexpr const char* kMatrixResultFile = "result.json";
inline constexpr const char* kMatrixHtmlFile = "matrix.html";
inline constexpr const char* kMatrixJunitFile = "junit.xml";
inline constexpr const char* kMatrixMarkdownFile = "summary.md";

// Cases that did not pass, joined by what they have in common; the most frequent first, failures before the rest.
struct CauseGroup {
  matrix::Status status = matrix::Status::kFailed;
  std::string cause;
  std::string why;                    // of one of them, with its numbers
  std::vector<std::string> evidence;  // the shortest that one of them has
  std::vector<const matrix::CaseResult*> cases;
};
[[nodiscard]] std::vector<CauseGroup> group_by_cause(const matrix::MatrixResult& result);

// One line for each overridden setting, outcome of a known defect and unenforced check, with the cases that have it.
[[nodiscard]] std::vector<std::string> case_notices(const std::vector<matrix::CaseResult>& cases,
                                                    const CaseNames& names = {});

// The line that would accept the known defects which fail the matrix, with an explanation. Empty if there are none.
[[nodiscard]] std::string defect_advice(const matrix::MatrixResult& result);
// That advice, the result's own notes, and its case_notices().
[[nodiscard]] std::vector<std::string> matrix_notices(const matrix::MatrixResult& result, const CaseNames& names);

// " (with a stand-in for identity)", to follow a verdict. Empty without components.
[[nodiscard]] std::string stand_in_suffix(const std::vector<std::string>& components);

// "112 of 120 cases passed, 3 failed, 5 were not run; 2 flakes", and the stand-ins that ran.
[[nodiscard]] std::string cases_text(const matrix::MatrixResult& result);

// The matrix's verdict in a word, with another report's headline.
void add_verdict_of_matrix(Document& document, const matrix::MatrixResult& result, const std::string& headline,
                           const std::string& subject);

// The sections that the page and the summary share.
void add_matrix_verdict(Document& document, const matrix::MatrixResult& result);
void add_matrix_notes(Document& document, const matrix::MatrixResult& result, const CaseNames& names);

// One page: heat map, filters, every case with the way to its run.
[[nodiscard]] std::string render_matrix_html(const matrix::MatrixResult& result);

// One case a case, with its evidence and its report and log attached; `folder` is the matrix's, as attachment.h names
// files. Inconclusive cases and errors are <error>; a case that was not run is one too when it is required, else it is
// skipped, and so is an accepted known defect: never a pass. When that leaves nothing red and the matrix did not pass,
// one more case says so.
[[nodiscard]] std::string render_matrix_junit(const matrix::MatrixResult& result, const std::filesystem::path& folder);

// For a pull request or a job summary.
[[nodiscard]] std::string render_matrix_markdown(const matrix::MatrixResult& result);

// For programs.
[[nodiscard]] std::string render_matrix_json(const matrix::MatrixResult& result);

// All of them under their names above, each whole or not at all, mode 0600.
Result<void> write_matrix_reports(const matrix::MatrixResult& result, const std::filesystem::path& folder);

}  // namespace chamber
