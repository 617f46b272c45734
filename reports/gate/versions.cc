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
