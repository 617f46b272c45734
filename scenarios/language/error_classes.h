// The error classes that the check `errors` can name.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/vocabulary.h"

namespace chamber::language {

// Entries of WorkloadSpec::errors that stand for many classes.
inline constexpr const char* kAnyStatus = "status NNN";        // an HTTP status
inline constexpr const char* kAnySqlstate = "sqlstate XXXXX";  // PostgreSQL's five digits or capitals
inline constexpr const char* kAnyS3Code = "an S3 error code";  // a word that begins with a capital: SlowDownWrite

[[nodiscard]] bool is_error_class(const WorkloadSpec& workload, const std::string& name);

// The parts of a text between its commas, without the blanks around them.
[[nodiscard]] std::vector<std::string> comma_separated(const std::string& text);

}  // namespace chamber::language
