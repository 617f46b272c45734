// What the charts are drawn into and from.
#include <cmath>
#include <nlohmann/json.hpp>

#include "harness/check/noise/shared_processors.h"
#include "harness/check/service/latency.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/run/html_parts.h"

namespace chamber::html {
namespace {

using Json = nlohmann::json;

// Four significant digits: less than a pixel.
double rounded(double value) {
  if (value == 0 || !std::isfinite(value)) return 0;
  const double scale = std::pow(10.0, 3 - std::floor(std::log10(std::fabs(value))));
  return std::round(value * scale) / scale;
}

double microsecond(double seconds) {
  return std::round(seconds * 1e6) / 1e6;
}

std::string totals(const WorkloadTimeline& workload) {
  std::string out =
      "<div class=\"scroll\"><table class=\"totals small\"><thead><tr><th scope=\"col\">operations</th><th "
      "scope=\"col\">ok</th><th scope=\"col\">fail</th><th scope=\"col\">unknown</th><th scope=\"col\">p50</th><th "
      "scope=\"col\">p99</th><th scope=\"col\">p99.9</th><th scope=\"col\">max</th></tr></thead><tbody><tr>";
  for (const std::uint64_t count : {workload.operations(), workload.ok, workload.fail, workload.unknown}) {
    out += fmt::format("<td>{}</td>", count_text(count));
  }
  const LatencySummary latency = workload.latency.value_or(LatencySummary{});
  bool has_few = false;
  for (const auto& [quantile, value] :
       {std::pair(0.5, latency.p50), {0.99, latency.p99}, {0.999, latency.p999}, {1.0, latency.greatest}}) {
    const bool is_of_few = workload.latency && rests_on_few(quantile, workload.ok);
    has_few = has_few || is_of_few;
    out += fmt::format("<td>{}{}</td>", workload.latency ? milliseconds_text(value) : "–", is_of_few ? " *" : "");
  }
  out += "</tr></tbody></table></div>\n";
  return has_few ? out + "<p class=\"small soft\">* It rests on five requests or fewer.</p>\n" : out;
}

std::string errors(const WorkloadTimeline& workload) {
  if (workload.errors.empty()) return "";
  constexpr std::size_t kMost = 8;
  std::string out = "<ul class=\"errors\">\n";
  for (std::size_t i = 0; i < workload.errors.size() && i < kMost; ++i) {
    const ErrorCount& error = workload.errors[i];
    out += fmt::format("<li><b>{}</b> {}: {} <span class=\"soft\">{} to {}</span></li>\n", count_text(error.count),
                       to_string(error.outcome), escape_markup(error.error.empty() ? "no error class" : error.error),
                       clock_text(error.first_s), clock_text(error.last_s));
  }
  if (workload.errors.size() > kMost) {
    out += fmt::format("<li class=\"soft\">and {}</li>\n", plural(workload.errors.size() - kMost, "more error type"));
  }
  return out + "</ul>\n";
}

std::string workload_card(const WorkloadTimeline& workload, std::size_t index) {
  std::string out = fmt::format("<section class=\"card workload\"><h3>{}</h3>\n", escape_markup(workload.name));
  out += totals(workload);
  out += fmt::format("<div data-workload=\"{}\"></div>\n", index);
  out += errors(workload);
  if (!workload.not_started.empty()) {
    out += fmt::format("<p class=\"small\"><b>The load fell behind:</b> {}</p>\n", escape_markup(workload.not_started));
  }
  if (workload.final_operations > 0) {
    out += fmt::format("<p class=\"small soft\">{} after the load checked the final state.</p>\n",
                       plural(workload.final_operations, "operation"));
  }
  return out + "</section>\n";
}

Json outage_json(const OutageSpan& outage) {
  Json parts = Json::array();
  for (const OutagePart& part : outage.parts) {
    parts.push_back(
        {{"name", to_string(part.phase)}, {"from", microsecond(part.start_s)}, {"until", microsecond(part.end_s)}});
  }
  return {{"from", microsecond(outage.start_s)},
          {"until", microsecond(outage.end_s)},
          {"only", outage.only},
          {"parts", parts}};
}

Json workload_json(const WorkloadTimeline& workload) {
  Json columns = {{"name", workload.name},
                  {"first", microsecond(workload.first_s)},
                  {"bin", workload.bin_s},
                  {"until", microsecond(workload.until_s)}};
  for (const char* column : {"ok", "fail", "unknown", "max", "wait", "p50", "p99", "onset", "outages"})
    columns[column] = Json::array();
  const auto optional_ms = [](const std::optional<double>& value) {
    return value ? Json(rounded(*value)) : Json(nullptr);
  };
  for (const TimelineBin& bin : workload.bins) {
    columns["ok"].push_back(bin.ok);
    columns["fail"].push_back(bin.fail);
    columns["unknown"].push_back(bin.unknown);
    columns["max"].push_back(optional_ms(bin.greatest_ms));
    columns["wait"].push_back(optional_ms(bin.wait_ms));
    columns["onset"].push_back(std::round(bin.failing_from_s.value_or(0) * 1e3) / 1e3);
  }
  for (const OutageSpan& outage : workload.outages) columns["outages"].push_back(outage_json(outage));
  columns["join"] = workload.bins_per_quantile;
  for (const std::optional<LatencySummary>& latency : workload.quantiles) {
    columns["p50"].push_back(latency ? Json(rounded(latency->p50)) : Json(nullptr));
    columns["p99"].push_back(latency ? Json(rounded(latency->p99)) : Json(nullptr));
  }
  return columns;
}

// In milliseconds, as the latencies are.
Json lag_json(const LagTimeline& lag) {
  const auto in_ms = [](const std::optional<double>& time) {
    return time ? Json(rounded(*time * 1e3)) : Json(nullptr);
  };
  Json nodes = Json::array();
  for (const auto& [name, points] : lag.nodes) {
    Json node = {{"name", name}};
    for (const LagTimeline::Point& point : points) {
      node["at"].push_back(microsecond(point.at_s));
      node["lag"].push_back(in_ms(point.lag_s));
    }
    nodes.push_back(std::move(node));
  }
  return {{"name", lag.component}, {"limit", in_ms(lag.limit_s)}, {"nodes", nodes}};
}

Json resources_json(const ResourceReport& resources) {
  Json json = {{"at", Json::array()}};
  for (const double at_s : resources.at_s) json["at"].push_back(std::round(at_s * 1e3) / 1e3);
  std::map<std::string_view, Json> groups;
  for (const auto& [user, lines] : resources.lines) {
    Json amounts = Json::array();
    for (const ResourceReport::Line& line : lines) {
      Json& values = amounts.emplace_back(Json::array());
      for (const std::optional<double>& value : line) values.push_back(value ? Json(rounded(*value)) : Json(nullptr));
    }
    groups[group_of_user(user)].push_back({{"name", user}, {"amounts", std::move(amounts)}});
  }
  for (auto& [name, nodes] : groups)
    json["groups"].push_back({{"name", name == kOthersUser ? "other programs" : name}, {"nodes", std::move(nodes)}});
  return json;
}

std::string resources_card(const ResourceReport& resources) {
  if (resources.at_s.empty()) return "";
  std::string out = "<section class=\"card workload\"><h3>Resource use</h3>\n";
  for (const std::string& finding : resources.findings)
    out += fmt::format("<p class=\"small\">{}</p>\n", escape_markup(finding));
  out += fmt::format("<p class=\"small soft\">{}</p>\n<div class=\"controls\"><fieldset><legend>Show</legend>",
                     escape_markup(resources.cpu_users));
  for (const ResourceKind& kind : kResourceKinds) {
    out += fmt::format("<label><input type=\"radio\" name=\"resource\" value=\"{}\"{}> {} ({})</label>",
                       static_cast<int>(kind.resource), kind.resource == Resource::kCpu ? " checked" : "", kind.title,
                       kind.unit);
  }
  return out + "</fieldset></div><div id=\"resources\"></div></section>\n";
}

}  // namespace

std::string charts(const Timeline& timeline, const CommandTimelines& commands, const ResourceReport& resources) {
  std::string out =
      "<h2 id=\"time\">Timeline</h2>\n<div class=\"controls\" id=\"controls\" hidden>"
      "<fieldset><legend>Latency axis</legend><label><input type=\"radio\" name=\"scale\" value=\"log\" checked> "
      "logarithmic</label><label><input type=\"radio\" name=\"scale\" value=\"linear\"> linear</label></fieldset>"
      "<span>Drag to zoom, double-click to reset</span><button id=\"reset\" type=\"button\" hidden>Show all</button>"
      "</div>\n";
  if (!timeline.faults.empty() || !timeline.roles.empty()) {
    out += "<section class=\"card\"><h3 class=\"hidden\">Faults and roles</h3><div id=\"lanes\"></div></section>\n";
  }
  for (std::size_t i = 0; i < timeline.workloads.size(); ++i) out += workload_card(timeline.workloads[i], i);
  for (std::size_t i = 0; i < timeline.lags.size(); ++i) {
    out += fmt::format(
        "<section class=\"card workload\"><h3>Replication lag of {}</h3><div data-lag=\"{}\"></div></section>\n",
        escape_markup(timeline.lags[i].component), i);
  }
  for (std::size_t i = 0; i < commands.numbers.size(); ++i) {
    out += fmt::format("<section class=\"card workload\"><h3>{}</h3><div data-numbers=\"{}\"></div></section>\n",
                       escape_markup(commands.numbers[i].check), i);
  }
  out += resources_card(resources);
  if (timeline.workloads.empty()) out += "<p class=\"card\">No operation was recorded.</p>\n";
  return out +
         "<noscript><p class=\"notice\">The charts need JavaScript. "
         "The rest of the report is complete without it.</p></noscript>\n";
}

std::string chart_data(const Timeline& timeline, const CommandTimelines& commands, const ResourceReport& resources) {
  Json data = {{"from", microsecond(timeline.from_s)}, {"until", microsecond(timeline.until_s)}};
  for (const char* part : {"workloads", "faults", "roles", "marks"}) data[part] = Json::array();
  for (const WorkloadTimeline& workload : timeline.workloads) data["workloads"].push_back(workload_json(workload));
  for (const LagTimeline& lag : timeline.lags) data["lags"].push_back(lag_json(lag));
  for (const PrintedNumbers& numbers : commands.numbers) {
    Json& shown = data["numbers"].emplace_back(Json{{"name", numbers.check}});
    for (const PrintedNumbers::Point& point : numbers.points) {
      shown["at"].push_back(microsecond(point.at_s));
      shown["value"].push_back(point.value ? Json(*point.value) : Json(nullptr));
    }
  }
  if (!resources.at_s.empty()) data["resources"] = resources_json(resources);
  for (const FaultSpan& fault : timeline.faults) {
    Json json = {{"name", fault.name}, {"from", microsecond(fault.start_s)}};
    json["until"] = fault.end_s ? Json(microsecond(*fault.end_s)) : Json(nullptr);
    json["proved"] = fault.proved ? Json(*fault.proved) : Json(nullptr);
    data["faults"].push_back(std::move(json));
  }
  std::string before;
  for (const RoleSpan& role : timeline.roles) {
    data["roles"].push_back({{"role", role.role},
                             {"holder", role.holder},
                             {"from", microsecond(role.start_s)},
                             {"until", microsecond(role.end_s)},
                             {"first", role.role != before}});
    before = role.role;
  }
  for (const StepSpan& step : commands.steps) {
    if (step.is_setup) continue;
    const std::string result = step.exit_code ? fmt::format("exit code {}", *step.exit_code) : "timed out";
    data["marks"].push_back({{"at", microsecond(step.start_s + step.took_s)}, {"text", step.title + ": " + result}});
  }
  for (const Mark& mark : timeline.marks) {
    if (mark.text.starts_with(kSharedProcessors)) continue;  // raw samples, once a second
    data["marks"].push_back({{"at", microsecond(mark.at_s)}, {"text", mark.text}});
  }
  return data.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace chamber::html
