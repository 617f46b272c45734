#include <array>

#include "reports/format/document.h"
#include "reports/format/escape.h"
#include "reports/format/html_page.h"

namespace chamber {
namespace {

std::string html_phrase(const Phrase& phrase) {
  std::string safe = escape_markup(phrase.text);
  if (!phrase.link.empty()) safe = fmt::format("<a href=\"{}\">{}</a>", escape_markup(phrase.link), safe);
  if (phrase.style <= Phrase::kDoubt) {
    const auto judgement = static_cast<Judgement>(phrase.style);
    return fmt::format("<span class=\"judged {}\">{} {}</span>", to_string(judgement), html::icon(judgement), safe);
  }
  if (phrase.style == Phrase::kBold) return "<b>" + safe + "</b>";
  if (phrase.style == Phrase::kCode) return "<code>" + safe + "</code>";
  if (phrase.style == Phrase::kItem) return "<p class=\"item\">" + safe + "</p>";
  return phrase.style == Phrase::kSoft ? "<p class=\"small soft\">" + safe + "</p>" : safe;
}

std::string html_lines(const Lines& lines) {
  std::string out;
  for (const Phrase& one : lines) {
    const bool is_inline = one.style != Phrase::kItem && one.style != Phrase::kSoft;
    out += is_inline && !out.empty() ? "<p>" + html_phrase(one) + "</p>" : html_phrase(one);
  }
  return out;
}

std::string html_table(const std::vector<std::vector<Lines>>& rows) {
  std::string out = "<div class=\"scroll\"><table><thead><tr>";
  for (const Lines& head : rows.front()) out += fmt::format("<th scope=\"col\">{}</th>", html_lines(head));
  out += "</tr></thead><tbody>\n";
  for (const auto& row : std::span(rows).subspan(1)) {
    out += fmt::format("<tr><th scope=\"row\">{}</th>", html_lines(row.front()));
    for (const Lines& cell : std::span(row).subspan(1)) out += fmt::format("<td>{}</td>", html_lines(cell));
    out += "</tr>\n";
  }
  return out + "</tbody></table></div>\n";
}

// A verdict or a heading opens a section, and the blocks after it are inside.
std::string html_block(const Document::Block& block) {
  using enum Document::Block::Kind;
  const Lines& first = block.rows.front().front();
  switch (block.kind) {
    case kVerdict: {
      const auto judgement = static_cast<Judgement>(first[0].style);
      return fmt::format(
          "<section class=\"answer\" aria-label=\"Verdict\"><div class=\"verdict {}\">{}<p class=\"word\" "
          "id=\"verdict\">{}</p><p class=\"headline\">{}</p></div>\n",
          to_string(judgement), html::icon(judgement), escape_markup(first[0].text), escape_markup(first[1].text));
    }
    case kHeading:
      return fmt::format("<h2 id=\"{}\">{}</h2>\n<section class=\"card text\">", block.id, html_lines(first));
    case kText:
    case kNotice:
      return fmt::format("<div{}>{}</div>\n", block.kind == kNotice ? " class=\"notice\"" : "", html_lines(first));
    case kPair:
      return fmt::format("<dt>{}</dt><dd>{}</dd>\n", html_lines(first), html_lines(block.rows[0][1]));
    case kTable:
      return html_table(block.rows);
    case kCommand:
      return fmt::format(
          "<div class=\"command\"><code id=\"{0}\">{1}</code><button type=\"button\" data-copy=\"{0}\" hidden "
          "aria-live=\"polite\">Copy</button></div>\n",
          block.id, html_lines(first));
    case kChart:
      break;
  }
  return first[0].text;
}

}  // namespace

std::string to_html(const Document& document) {
  using enum Document::Block::Kind;
  std::string out;
  bool is_in_section = false;
  bool is_in_pairs = false;
  for (const Document::Block* const block : document.blocks()) {
    const bool opens = block->kind == kVerdict || block->kind == kHeading;
    if (is_in_pairs != (block->kind == kPair))
      out += std::exchange(is_in_pairs, !is_in_pairs) ? "</dl>" : "<dl class=\"pairs\">";
    if ((opens || block->kind == kChart) && std::exchange(is_in_section, opens)) out += "</section>\n";
    out += html_block(*block);
  }
  return out + (is_in_pairs ? "</dl>" : "") + (is_in_section ? "</section>\n" : "");
}

}  // namespace chamber
