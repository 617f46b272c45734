#include "reports/format/escape.h"

#include <cstdint>

#include "harness/base/utf8.h"

namespace chamber {
namespace {

constexpr std::string_view kReplacement = "\xEF\xBF\xBD";  // U+FFFD

// Calls `ascii` for each ASCII character and copies everything else that is well-formed.
template <typename Ascii>
std::string transform(std::string_view text, Ascii&& ascii) {
  std::string out;
  out.reserve(text.size() + text.size() / 8);
  while (!text.empty()) {
    const auto [code, bytes] = utf8::first_of(text);
    const std::size_t length = code == 0xFFFE || code == 0xFFFF ? 0 : bytes;  // XML does not allow these two
    const bool c1_control = code >= 0x80 && code < 0xA0;
    if (length == 0 || c1_control) {
      out += kReplacement;
    } else if (length == 1) {
      ascii(text[0], out);
    } else {
      out += text.substr(0, length);
    }
    text.remove_prefix(length == 0 ? 1 : length);
  }
  return out;
}

bool is_control(char c) {
  return static_cast<std::uint8_t>(c) < 0x20 || c == 0x7F;
}

}  // namespace

std::string escape_markup(std::string_view text) {
  return transform(text, [](char c, std::string& out) {
    switch (c) {
      case '&':
        out += "&amp;";
        break;
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '"':
        out += "&quot;";
        break;
      case '\'':
        out += "&#39;";
        break;
      default:
        if (is_control(c) && c != '\n' && c != '\t') {
          out += kReplacement;
        } else {
          out += c;
        }
    }
  });
}

std::string escape_json_block(std::string_view json) {
  return transform(json, [](char c, std::string& out) {
    if (c == '<') {
      out += "\\u003c";
    } else if (c == '>') {
      out += "\\u003e";
    } else {
      out += c;
    }
  });
}

std::string escape_markdown(std::string_view text) {
  return transform(text, [](char c, std::string& out) {
    constexpr std::string_view kMarkup = "\\`*_[]#|~<>&@:";
    if (is_control(c)) {
      out += ' ';
    } else if (kMarkup.find(c) != std::string_view::npos) {
      out += "&#" + std::to_string(static_cast<int>(c)) + ";";
    } else {
      out += c;
    }
  });
}

std::string escape_terminal(std::string_view text) {
  return transform(text, [](char c, std::string& out) {
    if (c == '\n' || c == '\t' || c == '\r') {
      out += ' ';
    } else if (is_control(c)) {
      out += kReplacement;
    } else {
      out += c;
    }
  });
}

}  // namespace chamber
