#include "harness/document/timestamp.h"

#include <fmt/chrono.h>

#include <regex>

namespace chamber::document {

std::optional<Timestamp> parse_timestamp(std::string_view text) {
  namespace chrono = std::chrono;
  static const std::regex kForm(R"((\d{4})-(\d\d?)-(\d\d?))"
                                R"((?:[Tt ]([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d|60)(?:\.(\d{1,9}))?)?)"
                                R"((?:[Zz]|([+-])([01]\d|2[0-3]):?([0-5]\d))?)?)");
  enum Part : std::uint8_t {
    kYear = 1,
    kMonth,
    kDay,
    kHour,
    kMinute,
    kSecond,
    kFraction,
    kSign,
    kZoneHour,
    kZoneMinute
  };
  std::cmatch parts;
  if (!std::regex_match(text.data(), text.data() + text.size(), parts, kForm)) return std::nullopt;
  const auto number_at = [&](Part part) { return std::stoi("0" + parts.str(part)); };
  const chrono::year_month_day date = chrono::year(number_at(kYear)) / number_at(kMonth) / number_at(kDay);
  if (!date.ok()) return std::nullopt;
  const chrono::minutes zone = chrono::hours(number_at(kZoneHour)) + chrono::minutes(number_at(kZoneMinute));
  return chrono::sys_days(date) + chrono::hours(number_at(kHour)) + chrono::minutes(number_at(kMinute)) +
         chrono::seconds(number_at(kSecond)) +
         chrono::milliseconds(std::stoi((parts.str(kFraction) + "000").substr(0, 3))) +
         (parts[kSign] == "-" ? zone : -zone);
}

std::optional<std::string> in_utc(std::string_view text) {
  const std::optional<Timestamp> time = parse_timestamp(text);
  if (!time) return std::nullopt;
  const auto second = std::chrono::floor<std::chrono::seconds>(*time);
  return fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03}Z", fmt::gmtime(second.time_since_epoch().count()),
                     (*time - second).count());
}

}  // namespace chamber::document
