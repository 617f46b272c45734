#include <fmt/ranges.h>

#include <array>

#include "harness/base/text.h"
#include "harness/base/utf8.h"
#include "reports/format/document.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"

namespace chamber {
namespace {

class TerminalWriter {
 public:
  explicit TerminalWriter(const TerminalStyle& style) : style_(style) {}

  [[nodiscard]] std::string block(const Document::Block& block) const {
    using enum Document::Block::Kind;
    const Lines& first = block.rows.front().front();
    switch (block.kind) {
      case kVerdict:
        return fmt::format("{}: {}\n", painted({text::upper(first[0].text), first[0].style}), painted(first[1]));
      case kHeading:
      case kSubheading:
        return fmt::format("\n{}\n", painted({first[0].text, Phrase::kBold}));
      case kText:
      case kNotice:
        return wrapped(first, 2);
      case kPair:
      case kFigure:
        return pair(first.empty() ? "" : first[0], block.rows[0][1]);
      case kTable:
        return table(block.rows);
      case kCommand:
        return std::string(kIndent, ' ') + painted({first[0].text, Phrase::kBold}) + "\n";
    }
    return "";
  }

 private:
  static constexpr std::size_t kIndent = 16;

  [[nodiscard]] std::string painted(const Phrase& phrase) const {
    constexpr std::array<std::string_view, 10> kCodes{"1;32", "1;31", "1;33", "", "1", "2", "", "", "", ""};
    const std::string_view code = kCodes.at(std::to_underlying(phrase.style));
    const std::string safe = escape_terminal(phrase.text);
    return style_.colour && !code.empty() ? fmt::format("\x1b[{}m{}\x1b[0m", code, safe) : safe;
  }

  [[nodiscard]] std::string pair(Phrase label, const Lines& lines) const {
    constexpr std::array kSigns{"✓ ", "✗ ", "? "};
    const bool is_judged = label.style <= Phrase::kDoubt;
    label = is_judged ? Phrase(kSigns.at(std::to_underlying(label.style)) + label.text, label.style)
                      : Phrase(label.text, Phrase::kSoft);
    const std::size_t length = utf8::length(label.text);
    return wrapped(lines, std::max(is_judged ? kIndent + 2 : kIndent, length + 3)).replace(2, length, painted(label));
  }

  // Broken at spaces. A number stays with its unit.
  [[nodiscard]] std::string wrapped(const Lines& lines, std::size_t indent) const {
    std::string out;
    for (const Phrase& phrase : lines) {
      if (!phrase.markup.empty()) continue;
      if (phrase.style == Phrase::kOutput) {
        for (const std::string& line : text::lines(phrase.text))
          out += std::string(indent, ' ') + escape_terminal(line) + "\n";
        continue;
      }
      const bool is_item = phrase.style == Phrase::kItem;
      const std::size_t width = std::max<std::size_t>(style_.width, indent + 22) - indent - (is_item ? 2 : 0);
      const std::string safe = escape_terminal(phrase.text);
      std::string lead = std::string(indent, ' ') + (is_item ? "– " : "");
      std::string line;
      const auto end_line = [&] {
        out += std::exchange(lead, std::string(indent + (is_item ? 2 : 0), ' '));
        out += painted({std::exchange(line, ""), phrase.style}) + "\n";
      };
      for (std::string_view rest = safe; !rest.empty();) {
        std::size_t space = std::min(rest.find(' '), rest.size());
        if (is_space_before_unit(rest, space)) space = std::min(rest.find(' ', space + 1), rest.size());
        const std::string_view word = rest.substr(0, space);
        rest.remove_prefix(std::min(rest.size(), space + 1));
        if (!line.empty() && utf8::length(line) + 1 + utf8::length(word) > width) end_line();
        line += fmt::format("{}{}", line.empty() ? "" : " ", word);
      }
      end_line();
    }
    return out;
  }

  // A cell has its first phrase alone.
  [[nodiscard]] std::string table(const std::vector<std::vector<Lines>>& rows) const {
    const auto length = [](const Lines& cell) {
      return cell.empty() ? 0 : utf8::length(escape_terminal(cell[0].text));
    };
    std::vector<std::size_t> widths(rows.front().size());
    for (const auto& row : rows) {
      for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], length(row[i]));
    }
    std::string out;
    for (const auto& row : rows) {
      std::string line;
      for (std::size_t i = 0; i < row.size(); ++i)
        line += "  " + (row[i].empty() ? "" : painted(row[i][0])) + std::string(widths[i] - length(row[i]), ' ');
      out += fmt::format("{}\n", text::trim_end(line, " "));
    }
    return out;
  }

  const TerminalStyle& style_;
};

}  // namespace

std::string to_terminal(const Document& document, const TerminalStyle& style) {
  std::string out;
  for (const Document::Block* const block : document.blocks()) out += TerminalWriter(style).block(*block);
  return out;
}

}  // namespace chamber
