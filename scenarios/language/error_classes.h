// The error classes that the check `errors` can name.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/vocabulary.h"

namespace chamber::language {

// Entries of WorkloadSpec::errors that stand for many classes.
inline constexpr const char* kAnyStatus = "status NNN";        // an HTTP status
inline constexpr const char* kAnySqlstate = "sqlstate XXXXX";  // PostgreSQL's five digits or capitals
inline constexpr const char* kAnyS3Code = "an S3 error code";  // a word that begins with a capital: SlowDownWrite

[[nodiscard]] bool is_error_class(const WorkloadSpec& workload, const std::string& name);

struct ErrorClassMeaning {
  std::string_view name;
  std::string_view doc;
};
[[nodiscard]] std::span<const ErrorClassMeaning> error_class_meanings();
// Also for a member of a family, such as "status 503". Null for an unknown class.
[[nodiscard]] const ErrorClassMeaning* meaning_of_error_class(const std::string& name);

// The parts of a text between its commas, without the blanks around them.
[[nodiscard]] std::vector<std::string> comma_separated(const std::string& text);

}  // namespace chamber::language
