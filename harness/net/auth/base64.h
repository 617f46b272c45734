// Base64 and base64url (RFC 4648).
#pragma once

#include <string>
#include <string_view>

#include "harness/base/result.h"

namespace chamber {

[[nodiscard]] std::string base64_encode(std::string_view bytes);
// kInput when the text is not base64 with padding.
[[nodiscard]] Result<std::string> base64_decode(std::string_view text);

// Without padding, as JSON Web Tokens have it (RFC 7515, section 2).
[[nodiscard]] std::string base64url_encode(std::string_view bytes);
// kSystem when the text is not base64url: it comes from a server under test.
[[nodiscard]] Result<std::string> base64url_decode(std::string_view text);

}  // namespace chamber
