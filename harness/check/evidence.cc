#include "harness/check/evidence.h"

#include <fmt/format.h>

#include <charconv>
#include <optional>
#include <ranges>

namespace chamber {
namespace {

constexpr std::string_view kDetailIndent = "  ";
constexpr std::string_view kCutMark = "… ";

std::optional<std::uint64_t> stated_total(std::string_view line) {
  if (!line.starts_with(kCutMark) || !line.ends_with(" in all")) return std::nullopt;
  std::uint64_t total = 0;
  const auto parsed = std::from_chars(line.data() + kCutMark.size(), line.data() + line.size(), total);
  return parsed.ec == std::errc() ? std::optional(total) : std::nullopt;
}

std::uint64_t count_findings(std::span<const std::string> evidence) {
  std::uint64_t count = 0;
  for (const std::string& line : evidence) {
    if (!line.starts_with(kDetailIndent)) count = std::max(count, stated_total(line).value_or(count + 1));
  }
  return count;
}

}  // namespace

void add_finding(CheckResult& result, std::string finding, const std::vector<std::string>& details, std::size_t most) {
  std::vector<std::string>& evidence = result.evidence;
  if (const std::uint64_t count = count_findings(evidence); count >= most) {
    if (!evidence.empty() && stated_total(evidence.back())) evidence.pop_back();
    evidence.push_back(fmt::format("{}{} in all", kCutMark, count + 1));
    return;
  }
  evidence.push_back(std::move(finding));
  for (const std::string& detail : details) evidence.push_back(std::string(kDetailIndent) + detail);
}

std::vector<std::string> shortened_evidence(std::span<const std::string> evidence, std::size_t lines) {
  while (lines < evidence.size() && evidence[lines].starts_with(kDetailIndent)) ++lines;
  const auto kept = evidence.first(std::min(lines, evidence.size()));
  auto shown = std::ranges::to<std::vector<std::string>>(kept);
  if (const std::uint64_t more = count_findings(evidence) - count_findings(kept); more > 0)
    shown.push_back(fmt::format("and {} more", more));
  return shown;
}

}  // namespace chamber
