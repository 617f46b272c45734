#include "reports/format/escape.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/base/random.h"

namespace chamber {
namespace {

TEST(Escape, MarkupCannotBeOpenedOrClosed) {
  EXPECT_EQ(escape_markup("<script>alert('x')</script>"), "&lt;script&gt;alert(&#39;x&#39;)&lt;/script&gt;");
  EXPECT_EQ(escape_markup("\" onload=\"x"), "&quot; onload=&quot;x");
  EXPECT_EQ(escape_markup("a & b"), "a &amp; b");
  EXPECT_EQ(escape_markup("]]>"), "]]&gt;");
  EXPECT_EQ(escape_markup("Grüße – ✓ 𝄞"), "Grüße – ✓ 𝄞");
}

TEST(Escape, WhatIsNotUtf8OrNotXmlIsReplaced) {
  EXPECT_EQ(escape_markup(std::string_view("a\0b", 3)), "a\uFFFDb");
  EXPECT_EQ(escape_markup("a\x1b[31m"), "a\uFFFD[31m");
  EXPECT_EQ(escape_markup("\xff"), "\uFFFD");
  EXPECT_EQ(escape_markup("\xc0\xaf"), "\uFFFD\uFFFD");            // overlong "/"
  EXPECT_EQ(escape_markup("\xed\xa0\x80"), "\uFFFD\uFFFD\uFFFD");  // a surrogate
  EXPECT_EQ(escape_markup("\xef\xbf\xbe"), "\uFFFD\uFFFD\uFFFD");  // U+FFFE
  EXPECT_EQ(escape_markup("\xe2\x82"), "\uFFFD\uFFFD");            // cut short
  EXPECT_EQ(escape_markup("line\nnext\t."), "line\nnext\t.");
}

TEST(Escape, AJsonBlockKeepsItsMeaningAndCannotEnd) {
  const std::string json = nlohmann::json({{"name", "</script><!-- <script>"}}).dump();
  const std::string block = escape_json_block(json);
  EXPECT_EQ(block.find('<'), std::string::npos);
  EXPECT_EQ(nlohmann::json::parse(block), nlohmann::json::parse(json));
}

TEST(Escape, MarkdownHasNoCellsLinksMentionsOrMarkup) {
  EXPECT_EQ(escape_markdown("a|b\nc"), "a&#124;b c");
  EXPECT_EQ(escape_markdown("[x](http://y) @all `z` <b>"), R"(\[x\](http&#58;//y) &#64;all \`z\` &#60;b>)");
  for (const auto& [text, escaped] : std::vector<std::pair<std::string, std::string>>{
           {"see #12 at www.example.test", "see &#35;12 at www&#46;example.test"},
           {"_a_ __b__ *c* ~d~", R"(\_a\_ \_\_b\_\_ \*c\* \~d\~)"},
           {"a ![b](c) [d][e] [^f] [[g]]", R"(a ![b\](c) [d\][e] \[^f] \[[g]])"},
           {"&lt; :x: $a$", R"(\&lt; &#58;x: \$a$)"},
           {R"(a\| b\)", R"(a\\&#124; b\\)"},
           {"> a", R"(\> a)"},
           {"     - a", R"( \- a)"},
           {"---", R"(\---)"},
           {"12) a", R"(12\) a)"}}) {
    EXPECT_EQ(escape_markdown(text), escaped);
  }
}

TEST(Escape, MarkdownLeavesOrdinaryTextReadable) {
  for (const std::string text :
       {"no_lost_acks postgres.append: 0 lost at 12:00:03", "raft.election_budget: 3 * 1 s -> 3 s", "zitadel >=4",
        "write(k4, 31) ok [14.201s … 14.207s]", "a < b <= c & d", "--set faults[0].for=20s", "2.31 s", "-1", R"(a\b)"})
    EXPECT_EQ(escape_markdown(text), text);
}

TEST(Escape, ATerminalGetsNoControlSequence) {
  EXPECT_EQ(escape_terminal("a\x1b]0;title\x07\r\nb"), "a\uFFFD]0;title\uFFFD  b");
  EXPECT_EQ(escape_terminal("\xc2\x9b"
                            "31m"),
            "\uFFFD31m");  // CSI as one C1 control
}

TEST(Escape, AnyBytesAreSafe) {
  Random random(3);
  for (int round = 0; round < 2000; ++round) {
    std::string bytes(random.below(40), ' ');
    for (char& c : bytes) c = static_cast<char>(random.next());
    for (const char c : escape_markup(bytes)) {
      EXPECT_TRUE(c != '<' && c != '>' && c != '"' && c != '\0');
    }
    // Strict parsing is also a check of the UTF-8.
    const std::string quoted = "\"" + escape_terminal(bytes) + "\"";
    if (quoted.find_first_of("\"\\", 1) == quoted.size() - 1) {
      EXPECT_TRUE(nlohmann::json::accept(quoted)) << quoted;
    }
  }
}

}  // namespace
}  // namespace chamber
