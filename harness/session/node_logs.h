// The search for secrets in the logs that servers write inside their nodes. An audit log has gigabytes after a night.
#pragma once

#include <istream>
#include <set>
#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/base/secrets.h"

namespace chamber {

inline constexpr std::size_t kLogBytesAtOnce = std::size_t{1} << 20U;

// The names of the secrets that the log contains. The memory that it takes does not depend on the log's size.
[[nodiscard]] Result<std::set<std::string>> secrets_in_log(std::istream& log, const std::vector<Secret>& wanted);

}  // namespace chamber
