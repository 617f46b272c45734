#include "reports/evidence/changed_defaults.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <sstream>

#include "fixtures/platform/component_file.h"
#include "harness/base/log.h"

namespace chamber {
namespace {

// An entry of a component's defaults.yaml.
struct UpstreamDefault {
  std::string server;
  std::string setting;
  std::string upstream;  // as chamber would write it
  std::string affects;
  std::string fixed;  // chamber's value, where no configuration file has it
};

document::Shape<UpstreamDefault> upstream_default_shape() {
  const document::Shape<std::string> text = document::any_text();
  return document::Object<UpstreamDefault>("a default")
      .required("server", &UpstreamDefault::server, text, "")
      .required("setting", &UpstreamDefault::setting, text, "")
      .required("upstream", &UpstreamDefault::upstream, text, "")
      .required("affects", &UpstreamDefault::affects, text, "")
      .optional("fixed", &UpstreamDefault::fixed, text, "");
}

// Without punctuation, YAML, HCL, INI, HAProxy's format and command lines all have a value behind its key.
std::string configuration_words(const NodeSpec& node) {
  std::string text;
  for (const NodeFile& file : node.files) text += file.content + "\n";
  for (const ProcessSpec& process : node.processes) {
    text += fmt::format("{}\n", fmt::join(process.arguments, " "));
    for (const auto& [name, value] : process.environment) text += fmt::format("{} {}\n", name, value);
  }
  for (const char punctuation : {':', '=', '"', '\''}) std::ranges::replace(text, punctuation, ' ');
  return text;
}

std::string configured_value(const NodeSpec& node, const UpstreamDefault& known) {
  if (!known.fixed.empty()) return known.fixed;
  std::istringstream words(configuration_words(node));
  for (std::string word; words >> word;) {
    if (word == known.setting && words >> word) return word;
  }
  return known.upstream;
}

}  // namespace

std::vector<RunRecord::ChangedDefault> changed_defaults_of(const std::vector<NodeSpec>& nodes) {
  std::vector<RunRecord::ChangedDefault> changed;
  std::set<std::string> components;
  for (const NodeSpec& node : nodes) {
    if (node.found || node.files.empty() || !components.insert(node.component).second) continue;
    const auto defaults = read_component_file(node.component, "defaults.yaml", upstream_default_shape());
    if (!defaults) {
      log::warn("the report cannot list the settings of {}: {}", node.component, defaults.error().message());
      continue;
    }
    for (const UpstreamDefault& known : *defaults) {
      const std::string value = configured_value(node, known);
      if (value != known.upstream)
        changed.push_back({known.server, known.setting, value, known.upstream, known.affects});
    }
  }
  return changed;
}

}  // namespace chamber
