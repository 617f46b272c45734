// The time that a server puts on its answers (RFC 9110, 5.6.7).
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "harness/base/clock.h"
#include "harness/base/result.h"
#include "harness/net/http/http.h"

namespace chamber::http {

// "Sun, 06 Nov 1994 08:49:37 GMT" as seconds since 1970; nothing for what is no such date.
[[nodiscard]] std::optional<std::int64_t> read_date(const std::string& text);

// What time the server says it is, whatever else it says. kSystem when it doesn't.
Result<std::int64_t> time_of_server(const Endpoint& endpoint, Deadline deadline);

}  // namespace chamber::http
