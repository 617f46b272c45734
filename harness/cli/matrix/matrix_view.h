// What a person sees while a matrix runs: on a terminal the lines of what has ended, and below them what runs, how far
// it is and when it will about be done; elsewhere one plain line an event.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "harness/base/clock.h"
#include "harness/session/progress.h"
#include "matrix/job/collector.h"
#include "reports/matrix/case_names.h"

namespace chamber {

class MatrixView : public matrix::JobWatcher {
 public:
  MatrixView(ProgressStyle style, const matrix::Plan& plan) : style_(style), names_(plan), begin_(now()) {}
  ~MatrixView() override { clear(); }
  MatrixView(const MatrixView&) = delete;
  MatrixView& operator=(const MatrixView&) = delete;

  using FindingsOf = std::function<std::vector<std::string>(const matrix::CaseResult&)>;
  // Each case that ends is followed by its findings.
  void show_findings(FindingsOf findings_of) { findings_of_ = std::move(findings_of); }

  void began(const matrix::Case& test, int attempt) override;
  void retried(const matrix::Case& test, const matrix::Attempt& attempt) override;
  void ended(const matrix::CaseResult& test) override;
  void look(const matrix::Progress& progress) override;
  void note(const std::string& text) override;

 private:
  void line(const std::string& text);
  void clear();
  void draw();

  ProgressStyle style_;
  CaseNames names_;
  Instant begin_;
  Instant last_line_ = now();
  FindingsOf findings_of_;
  matrix::Progress progress_;
  std::size_t ended_ = 0;
  std::size_t lines_ = 0;  // that are drawn below
};

}  // namespace chamber
