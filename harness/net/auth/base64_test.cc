#include "harness/net/auth/base64.h"

#include <gtest/gtest.h>

namespace chamber {
namespace {

// RFC 4648, section 10.
TEST(Base64, FitsTheVectorsOfItsStandard) {
  const std::pair<const char*, const char*> vectors[] = {{"", ""},        {"Zg==", "f"},        {"Zm8=", "fo"},
                                                         {"Zm9v", "foo"}, {"Zm9vYg==", "foob"}, {"Zm9vYmFy", "foobar"}};
  for (const auto& [text, bytes] : vectors) {
    EXPECT_EQ(*base64_decode(text), bytes);
    EXPECT_EQ(base64_encode(bytes), text);
  }
  EXPECT_FALSE(base64_decode("Zg="));
  EXPECT_FALSE(base64_decode("Z*=="));
}

TEST(Base64Url, DecodesWithoutPadding) {
  EXPECT_EQ(*base64url_decode("YQ"), "a");
  EXPECT_EQ(*base64url_decode("YWI"), "ab");
  EXPECT_EQ(*base64url_decode("YWJj"), "abc");
  EXPECT_EQ(*base64url_decode("-_8"), "\xfb\xff");
  EXPECT_EQ(base64url_encode("\xfb\xff"), "-_8");
  EXPECT_FALSE(base64url_decode("YQ==").ok());
  EXPECT_FALSE(base64url_decode("Y").ok());
}

}  // namespace
}  // namespace chamber
