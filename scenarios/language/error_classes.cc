#include "scenarios/language/error_classes.h"

#include <algorithm>
#include <regex>
#include <sstream>

namespace chamber::language {

bool is_error_class(const WorkloadSpec& workload, const std::string& name) {
  static const std::regex kStatus("status [1-5][0-9]{2}");
  static const std::regex kSqlstate("sqlstate [0-9A-Z]{5}");
  static const std::regex kS3Code("[A-Z][A-Za-z0-9]{1,60}");
  if (name == "certificate expired") return true;  // any workload can meet it
  return std::ranges::any_of(workload.errors, [&](const std::string& known) {
    if (known == kAnyStatus) return std::regex_match(name, kStatus);
    if (known == kAnySqlstate) return std::regex_match(name, kSqlstate);
    // "Timeout" is a misspelling of one of our classes, not a code of S3.
    if (known == kAnyS3Code) return std::regex_match(name, kS3Code) && name != "Timeout";
    return known == name;
  });
}

std::vector<std::string> comma_separated(const std::string& text) {
  std::vector<std::string> names;
  std::istringstream stream(text);
  for (std::string name; std::getline(stream, name, ',');) {
    name.erase(0, name.find_first_not_of(' '));
    name.erase(name.find_last_not_of(' ') + 1);
    names.push_back(name);
  }
  return names;
}

}  // namespace chamber::language
