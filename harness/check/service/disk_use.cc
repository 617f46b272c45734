#include "harness/check/service/disk_use.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <vector>

#include "harness/check/violations.h"

namespace chamber {
namespace {

constexpr double kMebibyte = 1024.0 * 1024.0;

struct DiskSample {
  Instant at;
  DiskReading reading;
};

double mebibytes(std::uint64_t bytes) {
  return static_cast<double>(bytes) / kMebibyte;
}

// Takes a number and the space behind it from the front.
std::optional<std::uint64_t> take_number(std::string_view& text) {
  std::uint64_t number = 0;
  const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (problem != std::errc()) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  if (text.starts_with(' ')) text.remove_prefix(1);
  return number;
}

std::map<std::string, std::vector<DiskSample>> looks_at(const History& history, const std::string& component) {
  std::map<std::string, std::vector<DiskSample>> looks;
  for (const Event& event : history.events) {
    if (event.kind != EventKind::kNote || !event.subject.starts_with(kDiskUseNote)) continue;
    const std::string node = event.subject.substr(kDiskUseNote.size());
    const auto reading = DiskReading::parse(event.detail);
    if (reading && node.starts_with(component + "-")) looks[node].push_back({event.at, *reading});
  }
  return looks;
}

Instant end_of_load(const History& history) {
  Instant end = history.origin;
  for (const Operation& operation : history.operations) {
    if (!operation.final) end = std::max(end, operation.start);
  }
  return end;
}

std::string course_of(const std::string& node, const std::vector<DiskSample>& looks) {
  const DiskSample& first = looks.front();
  const DiskSample& last = looks.back();
  const double more = mebibytes(last.reading.bytes) - mebibytes(first.reading.bytes);
  std::string text = fmt::format("{}: {:.0f} MiB at first, {:.0f} MiB at the end", node, mebibytes(first.reading.bytes),
                                 mebibytes(last.reading.bytes));
  if (more >= 1) text += fmt::format(", {:.1f} MiB more each second", more / seconds(last.at - first.at));
  if (last.reading.most_in.empty()) return text;
  return text +
         fmt::format("; the largest is {}: {:.0f} MiB", last.reading.most_in, mebibytes(last.reading.most_bytes));
}

}  // namespace

std::string DiskReading::text() const {
  return fmt::format("{} {} {}", bytes, most_bytes, most_in);
}

std::optional<DiskReading> DiskReading::parse(std::string_view text) {
  const auto bytes = take_number(text);
  const auto most = take_number(text);
  if (!bytes || !most) return std::nullopt;
  return DiskReading{*bytes, std::string(text), *most};
}

CheckResult check_disk_use(const History& history, const DiskUseOptions& options) {
  CheckResult result;
  result.check = fmt::format("disk_use {}", options.component);
  const Instant end = end_of_load(history);
  std::uint64_t most = 0;
  std::size_t late = 0;
  for (const auto& [node, looks] : looks_at(history, options.component)) {
    result.operations += looks.size();
    result.evidence.push_back(course_of(node, looks));
    if (looks.back().at < end) continue;
    ++late;
    if (looks.back().reading.bytes > options.at_most)
      add_violation(result, ViolationClass::kOther).nodes.push_back(node);
    most = std::max(most, looks.back().reading.bytes);
  }
  if (late == 0 || late < result.evidence.size()) {
    result.summary = "not every node's disk was measured after the load";
    return result;
  }
  result.budget = Budget{result.check, mebibytes(options.at_most), mebibytes(most), "MiB", "scenario"};
  result.judgement = most <= options.at_most ? Judgement::kPass : Judgement::kFail;
  result.summary = fmt::format("{:.0f} MiB on the fullest disk of {}, {:.0f} MiB are allowed", mebibytes(most), late,
                               mebibytes(options.at_most));
  return result;
}

}  // namespace chamber
