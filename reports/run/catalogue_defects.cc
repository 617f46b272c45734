#include "reports/run/catalogue_defects.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "harness/base/text.h"
#include "harness/cell/target_list.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/extends.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

bool fits_fault_pattern(const std::string& pattern, const std::string& fault) {
  std::vector<std::string> words = text::words(fault);
  const bool has_target = words.size() > 1 && !words[1].contains('=');
  words.push_back(component_named_by(words.at(has_target ? 1 : 0)));
  for (std::string ends : text::words(fault)) {
    if (!ends.starts_with("to=")) continue;
    for (const char separator : {'[', ',', ']'}) std::ranges::replace(ends, separator, ' ');
    for (const std::string& end : text::words(ends.substr(3))) words.push_back("to=" + component_named_by(end));
  }
  return std::ranges::all_of(text::words(pattern), [&](const std::string& choices) {
    return std::ranges::find_first_of(words, text::split(choices, '|')) != words.end();
  });
}

std::vector<std::string> trigger_of_defect(const language::KnownDefect& defect, const document::Node& scenario) {
  std::vector<std::string> patterns;
  const document::Node* const faults = scenario.find("faults");
  // A log text replaces the faults, but it does not make a defect on Kubernetes a local one.
  if (defect.log && defect.after && language::standard_vocabulary().fault_requires(**defect.after, Capability::kPods))
    patterns.push_back(**defect.after);
  if (defect.log || faults == nullptr) return patterns;
  for (const document::Node& fault : faults->items) {
    const document::Node* const kind = fault.find("do");
    const document::Node* const target = fault.find("target");
    if (kind == nullptr) continue;
    patterns.push_back(kind->text);
    if (target == nullptr) continue;
    const std::string component = component_named_by(target->text);
    patterns.back() += " " + (target->text.ends_with(".all") ? target->text : component);
    const document::Node* const to = fault.find("to");
    if (to != nullptr && !to->text.empty() && component_named_by(to->text) != component)
      patterns.back() += " to=" + component_named_by(to->text);
  }
  return patterns;
}

}  // namespace

Result<std::vector<CatalogueDefect>> catalogue_defects(const std::string& also) {
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  const auto shape = language::known_defects_shape();
  std::map<std::filesystem::path, std::string> names;
  for (const language::CatalogueEntry& entry : catalogue.entries()) names[entry.file] = entry.name;
  if (const auto file = catalogue.find(also)) names.emplace(*file, file->stem().string());
  std::vector<CatalogueDefect> all;
  for (const auto& [file, name] : names) {
    // `chamber list` reports a broken file. It must not hide the defects of the others.
    const auto scenario = language::read_extended(file, catalogue.folders());
    const document::Node* const listed = scenario ? scenario->find("known_defects") : nullptr;
    if (listed == nullptr) continue;
    document::Mistakes mistakes;
    const auto defects = shape.read(*listed, mistakes);
    CHAMBER_CHECK(mistakes.result());
    for (const language::KnownDefect& defect : *defects)
      all.push_back({defect, name, listed->source.file() != file.string(), trigger_of_defect(defect, *scenario)});
  }
  return all;
}

bool has_faults_like(const std::vector<std::string>& patterns, std::vector<std::string> faults) {
  for (const std::string& pattern : patterns) {
    const auto found =
        std::ranges::find_if(faults, [&](const std::string& fault) { return fits_fault_pattern(pattern, fault); });
    if (found == faults.end()) return false;
    faults.erase(found);
  }
  return true;
}

}  // namespace chamber
