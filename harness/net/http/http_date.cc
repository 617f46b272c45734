#include "harness/net/http/http_date.h"

#include <ctime>

namespace chamber::http {

std::optional<std::int64_t> read_date(const std::string& text) {
  std::tm parts{};
  const char* const end = strptime(text.c_str(), "%a, %d %b %Y %H:%M:%S GMT", &parts);
  if (end == nullptr || *end != '\0') return std::nullopt;
  return timegm(&parts);
}

Result<std::int64_t> time_of_server(const Endpoint& endpoint, Deadline deadline) {
  Client client(endpoint);
  const Response response = CHAMBER_TRY(client.call({}, deadline));
  const std::string text(response.headers.get("Date"));
  const auto date = read_date(text);
  if (date) return *date;
  return fail(ErrorKind::kSystem, "its answer has no date but '{}'", text);
}

}  // namespace chamber::http
