// SHA-256 and its HMAC. Both return 32 raw bytes.
#pragma once

#include <string>
#include <string_view>

namespace chamber {

[[nodiscard]] std::string sha256_digest(std::string_view bytes);
[[nodiscard]] std::string hmac_sha256(std::string_view key, std::string_view bytes);

}  // namespace chamber
