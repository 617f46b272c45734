// Dates and times from files, servers and the command line.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace chamber::document {

using Timestamp = std::chrono::sys_time<std::chrono::milliseconds>;

// "2026-12-31", or RFC 3339 such as "2026-12-31T12:00:00.5+01:00". Seconds are optional, and the default zone is UTC.
[[nodiscard]] std::optional<Timestamp> parse_timestamp(std::string_view text);

// The same time as "2026-12-31T11:00:00.500Z". Only in this form can a database sort times as text.
[[nodiscard]] std::optional<std::string> in_utc(std::string_view text);

}  // namespace chamber::document
