#include "harness/base/utf8.h"

#include <gtest/gtest.h>

namespace chamber::utf8 {
namespace {

TEST(Utf8, EveryCodePointIsReadAsItWasWritten) {
  for (char32_t code = 0; code <= 0x10FFFF; ++code) {
    std::string text;
    append(text, code);
    const Character read = first_of(text);
    const bool is_surrogate = code >= 0xD800 && code < 0xE000;
    ASSERT_EQ(read.bytes, is_surrogate ? 0 : text.size()) << static_cast<unsigned>(code);
    ASSERT_TRUE(is_surrogate || read.code == code) << static_cast<unsigned>(code);
  }
}

TEST(Utf8, MalformedSequencesHaveNoLength) {
  for (const char* text :
       {"", "\x80", "\xC0\xAF", "\xE0\x80\xAF", "\xF0\x80\x80\xAF", "\xF4\x90\x80\x80", "\xE2\x80", "\xE2 x", "\xFF"}) {
    EXPECT_EQ(first_of(text).bytes, 0U) << text;
  }
}

TEST(Utf8, TextIsCutBetweenCharacters) {
  EXPECT_EQ(length("✓ pass"), 6U);
  EXPECT_EQ(prefix("a✓b", 3), "a");
  EXPECT_EQ(shortened("a✓b", 4), "a✓…");
  EXPECT_EQ(shortened("a✓b", 5), "a✓b");
}

}  // namespace
}  // namespace chamber::utf8
