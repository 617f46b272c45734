// The versions that a set of runs used. The gate and `chamber results` name them beside every comparison.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace chamber {

// By component: {"vault": {"1.21.0", "1.21.4"}}.
using VersionSets = std::map<std::string, std::set<std::string>>;

// Splits an engine of a matrix result, "vault: vault 1.21.0", into its component and its version.
[[nodiscard]] std::optional<std::pair<std::string, std::string>> component_and_version(const std::string& engine);

// The engines of a run as the results store has them, "; vault=1.21.0; dcs=3.4.23;", and that line by component.
[[nodiscard]] std::string versions_line(const std::vector<std::string>& engines);
[[nodiscard]] std::map<std::string, std::string> versions_in(const std::string& text);

// "vault 1.21.0 → 1.21.4" for each component that both sides have in different versions; empty when there is none.
[[nodiscard]] std::string version_changes(const VersionSets& before, const VersionSets& after);

}  // namespace chamber
