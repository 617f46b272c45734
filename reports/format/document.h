#pragma once
// A report as sentences, lists and tables, which one renderer each writes for a terminal, as Markdown and as HTML.
// Everything is text, and the renderers escape it. Only a chart is markup.

#include <cstdint>
#include <string>
#include <vector>

#include "harness/check/verdict.h"

namespace chamber {

struct Phrase {
  // The first three follow Judgement. In kProse, a pair of backticks marks code.
  enum class Style : std::uint8_t { kPass, kFail, kDoubt, kPlain, kBold, kSoft, kCode, kItem, kOutput, kProse };
  using enum Style;

  // Implicit, so that a row of a table is a plain list of strings.
  // NOLINTBEGIN(google-explicit-constructor)
  Phrase(std::string words, Style its_style = kPlain) : text(std::move(words)), style(its_style) {}
  Phrase(const char* words) : text(words), style(kPlain) {}
  // NOLINTEND(google-explicit-constructor)
  Phrase(std::string words, Judgement judgement) : text(std::move(words)), style(static_cast<Style>(judgement)) {}
  Phrase(std::string words, Style its_style, std::string its_link)
      : text(std::move(words)), style(its_style), link(std::move(its_link)) {}

  // SVG, or what a page's script draws into. Its maker escapes the text in it.
  [[nodiscard]] static Phrase chart(std::string markup);

  std::string text;
  Style style;
  // Only HTML has these.
  std::string link = {};
  std::string markup = {};
};

// Phrases below each other. An empty one is left out.
struct Lines : std::vector<Phrase> {
  Lines() = default;
  // Implicit, like those of a Phrase.
  // NOLINTBEGIN(google-explicit-constructor)
  Lines(std::initializer_list<Phrase> phrases);
  Lines(const std::string& text) : Lines({Phrase(text)}) {}
  Lines(const char* text) : Lines({Phrase(text)}) {}
  // NOLINTEND(google-explicit-constructor)

  // At most `most` of them, and then how many more there are.
  Lines& add(const std::vector<std::string>& texts, Phrase::Style style = Phrase::kItem, std::size_t most = SIZE_MAX);
};

// A heading, a table or a pair without contents is left out.
class Document {
 public:
  struct Block {
    enum class Kind : std::uint8_t {
      kVerdict,
      kHeading,
      kSubheading,
      kText,
      kNotice,
      kPair,
      kFigure,
      kTable,
      kCommand
    };
    Kind kind;
    std::vector<std::vector<Lines>> rows;  // of a table, the first has the heads
    std::string id = {};
  };

  // `word` is "Pass". A page has its subject as its title, and a terminal has its user's command.
  void verdict(Judgement judgement, const std::string& word, const std::string& headline, const std::string& subject);
  void heading(const std::string& id, const std::string& title);
  void subheading(const std::string& title) { add(Block::Kind::kSubheading, title); }
  void text(Lines lines) { add(Block::Kind::kText, std::move(lines)); }
  void notice(Lines lines) { add(Block::Kind::kNotice, std::move(lines)); }
  void list(const std::vector<std::string>& items, std::size_t most = SIZE_MAX);
  void pair(Phrase label, Lines lines);
  // On a page, figures stand side by side, outside of any section.
  void figure(const std::string& label, const std::string& value, const std::string& beside);
  // `look` is a class of the page's style sheet.
  void table(std::vector<Lines> heads, const std::string& look = "") {
    blocks_.push_back({Block::Kind::kTable, {std::move(heads)}, look});
  }
  // Of the table that was added last. A single cell spans all columns.
  void row(std::vector<Lines> cells) { blocks_.back().rows.push_back(std::move(cells)); }
  // To copy, so it is never wrapped.
  void command(const std::string& id, const std::string& text) { add(Block::Kind::kCommand, text, id); }
  void chart(std::string markup) { text({Phrase::chart(std::move(markup))}); }

  [[nodiscard]] std::vector<const Block*> blocks() const;

 private:
  void add(Block::Kind kind, Lines lines, const std::string& id = "");

  std::vector<Block> blocks_;
};

struct TerminalStyle {
  bool colour = false;
  std::size_t width = 100;  // columns; longer lines are wrapped
};

[[nodiscard]] std::string to_terminal(const Document& document, const TerminalStyle& style = {});
[[nodiscard]] std::string to_markdown(const Document& document);
[[nodiscard]] std::string to_html(const Document& document);

}  // namespace chamber
