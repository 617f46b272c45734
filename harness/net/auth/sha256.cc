#include "harness/net/auth/sha256.h"

#include <openssl/evp.h>
#include <openssl/sha.h>

#include <array>

namespace chamber {

std::string sha256_digest(std::string_view bytes) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest = {};
  EVP_Q_digest(nullptr, "SHA256", nullptr, bytes.data(), bytes.size(), digest.data(), nullptr);
  return {digest.begin(), digest.end()};
}

std::string hmac_sha256(std::string_view key, std::string_view bytes) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest = {};
  EVP_Q_mac(nullptr, "HMAC", nullptr, "SHA256", nullptr, key.data(), key.size(),
            reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), digest.data(), digest.size(), nullptr);
  return {digest.begin(), digest.end()};
}

}  // namespace chamber
