#include "reports/format/document.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/format/html_page.h"

namespace chamber {
namespace {

using testing::HasSubstr;
using testing::Not;

Document document_with(const std::string& text) {
  Document document;
  document.verdict(Judgement::kFail, "Fail", text, text);
  document.pair(text, Lines(text).add({text}));
  document.notice(text);
  document.command("next", text);
  document.heading("rows", text);
  document.subheading(text);
  document.figure(text, text, text);
  document.text({{text, Phrase::kOutput}});
  document.table({text, text});
  document.row({Lines(text)});
  Phrase linked(text, Phrase::kCode);
  linked.link = text;
  document.row({{linked}, {{text, Phrase::kPass}, {text, Phrase::kSoft}}});
  return document;
}

TEST(DocumentRenderers, KeepTextAsTextInEveryBlock) {
  const Document document = document_with("<script>\"\x1b[2J|\n# [a](b) ```");
  EXPECT_THAT(to_html(document), Not(HasSubstr("<script>")));
  EXPECT_THAT(to_html(document), Not(HasSubstr("\"\x1b")));
  EXPECT_THAT(to_terminal(document), Not(HasSubstr("\x1b")));
  for (const char* const markup : {"<script>", "\n# ", "[a](b)", "```", "2J|"})
    EXPECT_THAT(to_markdown(document), Not(HasSubstr(markup)));
}

TEST(DocumentRenderers, KeepTheLinesOfASnippet) {
  Document document;
  document.pair("Values", {{"Merge this:", Phrase::kProse}, {"a:\n  b: 1\n", Phrase::kOutput}});
  EXPECT_THAT(to_terminal(document), testing::EndsWith("this:\n                a:\n                  b: 1\n"));
  EXPECT_THAT(to_markdown(document), testing::EndsWith("this:\n  ```\n  a:\n    b: 1\n  ```\n"));
}

TEST(DocumentRenderers, KeepTextAsTextAroundAPageAndInAFold) {
  const std::string text = "<img>";
  Document document;
  document.text({html::folded(text, document_with(text))});
  EXPECT_THAT(html::page({.title = text, .over = {text}, .heading = text, .about = text, .footer = text}, document),
              testing::AllOf(HasSubstr("<summary>&lt;img&gt;"), Not(HasSubstr(text))));
}

TEST(DocumentRenderers, GiveEachSubheadingItsOwnSectionAndFiguresNone) {
  Document document;
  document.heading("a", "A");
  document.subheading("B");
  document.pair("k", "v");
  document.figure("f", "1", "");
  document.text("t");
  EXPECT_EQ(to_html(document),
            "<h2 id=\"a\">A</h2>\n<section class=\"card text\"><h3>B</h3>"
            "<dl class=\"pairs\"><dt>k</dt><dd>v</dd>\n</dl></section>\n"
            "<dl class=\"facts\"><div><dt>f</dt><dd>1</dd></div>\n</dl>"
            "<section class=\"card text\"><div>t</div>\n</section>\n");
}

TEST(DocumentRenderers, LeaveOutWhatHasNoContents) {
  Document document;
  document.heading("a", "Without rows");
  document.table({"Head"});
  document.pair("Label", "");
  document.heading("b", "With a chart alone");
  document.chart("");
  document.text({html::folded("An empty fold", {})});
  EXPECT_EQ(to_html(document) + to_markdown(document) + to_terminal(document), "");
}

TEST(DocumentRenderers, WrapOnlySentencesForATerminal) {
  Document document;
  document.pair("Downtime", Lines("it was down for 12.5 s in all").add({"and this is one item of two lines"}));
  document.command("next", "chamber run a-scenario --set a-long-path=a-value");
  EXPECT_EQ(to_terminal(document, {.width = 38}),
            "  Downtime      it was down for 12.5 s\n"
            "                in all\n"
            "                – and this is one item\n"
            "                  of two lines\n"
            "                chamber run a-scenario --set a-long-path=a-value\n");
}

}  // namespace
}  // namespace chamber
