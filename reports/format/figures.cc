#include "reports/format/figures.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>

#include "harness/base/clock.h"

namespace chamber {
namespace {

std::string without_trailing_zeros(std::string text) {
  if (!text.contains('.')) return text;
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

std::string significant(double value, int digits) {
  if (!std::isfinite(value)) return fmt::format("{}", value);
  if (value == 0) return "0";
  const int whole = static_cast<int>(std::floor(std::log10(std::fabs(value)))) + 1;
  return without_trailing_zeros(fmt::format("{:.{}f}", value, std::min(15, std::max(0, digits - whole))));
}

std::string quantity(double value, std::string_view unit, int digits) {
  const std::string number =
      unit == "%" ? without_trailing_zeros(fmt::format("{:.{}f}", value, digits)) : significant(value, digits);
  return unit.empty() ? number : fmt::format("{} {}", number, unit);
}

}  // namespace

std::string count_text(std::uint64_t count) {
  std::string text = std::to_string(count);
  for (std::size_t i = text.size(); i > 3; i -= 3) text.insert(i - 3, ",");
  return text;
}

std::string bytes_text(std::uint64_t bytes) {
  constexpr std::array<std::string_view, 5> kUnits = {"B", "KiB", "MiB", "GiB", "TiB"};
  auto value = static_cast<double>(bytes);
  std::size_t unit = 0;
  for (; value >= 1024 && unit + 1 < kUnits.size(); ++unit) value /= 1024;
  return quantity(value, kUnits[unit], 3);
}

std::string quantity_text(double value, std::string_view unit) {
  return quantity(value, unit, 3);
}

std::string seconds_text(double seconds) {
  if (seconds >= 120) return human(std::chrono::duration_cast<Duration>(std::chrono::duration<double>(seconds)));
  return seconds < 1 ? milliseconds_text(seconds * 1000) : quantity(seconds, "s", 3);
}

std::string clock_text(double seconds) {
  return fmt::format("{:.3f}s", seconds);
}

std::string milliseconds_text(double milliseconds) {
  if (milliseconds == 0) return "0 ms";
  if (milliseconds < 1) return quantity(milliseconds * 1000, "µs", 3);
  return milliseconds < 1000 ? quantity(milliseconds, "ms", 3) : quantity(milliseconds / 1000, "s", 3);
}

std::string plural(std::uint64_t count, std::string_view one) {
  return fmt::format("{} {}{}", count_text(count), one, count == 1 ? "" : "s");
}

bool is_space_before_unit(std::string_view text, std::size_t at) {
  constexpr auto kUnits = std::to_array<std::string_view>(
      {"%", "ns", "µs", "ms", "s", "min", "h", "B", "kB", "MB", "GB", "KiB", "MiB", "GiB", "TiB"});
  if (at == 0 || at >= text.size() || text[at] != ' ') return false;
  if (std::isdigit(static_cast<unsigned char>(text[at - 1])) == 0) return false;
  const std::string_view rest = text.substr(at + 1);
  return std::ranges::any_of(kUnits, [rest](std::string_view unit) {
    if (!rest.starts_with(unit)) return false;
    return rest.size() == unit.size() || std::isalnum(static_cast<unsigned char>(rest[unit.size()])) == 0;
  });
}

std::string losses_text(const std::vector<Loss>& losses) {
  constexpr std::size_t kMostNamed = 4;
  std::vector<Loss> longest = losses;
  std::ranges::stable_sort(longest, std::greater(), &Loss::length_s);
  longest.resize(std::min(longest.size(), kMostNamed));
  std::string text;
  for (const Loss& loss : longest) {
    const bool is_within = loss.limit_s && loss.length_s <= *loss.limit_s;
    text += fmt::format(
        "{} ({}{}) {}", text.empty() ? plural(loss.count, "acknowledged write") : ", and " + count_text(loss.count),
        (loss.at_least ? "at least " : "") + seconds_text(loss.length_s),
        is_within ? ", within the RPO of " + seconds_text(*loss.limit_s) : "",
        loss.cause.empty() ? "without a fault"
                           : fmt::format("to {}\"{}\"", loss.is_restore ? "the restore " : "", loss.cause));
  }
  return losses.size() > kMostNamed
             ? fmt::format("{}, and more to {}", text, plural(losses.size() - kMostNamed, "other fault"))
             : text;
}

BudgetText budget_text(const Budget& budget, bool is_lower_bound) {
  int digits = 3;
  std::string observed;
  std::string limit;
  do {
    observed = quantity(budget.observed, budget.unit, digits);
    limit = quantity(budget.limit, budget.unit, digits);
    digits += 2;
  } while (!budget.kept() && observed == limit && digits <= 15);
  return {(is_lower_bound ? "at least " : "") + observed,
          fmt::format("{} {}", budget.upper ? "at most" : "at least", limit)};
}

}  // namespace chamber
