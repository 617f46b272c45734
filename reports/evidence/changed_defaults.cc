#include "reports/evidence/changed_defaults.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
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
  const auto words_in = [](const std::string& text) {
    std::istringstream stream(text);
    return std::vector<std::string>(std::istream_iterator<std::string>(stream), {});
  };
  const std::vector<std::string> words = words_in(configuration_words(node));
  const auto value = std::ranges::search(words, words_in(known.setting)).end();
  return value == words.end() ? known.upstream : *value;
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

std::vector<RunRecord::ChangedDefault> changed_defaults_of_operator(const RunRecord& record, const PlanValues& plan) {
  if (!record.platform || record.platform->file != RunRecord::Platform::file_of_built_in("cloudnative-pg")) return {};
  std::vector<RunRecord::ChangedDefault> changed;
  if (plan.at("stack.postgres.parameters").find("max_connections") == std::string::npos)
    changed.push_back({"PostgreSQL", "max_connections", "800", "100", "refused logins after an outage"});
  const std::string replication = plan.at("stack.postgres.replication");
  if (replication != "asynchronous" && plan.at("stack.postgres.nodes") != "1") {
    changed.push_back({"CloudNativePG", "postgresql.synchronous",
                       replication == "strict" ? "1 standby, required" : "1 standby, preferred", "not set",
                       "data loss in a failover"});
  }
  if (plan.at("stack.postgres.failover_quorum") == "true")
    changed.push_back({"CloudNativePG", "failoverQuorum", "true", "false", "data loss while a standby is unreachable"});
  return changed;
}

}  // namespace chamber
