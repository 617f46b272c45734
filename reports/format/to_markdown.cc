#include <fmt/ranges.h>

#include <array>
#include <ranges>

#include "harness/base/text.h"
#include "reports/format/document.h"
#include "reports/format/escape.h"

namespace chamber {
namespace {

// A table's row ends at a bar even within code, so such a text is escaped as a whole.
std::string markdown_prose(const std::string& words) {
  const std::vector<std::string> pieces = text::split_all(escape_terminal(words), "`");
  if (pieces.size() % 2 == 0 || words.contains('|') || words.contains("``")) return escape_markdown(words);
  std::string out;
  for (std::size_t i = 0; i < pieces.size(); ++i)
    out += i % 2 == 0 ? escape_markdown(pieces[i]) : "`" + pieces[i] + "`";
  return out;
}

std::string markdown_phrase(const Phrase& phrase) {
  constexpr std::array kSigns{"✅ ", "❌ ", "❔ "};
  if (phrase.style == Phrase::kProse) return markdown_prose(phrase.text);
  const std::string safe = escape_markdown(phrase.text);
  if (phrase.style <= Phrase::kDoubt) return kSigns.at(std::to_underlying(phrase.style)) + safe;
  return phrase.style == Phrase::kBold ? "**" + safe + "**" : safe;
}

// Each line begins with `lead`.
std::string markdown_lines(std::span<const Phrase> lines, std::string_view lead) {
  std::string out;
  for (const Phrase& one : lines) {
    // A backtick could end the fence.
    if (one.style == Phrase::kOutput && !one.text.contains('`')) {
      out += fmt::format("{}```\n", lead);
      for (const std::string& line : text::lines(one.text)) out += fmt::format("{}{}\n", lead, escape_terminal(line));
      out += fmt::format("{}```\n", lead);
    } else {
      out += fmt::format("{}{}{}\n", lead, one.style == Phrase::kItem ? "- " : "", markdown_phrase(one));
    }
  }
  return out;
}

std::string markdown_table(const std::vector<std::vector<Lines>>& rows) {
  std::string out;
  for (const auto& row : rows) {
    for (const Lines& cell : row)
      out += fmt::format("| {} ", fmt::join(cell | std::views::transform(markdown_phrase), "; "));
    out += "|\n";
    if (&row == &rows.front()) out += fmt::format("|{}|\n", fmt::join(std::views::repeat("---", row.size()), "|"));
  }
  return out;
}

std::string markdown_block(const Document::Block& block) {
  using enum Document::Block::Kind;
  const Lines& first = block.rows.front().front();
  switch (block.kind) {
    case kVerdict:
      return fmt::format("### {}: {}\n\n{}\n", markdown_phrase({text::lower(first[0].text), first[0].style}),
                         escape_markdown(first[2].text), markdown_phrase(first[1]));
    case kHeading:
    case kSubheading:
      return fmt::format("{} {}\n", block.kind == kHeading ? "####" : "#####", markdown_phrase(first[0]));
    case kText:
    case kNotice:
      return markdown_lines(first, block.kind == kNotice ? "> " : "");
    case kPair:
    case kFigure: {
      const std::span<const Phrase> lines = block.rows[0][1];
      const bool has_text = lines[0].style != Phrase::kItem;
      return fmt::format("- **{}:**{}\n{}", markdown_phrase(first[0]), has_text ? " " + markdown_phrase(lines[0]) : "",
                         markdown_lines(lines.subspan(has_text ? 1 : 0), "  "));
    }
    case kTable:
      return markdown_table(block.rows);
    case kCommand:
      // Such a command could end the fence.
      if (first[0].text.find_first_of("`\n\r") != std::string::npos) break;
      return fmt::format("```\n{}\n```\n", escape_terminal(first[0].text));
  }
  return "";
}

}  // namespace

std::string to_markdown(const Document& document) {
  std::string out;
  bool is_in_pairs = false;
  for (const Document::Block* const block : document.blocks()) {
    const std::string text = markdown_block(*block);
    const bool is_pair = block->kind == Document::Block::Kind::kPair;
    if (!text.empty()) out += (out.empty() || (is_in_pairs && is_pair) ? "" : "\n") + text;
    is_in_pairs = is_pair;
  }
  return out;
}

}  // namespace chamber
