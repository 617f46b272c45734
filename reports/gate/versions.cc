#include "reports/gate/versions.h"

#include <fmt/ranges.h>

#include <vector>

namespace chamber {

std::optional<std::pair<std::string, std::string>> component_and_version(const std::string& engine) {
  const std::size_t colon = engine.find(": ");
  const std::size_t space = colon == std::string::npos ? colon : engine.find(' ', colon + 2);
  if (space == std::string::npos) return std::nullopt;
  return std::pair(engine.substr(0, colon), engine.substr(space + 1));
}

std::string versions_line(const std::vector<std::string>& engines) {
  std::string text = ";";
  for (const std::string& engine : engines) {
    if (const auto split = component_and_version(engine)) text += fmt::format(" {}={};", split->first, split->second);
  }
  return text;
}

std::map<std::string, std::string> versions_in(const std::string& text) {
  std::map<std::string, std::string> found;
  for (std::size_t at = text.find("; "); at != std::string::npos; at = text.find("; ", at + 1)) {
    const std::size_t equals = text.find('=', at);
    const std::size_t end = text.find(';', at + 1);
    if (equals < end) found[text.substr(at + 2, equals - at - 2)] = text.substr(equals + 1, end - equals - 1);
  }
  return found;
}

std::string version_changes(const VersionSets& before, const VersionSets& after) {
  std::vector<std::string> changes;
  for (const auto& [component, versions] : after) {
    const auto old = before.find(component);
    if (old == before.end() || old->second == versions) continue;
    changes.push_back(
        fmt::format("{} {} → {}", component, fmt::join(old->second, " and "), fmt::join(versions, " and ")));
  }
  return fmt::format("{}", fmt::join(changes, ", "));
}

}  // namespace chamber
