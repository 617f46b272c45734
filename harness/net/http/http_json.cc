#include "harness/net/http/http_json.h"

namespace chamber::http {
namespace {
constexpr std::size_t kShown = 300;
}

Request json_request(std::string_view method, std::string_view target, const nlohmann::json& body,
                     const Headers& headers) {
  Request request{.method = std::string(method), .target = std::string(target), .headers = headers};
  request.headers.set("Content-Type", "application/json");
  if (request.headers.find("accept") == nullptr) request.headers.add("Accept", "application/json");
  // Text that is not UTF-8 is replaced, not thrown at.
  request.body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return request;
}

Result<nlohmann::json> expect_json(const Response& response) {
  const std::string_view beginning = std::string_view(response.body).substr(0, kShown);
  if (response.status < 200 || response.status > 299) {
    const bool passing = response.status >= 500 || response.status == 429;
    return fail(passing ? ErrorKind::kUnavailable : ErrorKind::kSystem, "status {}: {}", response.status, beginning);
  }
  if (response.body.empty()) return nlohmann::json();
  nlohmann::json parsed = nlohmann::json::parse(response.body, nullptr, false);
  if (parsed.is_discarded()) {
    return fail(ErrorKind::kSystem, "status {} with a body that is not JSON: {}", response.status, beginning);
  }
  return parsed;
}

Result<std::string> text_of(const nlohmann::json& answer, const char* member) {
  if (answer.is_object() && answer.contains(member) && answer[member].is_string()) {
    return answer[member].get<std::string>();
  }
  return fail(ErrorKind::kSystem, "the answer has no text '{}'", member);
}

Headers bearer(const std::string& token) {
  return {{"Authorization", "Bearer " + token}};
}

Result<nlohmann::json> call_json(Client& client, const Request& request, Deadline deadline) {
  const Response response = CHAMBER_TRY(client.call(request, deadline));
  Result<nlohmann::json> answer = expect_json(response).context(request.method + " " + request.target);
  if (answer) return answer;
  return std::unexpected(
      answer.error().because(Refusal{request.target, response.status, response.body.substr(0, kShown)}));
}

}  // namespace chamber::http
