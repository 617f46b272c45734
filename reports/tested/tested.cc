#include "reports/tested/tested.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "fixtures/servers/catalogue.h"
#include "harness/base/text.h"
#include "matrix/environment.h"
#include "matrix/run/outcome.h"
#include "reports/gate/versions.h"

namespace chamber {
namespace {

// Sources with the same text share a line.
std::vector<std::string> difference_lines(const RunSetup& setup, bool affect_figures) {
  std::vector<std::pair<std::string, std::string>> sources;
  for (const SetupDifference& one : setup.differences) {
    if (one.affects_figures != affect_figures) continue;
    const auto same = std::ranges::find(sources, one.text, &std::pair<std::string, std::string>::second);
    if (same == sources.end()) {
      sources.emplace_back(one.source, one.text);
    } else {
      same->first += ", " + one.source;
    }
  }
  std::vector<std::string> lines;
  for (const auto& [source, text] : sources) lines.push_back(fmt::format("{}: {}", source, text));
  return lines;
}

WhatWasTested tested_in(const matrix::CaseResult& test, const matrix::Facts& facts) {
  const RunSetup& setup = facts.setup;
  const RunOrigin origin = facts.origin.value_or(RunOrigin());
  // A case does not know the name of its environment, because the matrix applies that.
  const std::string environment = test.values.size() > 1 && test.values[0] != matrix::kAsWritten ? test.values[0] : "";
  WhatWasTested tested;
  tested.settings = {(environment.empty() ? "" : "the environment " + environment + ", ") + setup.summary};
  for (const auto& [path, value] : setup.overrides) {
    if (path != "shift" && path != "seed" && path != "stack.tuning" && !setup.repeats_files(path))
      tested.overrides.push_back(fmt::format("{}={}", path, value));
  }
  for (const std::string& engine : facts.engines) tested.servers.append_range(servers_of_engine(engine));
  for (const auto& [name, count] : setup.nodes) tested.nodes.push_back(fmt::format("{} {}", name, count));
  tested.differences = differences_for(setup);
  tested.other_changes = difference_lines(setup, false);
  tested.data = {setup.data};
  for (const FileDigest& file : origin.files) tested.files.push_back(file.path + ", SHA-256 " + file.sha256);
  tested.commits = {origin.git_commit.empty() ? "none recorded" : origin.commit_text()};
  tested.machines = {facts.environment};
  tested.starters = {origin.ci_job + origin.user};
  return tested;
}

using Tested = WhatWasTested;
constexpr std::array<std::pair<const char*, std::vector<std::string> Tested::*>, 11> kTestedRows{{
    {"Settings", &Tested::settings},
    {"Servers", &Tested::servers},
    {"Nodes", &Tested::nodes},
    {"Differs", &Tested::differences},
    {"Other changes", &Tested::other_changes},
    {"Overrides", &Tested::overrides},
    {"Data", &Tested::data},
    {"Files", &Tested::files},
    {"Git commit", &Tested::commits},
    {"Machine", &Tested::machines},
    {"Started by", &Tested::starters},
}};

bool is_one_line(std::vector<std::string> Tested::*row) {
  return row == &Tested::servers || row == &Tested::nodes;
}

}  // namespace

std::vector<std::string> servers_of_engine(const std::string& engine) {
  static const servers::Catalogue kCatalogue = servers::Catalogue::open().value_or(servers::Catalogue());
  const auto [component, version] = component_and_version(engine).value_or(std::pair(engine, ""));
  if (version.empty() || engine.contains(RunRecord::Engine::kBrokenMark)) return {engine};
  const std::string name = text::words(engine).at(1);
  if (name == kStandIn) return {"a stand-in for " + component};
  std::vector<std::string> all;
  for (const auto& [one, its_version] : std::views::zip(text::split_all(name, "+"), text::split_all(version, " + "))) {
    const auto entry = std::ranges::find(kCatalogue.entries, one, &servers::Entry::name);
    all.push_back((entry == kCatalogue.entries.end() || entry->title.empty() ? one : entry->title) + " " + its_version);
  }
  return all;
}

std::vector<std::string> differences_for(const RunSetup& setup) {
  return difference_lines(setup, true);
}

WhatWasTested what_was_tested(const std::vector<matrix::CaseResult>& cases) {
  WhatWasTested all;
  std::array<std::map<std::string, std::size_t>, kTestedRows.size()> counts;
  std::size_t runs = 0;
  for (const matrix::CaseResult& test : cases) {
    for (const matrix::Attempt& attempt : test.attempts) {
      if (attempt.facts.engines.empty()) continue;  // it did not get as far as a run
      const WhatWasTested one = tested_in(test, attempt.facts);
      ++runs;
      for (const auto& [row, count] : std::views::zip(kTestedRows | std::views::values, counts)) {
        for (const std::string& line : one.*row) {
          if (!line.empty() && count[line]++ == 0) (all.*row).push_back(line);
        }
      }
    }
  }
  for (const auto& [row, count] : std::views::zip(kTestedRows | std::views::values, counts)) {
    for (std::string& line : all.*row) {
      // Not every run needs every server, which matters only beside another version.
      const auto is_namesake = [&](const auto& other) {
        return other.first.starts_with(line.substr(0, line.rfind(' ') + 1));
      };
      if (is_one_line(row) && std::ranges::count_if(count, is_namesake) == 1) continue;
      if (count[line] < runs) line += fmt::format(" ({} of {} runs)", count[line], runs);
    }
  }
  return all;
}

WhatWasTested what_was_tested(const RunRecord& record) {
  return what_was_tested(
      {{.id = "", .attempts = {matrix::attempt_of({.judgement = Judgement::kPass, .run = record})}}});
}

void WhatWasTested::add_to(Document& document, bool is_brief) const {
  const std::size_t most = is_brief ? 5 : 200;
  document.heading("tested", "What was tested");
  for (const auto& [index, one] : std::views::enumerate(kTestedRows)) {
    const auto& [label, row] = one;
    const std::vector<std::string>& lines = this->*row;
    const bool is_filled = row == &Tested::data && std::ranges::any_of(lines, [](const std::string& line) {
                             return !line.starts_with(RunSetup::kNotFilled);
                           });
    if (is_brief && index >= 4 && !is_filled) continue;
    document.pair(label, is_one_line(row) || lines.size() == 1 ? Lines(fmt::format("{}", fmt::join(lines, ", ")))
                                                               : Lines().add(lines, Phrase::kItem, most));
  }
}

}  // namespace chamber
