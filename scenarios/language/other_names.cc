#include "scenarios/language/other_names.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <optional>

#include "harness/base/text.h"
#include "harness/document/mistakes.h"

namespace chamber::language {
namespace {

// Each server has its own word for these two roles.
constexpr auto kWordsForLeader = std::to_array<std::string_view>({"leader", "primary", "master", "active", "writer"});
constexpr auto kWordsForStandby =
    std::to_array<std::string_view>({"standby", "replica", "follower", "secondary", "slave", "reader"});

// "replica.one" gives "standby.one".
std::string with_common_role(const std::string& name) {
  const std::string role = name.substr(0, name.find('.'));
  if (std::ranges::contains(kWordsForLeader, role)) return "leader" + name.substr(role.size());
  return std::ranges::contains(kWordsForStandby, role) ? "standby" + name.substr(role.size()) : name;
}

std::string suggestion_of(const std::string& name) {
  return fmt::format("; did you mean {}?", document::quote(name));
}

}  // namespace

OtherNames::OtherNames(const Vocabulary& vocabulary) {
  for (const ComponentSpec& spec : vocabulary.components) meanings_[spec.name] = {spec.name};
  for (const ComponentSpec& spec : vocabulary.components) {
    for (const document::Named& engine : spec.engines)
      meanings_.try_emplace(engine.name, Meaning{spec.name, engine.name != spec.engines.front().name});
    for (const std::string& server : spec.servers) meanings_.try_emplace(server, Meaning{spec.name});
  }
}

std::string OtherNames::advice_on_component(std::string_view written) const {
  const auto found = meanings_.find(text::lower(written));
  if (found == meanings_.end() || found->second.component == written) return "";
  if (!found->second.is_other_engine) return suggestion_of(found->second.component);
  return fmt::format("; did you mean {}, with `engine: {}`?", document::quote(found->second.component), found->first);
}

std::string OtherNames::advice_on_node(const std::string& written, std::string_view component) const {
  const auto found = meanings_.find(text::lower(component));
  return found == meanings_.end() ? "" : suggestion_of(found->second.component + written.substr(component.size()));
}

std::string OtherNames::advice(std::string_view written, const std::vector<std::string>& known) const {
  const std::string lower = text::lower(written);
  const std::size_t dot = lower.find('.');
  const auto found = meanings_.find(lower.substr(0, dot));
  if (found == meanings_.end()) return "";
  const std::string& component = found->second.component;
  if (std::ranges::contains(known, component)) return suggestion_of(component);
  const std::string prefix = component + ".";
  const std::string wanted = dot == std::string::npos ? "" : lower.substr(dot + 1);
  std::vector<std::string> own;
  for (const std::string& name : known) {
    if (!name.starts_with(prefix)) continue;
    own.push_back(name.substr(prefix.size()));
    if (with_common_role(own.back()) == with_common_role(wanted)) return suggestion_of(name);
  }
  // Without the component, whose letters would make any two short names look alike.
  if (const std::string near = document::closest(wanted, own); !near.empty()) return suggestion_of(prefix + near);
  return own.empty() ? "" : fmt::format("; {} has {}{}", component, prefix, fmt::join(own, ", " + prefix));
}

document::Shape<std::string> one_of_names(const std::string& what, const std::vector<document::Named>& choices,
                                          const Vocabulary& vocabulary) {
  const document::Shape<std::string> shape = document::one_of(what, choices);
  std::vector<std::string> known;
  for (const document::Named& choice : choices) known.push_back(choice.name);
  const auto read = [shape, what, known, others = OtherNames(vocabulary)](
                        const document::Node& node, document::Mistakes& mistakes) -> std::optional<std::string> {
    const std::string advice = std::ranges::contains(known, node.text) ? "" : others.advice(node.text, known);
    if (advice.empty()) return shape.read(node, mistakes);
    mistakes.add(node.source, fmt::format("{} is not {}{}", document::quote(node.text), what, advice));
    return std::nullopt;
  };
  return {shape.what(), shape.schema(), read, [shape](const std::string& name) { return shape.write(name); }};
}

}  // namespace chamber::language
