// Evidence that is a list of findings. Each finding is one line, followed by indented lines with its details. A list
// that is cut short ends with "… 48 in all".
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "harness/check/verdict.h"

namespace chamber {

// Findings beyond the first `most` are only counted.
void add_finding(CheckResult& result, std::string finding, const std::vector<std::string>& details = {},
                 std::size_t most = kMostEvidence);

// The first `lines` lines and the details of the last finding among them, then "and 42 more" for the other findings.
[[nodiscard]] std::vector<std::string> shortened_evidence(std::span<const std::string> evidence, std::size_t lines);

}  // namespace chamber
