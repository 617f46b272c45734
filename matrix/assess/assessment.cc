#include "matrix/assess/assessment.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "harness/base/text.h"
#include "harness/cell/substrates.h"
#include "harness/cell/target_list.h"
#include "harness/document/json_value.h"
#include "harness/document/parse.h"
#include "matrix/assess/alerts.h"
#include "matrix/assess/key_service.h"
#include "matrix/plan/stack_overrides.h"
#include "scenarios/language/times/limit_scope.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/words/words.h"

namespace chamber::matrix {
namespace {

Result<StackSetup> setup_of(const AssessRequest& request) {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  return setup_of_environment(request.environment_name, request.environment, vocabulary,
                              language::stack_shape(vocabulary));
}

// A failure is named after the component whose clients it hits. It counts if the environment configures that component
// or one that only stands in front of it.
Result<std::vector<std::string>> failures_for(const StackSetup& setup, const PlanSources& sources) {
  std::set<std::string> named;
  for (const TeamFile& file : setup.own_files.files) named.insert(file.component);
  for (const Layer& layer : setup.layers) named.insert_range(layer.stack.components | std::views::keys);
  if (setup.own_files.configures("loadbalancer")) named.erase("loadbalancer");  // house: its ports say what it fronts
  for (const std::string& port : setup.own_files.ports | std::views::keys) {
    if (port.starts_with("loadbalancer.")) named.insert(port.substr(port.find('.') + 1));  // house: the same
  }
  for (const char* const front : {"loadbalancer", "primary", "pooler"}) {  // house: they front PostgreSQL
    if (named.contains(front)) named.insert("postgres");                   // house: the same
  }
  std::vector<std::string> all;
  std::vector<std::string> own;
  for (const language::CatalogueEntry& entry : sources.catalogue.entries()) {
    const auto source = document::Source::at(std::make_shared<const std::string>(entry.file), 1, 1);
    if (entry.family + "/" != kAssessFamily || !language::is_from_catalogue(source)) continue;
    all.push_back(entry.name);
    if (named.contains(entry.name.substr(0, entry.name.find('-')))) own.push_back(entry.name);
  }
  return own.empty() ? all : own;
}

constexpr const char* kDatabase = "postgres";  // house: chamber's own set-up of it is safer than upstream's

// A Patroni file has Patroni's defaults for the keys that it lacks. Without one, they become settings.
void add_defaults_of_patroni(const StackSetup& setup, Environment& environment) {
  if (setup.own_files.file("patroni") != nullptr) return;
  document::Mistakes none;
  const auto assign = [&](const std::string& text) {
    document::apply_override(environment.settings, kDatabase + text, none, {},
                             document::Source::said("Patroni's defaults"));
  };
  if (environment.settings.kind != document::Node::Kind::kMap) environment.settings = document::Node::map({});
  const document::Node* const own = environment.settings.find(kDatabase);
  const document::Json written =
      own == nullptr ? document::Json::object() : document::any_json().read(*own, none).value_or(document::Json());
  if (!written.is_object()) assign(fmt::format("={{nodes: {}}}", written.dump()));
  const std::string config = written.contains("patroni_config") ? written.at("patroni_config").dump() : "";
  if (!written.contains("replication") && !written.contains("failover_quorum") && !config.contains("synchronous_"))
    assign(".replication=asynchronous");
  if (!written.contains("rewind") && !written.contains("manager") && !config.contains("use_pg_rewind"))
    assign(".rewind=false");
}

}  // namespace

std::vector<std::string> fit_to_nodes(const std::string& name, const language::Scenario& failure,
                                      const language::ResolvedStack& stack) {
  if (!name.starts_with(kAssessFamily) || failure.faults.empty() || !failure.faults.front().target) return {};
  const language::FaultEntry& first = failure.faults.front();
  const language::ResolvedComponent* const hit = stack.find(component_named_by(**first.target));
  if (hit == nullptr) return {};
  // Where no other node can take over, the clients would wait for the whole of the fault.
  if (first.until && *hit->tolerates == 0) return {"steps[0].for=30s"};
  if (*first.kind != "restart" || std::ssize(failure.steps) == *hit->nodes) return {};
  std::vector<std::string> steps;
  for (std::int64_t i = 0; i < *hit->nodes; ++i) {
    steps.push_back(fmt::format("{{name: node{0}, do: restart, target: {1}-{0}{2}}}", i, hit->name,
                                i == 0 ? "" : fmt::format(", when: {{recovery_from: node{}}}, within: 5m", i - 1)));
  }
  return {fmt::format("steps=[{}]", fmt::join(steps, ", "))};
}

Result<Plan> plan_assessment(const AssessRequest& request, const PlanSources& sources) {
  constexpr double kOutageS = 40;  // and the recovery, which no scenario's duration has
  const StackSetup setup = CHAMBER_TRY(setup_of(request));
  Matrix matrix;
  matrix.name.value = "assess";
  matrix.about.value = "What the standard failures do to clients and data.";
  matrix.axes.environment = {{request.environment_name, {}}};
  matrix.axes.configuration = {{"minimal", {}}};
  matrix.axes.substrate = {{request.on, document::Source::said("--on")}};
  matrix.axes.phase = {{kComplete, {}}};
  std::vector<LeftOut> left_out;
  for (const std::string& name :
       request.failures.empty() ? CHAMBER_TRY(failures_for(setup, sources)) : request.failures) {
    if (request.absent.contains(name)) continue;
    const std::string scenario = std::string(kAssessFamily) + name;
    // A platform says itself whether it has a key service.
    if (auto why = left_out_for_key_shares(scenario, setup); why && !names_platform(request.on)) {
      left_out.push_back(*std::move(why));
    } else {
      matrix.axes.scenario.push_back({scenario, {}});
    }
  }
  if (matrix.axes.scenario.empty()) return Plan{.matrix = *matrix.name, .about = *matrix.about};
  for (const std::string& one : request.overrides)
    matrix.axes.vary[one.substr(0, one.find('='))] = {{one.substr(one.find('=') + 1), document::Source::said("a fix")}};
  const double monitor_s = add_monitor(request, setup, matrix.axes);
  matrix.fit_platform.value = true;
  Environments environments;
  Environment& environment = environments.environments[request.environment_name] = request.environment;
  // A figure from short timeouts would be taken for production's.
  const Located<std::string> tuning = CHAMBER_TRY(language::users_tuning());
  if (!environment.tuning && *tuning == language::kUpstream && !names_platform(request.on)) environment.tuning = tuning;
  if (!names_platform(request.on)) add_defaults_of_patroni(setup, environment);
  environments.configurations.try_emplace(*matrix.axes.configuration.front());
  Plan plan = CHAMBER_TRY(make_plan(matrix, {environments, sources.catalogue, sources.vocabulary,
                                             sources.why_not_on_platform, sources.why_no_real_server}));
  plan.left_out.append_range(left_out);
  for (Case& test : plan.cases) {
    test.estimate.seconds += kOutageS + monitor_s;
    // add_monitor() has applied the monitor's settings.
    std::erase_if(test.overridden, [&](const OverriddenSetting& one) {
      return one.path == kMonitor || (one.path == kDatabase && request.environment.settings.find(kDatabase) == nullptr);
    });
  }
  return plan;
}

Result<std::string> why_no_alert_is_tested(const AssessRequest& request) {
  return why_no_alert_is_tested(request, CHAMBER_TRY(setup_of(request)));
}

void hasten_first_finding(Plan& plan) {
  auto deaths = plan.cases | std::views::filter([](const Case& test) { return test.values.back().ends_with("-dies"); });
  const auto quickest = std::ranges::min_element(deaths, {}, [](const Case& test) { return test.estimate.seconds; });
  if (quickest != deaths.end()) quickest->priority = 1;
}

Result<std::map<std::string, std::vector<std::string>>> own_overrides(const AssessRequest& request, const Plan& plan,
                                                                      const language::Catalogue& catalogue) {
  const StackSetup setup = CHAMBER_TRY(setup_of(request));
  const language::Reader reader(language::standard_vocabulary());
  std::map<std::string, std::vector<std::string>> all;
  for (const Case& test : plan.cases) {
    const std::string& scenario = test.values.back();
    const auto read = CHAMBER_TRY(language::read_scenario(CHAMBER_TRY(catalogue.request(scenario)), reader));
    std::vector<std::string> given = stack_overrides(read.scenario.stack, setup, reader.vocabulary()).arguments;
    given.push_back(fmt::format("stack.tuning={}", language::kUpstream));  // a team's own scenario has that anyway
    std::vector<std::string>& own = all[scenario.substr(kAssessFamily.size())];
    for (const auto& [option, value] : test.arguments | std::views::pairwise) {
      const bool is_name = value.starts_with("hosts=") || value.starts_with("units=");
      if (option == "--set" && !is_name && !std::ranges::contains(given, value)) own.push_back(value);
    }
  }
  return all;
}

Result<std::map<std::string, std::string>> places_of_settings(const AssessRequest& request) {
  std::map<std::string, std::string> places;
  for (const Layer& layer : CHAMBER_TRY(setup_of(request)).layers) {
    for (const auto& [component, entry] : layer.stack.components) {
      for (const auto& [name, value] : entry.settings.all()) {
        // A setting that follows from the lack of a key has the start of its file.
        if (!value.source.file().empty() && !value.source.text().ends_with(":1:1"))
          places[fmt::format("stack.{}.{}", component, name)] = value.source.text();
      }
    }
  }
  return places;
}

}  // namespace chamber::matrix
