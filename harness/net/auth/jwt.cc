#include "harness/net/auth/jwt.h"

#include <nlohmann/json.hpp>
#include <vector>

#include "harness/net/auth/base64.h"
#include "harness/net/openssl.h"

namespace chamber {
namespace {

using DigestPtr = std::unique_ptr<EVP_MD_CTX, openssl::Deleter<EVP_MD_CTX_free>>;

const unsigned char* bytes_of(const std::string& text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

}  // namespace

Result<std::string> sign_jwt(const nlohmann::json& claims, const std::string& key_id,
                             const std::string& private_key_pem) {
  const openssl::KeyPtr key = CHAMBER_TRY(openssl::key_from_pem(private_key_pem));
  const nlohmann::json header = {{"alg", "RS256"}, {"typ", "JWT"}, {"kid", key_id}};
  std::string token = base64url_encode(header.dump()) + "." + base64url_encode(claims.dump());
  const DigestPtr digest(EVP_MD_CTX_new());
  std::size_t size = 0;
  if (!digest || EVP_DigestSignInit(digest.get(), nullptr, EVP_sha256(), nullptr, key.get()) != 1 ||
      EVP_DigestSign(digest.get(), nullptr, &size, bytes_of(token), token.size()) != 1) {
    return openssl::failure("signing a token");
  }
  std::string signature(size, '\0');
  if (EVP_DigestSign(digest.get(), reinterpret_cast<unsigned char*>(signature.data()), &size, bytes_of(token),
                     token.size()) != 1) {
    return openssl::failure("signing a token");
  }
  signature.resize(size);
  return token + "." + base64url_encode(signature);
}

}  // namespace chamber
