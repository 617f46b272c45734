#include "reports/format/html_page.h"

#include <fmt/format.h>

#include <array>

#include "harness/net/auth/base64.h"
#include "reports/assets.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"

namespace chamber::html {
namespace {

// "sha256-…" as a content security policy wants it: the digest in base64.
std::string policy_hash(std::string_view hex) {
  std::string digest;
  for (std::size_t i = 0; i < hex.size(); i += 2)
    digest += static_cast<char>(std::stoi(std::string(hex.substr(i, 2)), nullptr, 16));
  return "'sha256-" + base64_encode(digest) + "'";
}

// Puts a no-break space between each number and its unit. Tags stay as they are, and so do commands and log lines,
// which people copy.
std::string with_units_joined(std::string_view body) {
  std::string out;
  out.reserve(body.size());
  for (std::size_t at = 0; at < body.size();) {
    std::size_t end = at + 1;
    if (body[at] == '<') {
      const std::string_view tag = body.substr(at);
      const char* const closing = tag.starts_with("<code") ? "</code>" : tag.starts_with("<pre") ? "</pre>" : ">";
      end = std::min(body.find(closing, at), body.size());
    }
    out += is_space_before_unit(body, at) ? "\u00A0" : body.substr(at, end - at);
    at = end;
  }
  return out;
}

}  // namespace

std::string icon(Judgement judgement) {
  // Shapes differ as well as colours: a tick, a cross, a question mark.
  constexpr std::array<std::string_view, 3> kPaths = {"M4.7 8.3 7 10.6l4.4-5", "M5.4 5.4l5.2 5.2M10.6 5.4l-5.2 5.2",
                                                      "M5.9 6.3a2.1 2.1 0 1 1 3 1.9c-.6.3-.9.7-.9 1.3M8 11.6v.1"};
  return fmt::format(
      "<svg class=\"icon\" viewBox=\"0 0 16 16\" aria-hidden=\"true\" fill=\"none\" stroke=\"currentColor\" "
      "stroke-width=\"1.5\" stroke-linecap=\"round\" stroke-linejoin=\"round\"><circle cx=\"8\" cy=\"8\" r=\"7\"/>"
      "<path d=\"{}\"/></svg>",
      kPaths.at(static_cast<std::size_t>(judgement)));
}

Page plain_page(const std::string& title, const std::string& body) {
  return {escape_markup(title), kReportStyle, kReportStyleSha256, {}, {}, "verdict", "Skip to the verdict", body, {}};
}

std::string header(const std::vector<std::string>& over, const std::string& title, const std::string& about) {
  std::string out = "<header class=\"compact\">\n<p class=\"over\"><b>chamber</b>";
  for (const std::string& one : over) out += fmt::format("<span>{}</span>", escape_markup(one));
  return out + fmt::format("</p>\n<h1>{}</h1>\n<p class=\"about\">{}</p>\n</header>\n", escape_markup(title),
                           escape_markup(about));
}

std::string fact(std::string_view name, const std::string& value, const std::string& beside) {
  return fmt::format("<div><dt>{}</dt><dd>{}<small>{}</small></dd></div>\n", name, escape_markup(value),
                     escape_markup(beside));
}

std::string page(const Page& page) {
  std::string out = "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n";
  out += fmt::format(
      "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src {}; style-src {}; img-src "
      "data:; base-uri 'none'; form-action 'none'\">\n",
      page.script.empty() ? "'none'" : policy_hash(page.script_sha256), policy_hash(page.style_sha256));
  out += "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n";
  out += "<meta name=\"color-scheme\" content=\"light dark\">\n<link rel=\"icon\" href=\"data:,\">\n";
  out += fmt::format("<title>{}</title>\n<style>", page.title);
  out.append(page.style);
  out += fmt::format("</style>\n</head>\n<body>\n<a class=\"skip\" href=\"#{}\">{}</a>\n<main>\n", page.skip,
                     page.skip_text);
  out += with_units_joined(page.body);
  if (page.script.empty()) return out + "</main>\n</body>\n</html>\n";
  out += "</main>\n<div id=\"announce\" class=\"hidden\" aria-live=\"polite\"></div>\n";
  out += fmt::format("<script type=\"application/json\" id=\"data\">{}</script>\n", escape_json_block(page.data));
  return out.append("<script>").append(page.script).append("</script>\n</body>\n</html>\n");
}

}  // namespace chamber::html
