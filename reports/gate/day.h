// Days as gates, waivers and results name them: 2026-12-31, UTC.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace chamber {

using Day = std::chrono::sys_days;

// "2026-12-31", of which there must be such a day; none for anything else.
[[nodiscard]] std::optional<Day> day_from(std::string_view text);
// Of a moment such as "2026-12-31T12:00:00.000Z".
[[nodiscard]] std::optional<Day> day_of(std::string_view moment);
[[nodiscard]] std::string to_string(Day day);

}  // namespace chamber
