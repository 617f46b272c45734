#include "matrix/assess/alerts.h"

#include <filesystem>

#include "fixtures/components/metrics/monitors.h"  // house: it reads the platform's rules
#include "harness/base/text.h"
#include "harness/cell/substrates.h"
#include "harness/document/json_value.h"

namespace chamber::matrix {
namespace {

// Null if the environment does not name it.
const language::ComponentEntry* monitor_in(const StackSetup& setup) {
  const auto& components = setup.layers.back().stack.components;
  const auto monitor = components.find(kMonitor);
  return monitor == components.end() ? nullptr : &monitor->second;
}

}  // namespace

std::string why_no_alert_is_tested(const AssessRequest& request, const StackSetup& setup) {
  if (request.lacks_prometheus)
    return "this machine lacks a server; run `chamber servers get prometheus alertmanager blackbox-exporter`";
  const language::ComponentEntry* const monitor = monitor_in(setup);
  if (monitor != nullptr && monitor->nodes && **monitor->nodes == 0) return "the environment has `metrics: 0`";
  const auto* const rules = monitor == nullptr ? nullptr : monitor->settings.find("rules");
  const bool has_own_rules = rules != nullptr && document::to_text(rules->value) != "none";
  if (!names_platform(request.on)) {
    return has_own_rules ? ""
                         : "no rules were given; name your Prometheus rule file with the other files, or as "
                           "`settings: {metrics: {rules: FILE}}` in the environment";
  }
  const Monitors monitors = Monitors::read(request.monitoring);
  if (has_own_rules || !monitors.alerts().empty()) return monitors.why_nothing_is_scraped();
  return "your platform has no PrometheusRule with an alert" + monitors.unselected_clause();
}

double add_monitor(const AssessRequest& request, const StackSetup& setup, Axes& axes) {
  constexpr double kFirstScrapeS = 30;  // the Prometheus Operator's default interval
  if (!why_no_alert_is_tested(request, setup).empty()) return 0;
  const language::ComponentEntry* const given = monitor_in(setup);
  const language::ComponentEntry monitor = given == nullptr ? language::ComponentEntry() : *given;
  document::Json settings{{"nodes", 1}};
  for (const auto& [name, value] : monitor.settings.all()) {
    if (value.source.is_default() || name == "dashboard") continue;
    settings[name] = document::to_text(*value);
    if (name != "rules" || settings[name] == "none") continue;
    settings[name] = document::Json::array();
    for (const std::string& path : text::split_all(document::to_text(*value), ", "))
      settings[name].push_back(
          std::filesystem::proximate(std::filesystem::path(value.source.file()).parent_path() / path));
  }
  axes.vary[fmt::format("stack.{}", kMonitor)] = {
      {settings.dump(), given == nullptr ? document::Source::said(request.on) : monitor.source}};
  return names_platform(request.on) ? kFirstScrapeS : 0;
}

}  // namespace chamber::matrix
