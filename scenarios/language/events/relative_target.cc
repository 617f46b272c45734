#include "scenarios/language/events/relative_target.h"

#include <algorithm>
#include <cctype>

#include "harness/base/text.h"

namespace chamber::language {
namespace {

bool is_fault_name(std::string_view name) {
  constexpr std::size_t kLongest = 63;
  const auto fits = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_' || c == ' '; };
  return !name.empty() && name.size() <= kLongest && std::isalpha(static_cast<unsigned char>(name.front())) != 0 &&
         name.back() != ' ' && text::lower(name) != "null" && std::ranges::all_of(name, fits);
}

}  // namespace

document::Shape<std::string> fault_name_shape() {
  const auto parse = [](const document::Node& node) -> document::Parsed<std::string> {
    if (is_fault_name(node.text)) return node.text;
    return std::unexpected(fmt::format(
        R"({} can't be a name; use letters, digits, spaces, "-" and "_", a letter first, at most 63 characters, and not "null")",
        document::quote(node.text)));
  };
  return document::scalar<std::string>("a name", {{"type", "string"}, {"pattern", R"(^[A-Za-z]([\w -]{0,61}[\w-])?$)"}},
                                       parse, [](const std::string& name) { return document::Json(name); });
}

std::optional<RelativeTarget> relative_target(std::string_view target) {
  constexpr std::string_view kOne = ".one";
  constexpr std::string_view kHitBy = "hit_by.";
  if (target.ends_with(kOne)) target.remove_suffix(kOne.size());
  const std::size_t dot = target.find('.');
  if (dot == std::string_view::npos) return std::nullopt;
  const std::string component(target.substr(0, dot));
  const std::string_view selector = target.substr(dot + 1);
  if (selector == "event_node") return RelativeTarget{RelativeTarget::Kind::kEventNode, component};
  if (selector == "event_peers") return RelativeTarget{RelativeTarget::Kind::kEventPeers, component};
  if (!selector.starts_with(kHitBy)) return std::nullopt;
  const std::string name(selector.substr(kHitBy.size()));
  if (!is_fault_name(name)) return std::nullopt;
  return RelativeTarget{RelativeTarget::Kind::kHitBy, component, name};
}

}  // namespace chamber::language
