#include "scenarios/language/events/relative_target.h"

namespace chamber::language {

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
  if (name.empty() || name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
    return std::nullopt;
  return RelativeTarget{RelativeTarget::Kind::kHitBy, component, name};
}

}  // namespace chamber::language
