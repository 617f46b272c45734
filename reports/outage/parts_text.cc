// The parts of an outage as text.
#include <fmt/ranges.h>

#include <algorithm>

#include "reports/format/figures.h"
#include "reports/outage/parts.h"

namespace chamber {

std::string parts_text(const std::vector<OutagePart>& parts) {
  if (std::ranges::count(parts, OutagePhase::kUnattributed, &OutagePart::phase) == std::ssize(parts)) return "";
  std::vector<std::pair<std::string, double>> sums;
  for (const OutagePart& part : parts) {
    const std::string label =
        part.step.empty() ? std::string(phase_label(part.phase)) : "the step \"" + part.step + '"';
    auto sum = std::ranges::find(sums, label, &std::pair<std::string, double>::first);
    if (sum == sums.end()) sum = sums.emplace(sums.end(), label, 0);
    sum->second += part.length_s();
  }
  std::vector<std::string> each;
  for (const auto& [label, length_s] : sums) each.push_back(fmt::format("{} {}", label, seconds_text(length_s)));
  return fmt::format("{}", fmt::join(each, ", "));
}

}  // namespace chamber
