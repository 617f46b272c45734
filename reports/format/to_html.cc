#include <fmt/format.h>

#include <array>
#include <span>
#include <utility>

#include "harness/base/text.h"
#include "reports/format/document.h"
#include "reports/format/escape.h"

namespace chamber {
namespace {

std::string html_icon(Judgement judgement) {
  // Shapes differ as well as colours: a tick, a cross, a question mark.
  constexpr std::array<std::string_view, 3> kPaths = {"M4.7 8.3 7 10.6l4.4-5", "M5.4 5.4l5.2 5.2M10.6 5.4l-5.2 5.2",
                                                      "M5.9 6.3a2.1 2.1 0 1 1 3 1.9c-.6.3-.9.7-.9 1.3M8 11.6v.1"};
  return fmt::format(
      "<svg class=\"icon\" viewBox=\"0 0 16 16\" aria-hidden=\"true\" fill=\"none\" stroke=\"currentColor\" "
      "stroke-width=\"1.5\" stroke-linecap=\"round\" stroke-linejoin=\"round\"><circle cx=\"8\" cy=\"8\" r=\"7\"/>"
      "<path d=\"{}\"/></svg>",
      kPaths.at(static_cast<std::size_t>(judgement)));
}

std::string html_prose(const std::string& safe) {
  const std::vector<std::string> pieces = text::split_all(safe, "`");
  if (pieces.size() % 2 == 0) return "<p>" + safe + "</p>";
  std::string out = "<p>";
  for (std::size_t i = 0; i < pieces.size(); ++i) out += i % 2 == 0 ? pieces[i] : "<code>" + pieces[i] + "</code>";
  return out + "</p>";
}

std::string html_phrase(const Phrase& phrase) {
  if (!phrase.markup.empty()) return phrase.markup;
  std::string safe = escape_markup(phrase.text);
  if (!phrase.link.empty()) safe = fmt::format("<a href=\"{}\">{}</a>", escape_markup(phrase.link), safe);
  if (phrase.style <= Phrase::kDoubt) {
    const auto judgement = static_cast<Judgement>(phrase.style);
    return fmt::format("<span class=\"judged {}\">{} {}</span>", to_string(judgement), html_icon(judgement), safe);
  }
  if (phrase.style == Phrase::kProse) return html_prose(safe);
  if (phrase.style == Phrase::kBold) return "<b>" + safe + "</b>";
  if (phrase.style == Phrase::kCode) return "<code>" + safe + "</code>";
  if (phrase.style == Phrase::kOutput) return "<pre>" + safe + "</pre>";
  if (phrase.style == Phrase::kItem) return "<p class=\"item\">" + safe + "</p>";
  return phrase.style == Phrase::kSoft ? "<p class=\"small soft\">" + safe + "</p>" : safe;
}

std::string html_lines(const Lines& lines) {
  std::string out;
  for (const Phrase& one : lines) {
    const bool is_inline = one.markup.empty() && (one.style <= Phrase::kBold || one.style == Phrase::kCode);
    out += is_inline && !out.empty() ? "<p>" + html_phrase(one) + "</p>" : html_phrase(one);
  }
  return out;
}

std::string html_table(const std::vector<std::vector<Lines>>& rows, const std::string& look) {
  std::string out = fmt::format("<div class=\"scroll {}\"><table><thead><tr>", look);
  for (const Lines& head : rows.front()) out += fmt::format("<th scope=\"col\">{}</th>", html_lines(head));
  out += "</tr></thead><tbody>\n";
  for (const auto& row : std::span(rows).subspan(1)) {
    if (row.size() == 1 && rows.front().size() > 1) {
      out += fmt::format("<tr><td colspan=\"{}\">{}</td></tr>\n", rows.front().size(), html_lines(row.front()));
      continue;
    }
    out += fmt::format("<tr><th scope=\"row\">{}</th>", html_lines(row.front()));
    for (const Lines& cell : std::span(row).subspan(1)) out += fmt::format("<td>{}</td>", html_lines(cell));
    out += "</tr>\n";
  }
  return out + "</tbody></table></div>\n";
}

std::string html_block(const Document::Block& block) {
  using enum Document::Block::Kind;
  const Lines& first = block.rows.front().front();
  switch (block.kind) {
    case kVerdict: {
      const auto judgement = static_cast<Judgement>(first[0].style);
      return fmt::format(
          "<section class=\"answer\" aria-label=\"Verdict\"><div class=\"verdict {}\">{}<p class=\"word\" "
          "id=\"verdict\">{}</p><p class=\"headline\">{}</p></div>\n",
          to_string(judgement), html_icon(judgement), escape_markup(first[0].text), escape_markup(first[1].text));
    }
    case kHeading:
      return fmt::format("<h2 id=\"{}\">{}</h2>\n", block.id, html_lines(first));
    case kSubheading:
      return fmt::format("<h3>{}</h3>", html_lines(first));
    case kText:
    case kNotice:
      return fmt::format("<div{}>{}</div>\n", block.kind == kNotice ? " class=\"notice\"" : "", html_lines(first));
    case kPair:
      return fmt::format("<dt>{}</dt><dd>{}</dd>\n", html_lines(first), html_lines(block.rows[0][1]));
    case kFigure:
      return fmt::format("<div><dt>{}</dt><dd>{}</dd></div>\n", html_lines(first), html_lines(block.rows[0][1]));
    case kTable:
      return html_table(block.rows, block.id);
    case kCommand:
      return fmt::format(
          "<div class=\"command\"><code id=\"{0}\">{1}</code><button type=\"button\" data-copy=\"{0}\" hidden "
          "aria-live=\"polite\">Copy</button></div>\n",
          block.id, html_lines(first));
  }
  return "";
}

}  // namespace

// The verdict is a section with the blocks after it. The blocks after a heading or figures are another, and each
// subheading begins one.
std::string to_html(const Document& document) {
  using enum Document::Block::Kind;
  std::string out;
  bool is_in_section = false;
  Document::Block::Kind last = kText;
  const auto is_listed = [](Document::Block::Kind kind) { return kind == kPair || kind == kFigure; };
  const auto is_outside = [](Document::Block::Kind kind) { return kind == kHeading || kind == kFigure; };
  for (const Document::Block* const block : document.blocks()) {
    const Document::Block::Kind kind = block->kind;
    if (kind != last && is_listed(last)) out += "</dl>";
    const bool opens = kind == kVerdict || kind == kSubheading || (is_outside(last) && !is_outside(kind));
    if ((opens || is_outside(kind)) && std::exchange(is_in_section, opens)) out += "</section>\n";
    if (opens && kind != kVerdict) out += "<section class=\"card text\">";
    if (kind != last && is_listed(kind)) out += kind == kPair ? "<dl class=\"pairs\">" : "<dl class=\"facts\">";
    out += html_block(*block);
    last = kind;
  }
  return out + (is_listed(last) ? "</dl>" : "") + (is_in_section ? "</section>\n" : "");
}

}  // namespace chamber
