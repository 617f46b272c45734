#pragma once
// "What was tested": the files, settings, servers and data of some runs, and how they differ from the team's own.

#include "harness/result/run_record.h"
#include "matrix/result.h"
#include "reports/format/document.h"

namespace chamber {

struct WhatWasTested {
  // A line says in how many runs it held, unless that is all.
  std::vector<std::string> settings;
  std::vector<std::string> overrides;
  std::vector<std::string> servers;
  std::vector<std::string> nodes;
  std::vector<std::string> differences;  // that can change a figure
  std::vector<std::string> other_changes;
  std::vector<std::string> data;
  std::vector<std::string> files;
  std::vector<std::string> commits;
  std::vector<std::string> machines;
  std::vector<std::string> starters;

  // As a section. A brief one has only the settings, the servers, the nodes and the differences.
  void add_to(Document& document, bool is_brief = false) const;
};

[[nodiscard]] WhatWasTested what_was_tested(const std::vector<matrix::CaseResult>& cases);
[[nodiscard]] WhatWasTested what_was_tested(const RunRecord& record);

// "PostgreSQL 15.18" and "Patroni 4.1.6" for "postgres: postgresql+patroni 15.18 + 4.1.6".
[[nodiscard]] std::vector<std::string> servers_of_engine(const std::string& engine);

// The differences that can change a figure.
[[nodiscard]] std::vector<std::string> differences_for(const RunSetup& setup);

}  // namespace chamber
