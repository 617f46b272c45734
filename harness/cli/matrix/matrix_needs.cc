#include "harness/cli/matrix/matrix_needs.h"

#include <algorithm>
#include <map>

#include "fixtures/servers/locate.h"
#include "fixtures/substrates/attach/attach_file.h"
#include "harness/base/not_run.h"
#include "harness/session/client/fill_cell.h"
#include "harness/session/machine_limits.h"
#include "harness/session/typed.h"
#include "scenarios/language/plan.h"
#include "scenarios/language/times/limit_scope.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/warnings.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

struct CaseRun {
  language::Plan plan;
  std::string on;
  language::PlanRequest request;
};

Result<CaseRun> run_of_case(const matrix::Case& test, const language::Catalogue& catalogue,
                            const language::Reader& reader = language::Reader(language::standard_vocabulary())) {
  language::PlanRequest request = CHAMBER_TRY(catalogue.request(test.arguments.front()));
  std::string on = kLocal;
  for (std::size_t i = 1; i + 1 < test.arguments.size(); ++i) {
    if (test.arguments[i] == "--set") request.overrides.push_back(test.arguments[i + 1]);
    if (test.arguments[i] == "--on") on = test.arguments[i + 1];
  }
  if (test.is_broken()) request.variant = language::Variant::kBroken;
  if (names_platform(on)) request.tuning = {language::kFast, {}};
  language::Plan plan = CHAMBER_TRY(language::make_plan(request, reader));
  return CaseRun{std::move(plan), std::move(on), std::move(request)};
}

Result<const Target*> target_of(const std::string& on, const language::Plan& plan, Targets& targets) {
  const std::vector<std::string> values = names_platform(on) ? plan.chart_values : std::vector<std::string>();
  const std::string key = on + set_arguments(values);
  if (!targets.contains(key)) targets.emplace(key, CHAMBER_TRY(Target::parse(on, values)));
  return &targets.at(key);
}

void add_extra_servers(const Stack& stack, const servers::Catalogue& known, std::set<std::string>& servers) {
  for (const auto& versioned : stack.versions) {
    if (versioned.first != "kubernetes") servers.insert(stack.server(versioned.first));  // that one is a node image
  }
  servers.insert_range(stack.upgrades);
  for (const ServerNeed& need : stack.servers()) {
    for (const std::string& name : need.names) {
      // A plain `chamber servers get` leaves out these, and may get a stand-in where the stack accepts none.
      const auto entry = known.find(name);
      if (entry && (entry->on_request || entry->stand_in != need.stand_in)) servers.insert(stack.server(name));
    }
  }
}

Result<language::ResolvedStack> stack_as_written(const language::Catalogue& catalogue, const language::Reader& reader,
                                                 const std::string& scenario) {
  return language::stack_of(CHAMBER_TRY(catalogue.request(scenario)), reader);
}

}  // namespace

Result<void> can_carry(const matrix::Case& test, const language::Catalogue& catalogue, const CommonOptions& common,
                       Targets& targets) {
  const CaseRun asked = CHAMBER_TRY(run_of_case(test, catalogue));
  const Target& target = *CHAMBER_TRY(target_of(asked.on, asked.plan, targets));
  CHAMBER_CHECK(admit_data(CHAMBER_TRY(language::cell_stack(asked.plan)), target, common.runs));
  CHAMBER_CHECK(target.require_possible(asked.plan));
  CHAMBER_CHECK(target.require_real_servers(asked.plan, common.servers));
  return target.require_machine(CHAMBER_TRY(target.stack_for(asked.plan)), common.servers);
}

Result<CaseNeeds> needs_of_case(const matrix::Case& test, const language::Catalogue& catalogue,
                                const CommonOptions& common, Targets& targets) {
  const CaseRun asked = CHAMBER_TRY(run_of_case(test, catalogue));
  const Target& target = *CHAMBER_TRY(target_of(asked.on, asked.plan, targets));
  CaseNeeds needs;
  needs.why_no_fault = CHAMBER_TRY(why_machine_cannot_run(asked.plan, target.machine()));
  const Stack stack = CHAMBER_TRY(target.stack_for(asked.plan));
  for (const auto& [component, instance] : stack.instances) {
    if (names_platform(asked.on) || instance.nodes == 0) continue;
    const bool has_server = !instance.servers.empty() && !instance.servers.front().names.empty();
    needs.nodes[has_server ? instance.servers.front().names.front() : component] += instance.nodes;
  }
  if (target.substrate().has(Capability::kPods)) {
    needs.missing_servers = CHAMBER_TRY(target.servers_for_pods(stack));
  } else {
    for (const ServerNeed& need : stack.servers()) {
      for (const std::string& name : need.names) needs.missing_servers.push_back(stack.server(name));
    }
  }
  const auto known = CHAMBER_TRY(servers::Catalogue::open());
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = common.servers;
  std::erase_if(needs.missing_servers, [&](const std::string& name) {
    const auto entry = known.find(name);
    return (entry && servers::is_given(*entry, surroundings)) || servers::locate(known, name, surroundings).ok();
  });
  return needs;
}

Result<language::Plan> plan_of_case(const matrix::Case& test, const language::Catalogue& catalogue) {
  return CHAMBER_TRY(run_of_case(test, catalogue)).plan;
}

Result<std::vector<std::string>> case_warnings(const matrix::Case& test, const language::Catalogue& catalogue) {
  const CaseRun asked = CHAMBER_TRY(run_of_case(test, catalogue));
  if (asked.on != kLocal && asked.on != kKind) return std::vector<std::string>();
  if (asked.on == kLocal) CHAMBER_CHECK(language::require_supported_versions(asked.plan));
  return language::scenario_warnings(asked.request, language::Reader(language::standard_vocabulary()), asked.plan);
}

std::set<std::string> setups_of_cases(const matrix::Plan& plan, const language::Catalogue& catalogue) {
  const language::Reader reader(language::standard_vocabulary());
  std::set<std::string> setups;
  for (const matrix::Case& test : plan.cases) {
    if (test.round != 1 || test.arguments.empty() || test.values.empty()) continue;
    Result<CaseRun> run = run_of_case(test, catalogue, reader);  // a case that cannot be planned says so itself
    if (!run || names_platform(run->on)) continue;
    language::ResolvedStack& stack = run->plan.stack;
    if (test.values.front() != matrix::kAsWritten) stack.environment = fmt::format("\"{}\"", test.values.front());
    if (!plan.is_measurement) stack.components.clear();  // a matrix has too many
    const bool fills_in = stack.environment.has_value() && *stack.tuning == language::kUpstream;
    setups.insert(language::setup_text(stack, reader.vocabulary()) +
                  (fills_in ? ". Upstream's defaults only fill in what is not set" : ""));
  }
  return setups;
}

std::vector<std::string> axis_warnings(const matrix::Matrix& read) {
  std::vector<std::string> warnings;
  for (const auto& [name, versions] : read.axes.versions) {
    const language::ComponentSpec* const spec = language::standard_vocabulary().component(name);
    const auto current = std::ranges::find(versions, "current", &document::Located<std::string>::value);
    if (spec == nullptr || spec->engines.empty() || current == versions.end()) continue;
    if (const std::string why = language::unchanged_by_current(*spec, spec->engines.front().name); !why.empty())
      warnings.push_back(fmt::format("{}: {}", current->source.text(), why));
  }
  return warnings;
}

std::optional<std::string> why_not_here(const matrix::Case& test, const language::Catalogue& catalogue,
                                        const CommonOptions& common, Targets& targets) {
  const Result<void> carried = can_carry(test, catalogue, common, targets);
  if (carried) return std::nullopt;
  const auto* const refusal = carried.error().cause<NotRun>();
  const std::string& why = refusal == nullptr ? carried.error().message() : refusal->why;
  return why.substr(0, why.find('\n'));  // the other lines list the places that were searched
}

Result<std::string> why_not_on_platform(const std::string& file, const language::Plan& plan, Targets& targets) {
  std::error_code error;
  if (!std::filesystem::exists(file, error)) {
    return fail(ErrorKind::kInput, "{} does not exist; `chamber init --from .` in your repository writes one", file);
  }
  return CHAMBER_TRY(target_of(file, plan, targets))->why_not_on_platform(plan);
}

Result<std::function<std::string(const language::Plan&)>> real_server_check(const GivenServers& given) {
  const auto known = CHAMBER_TRY(servers::Catalogue::open());
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = given;
  std::map<std::string, bool> is_here;  // of the servers that have a stand-in
  for (const servers::Entry& entry : known.entries) {
    if (entry.stand_in.empty()) continue;
    is_here[entry.name] =
        servers::is_given(entry, surroundings) || servers::locate(known, entry.name, surroundings).has_value();
  }
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  // A matrix asks about each scenario once for every environment and configuration.
  const auto stacks = std::make_shared<std::map<std::string, Result<language::ResolvedStack>>>();
  const language::Reader reader(language::standard_vocabulary());
  return std::function([is_here, catalogue, reader, stacks](const language::Plan& plan) -> std::string {
    // A team's own scenario stays, so that the gate misses it. So does one whose environment asks for the server.
    if (!language::is_from_catalogue(plan.name.source)) return "";
    const std::string file = plan.name.source.file();
    if (!stacks->contains(file)) stacks->emplace(file, stack_as_written(catalogue, reader, file));
    const Result<language::ResolvedStack>& written = stacks->at(file);
    if (!written) return written.error().message();
    for (const auto& [server, is_installed] : is_here) {
      const auto runs_it = [&server = server](const language::ResolvedComponent& one) { return *one.engine == server; };
      if (std::ranges::none_of(written->components, runs_it)) continue;
      if (std::ranges::none_of(plan.stack.components, runs_it))
        return fmt::format("it needs the real {}, and the case asks for another engine", server);
      if (!is_installed)
        return fmt::format("it needs the real {0}, which this machine lacks; `chamber servers get {0}` gets it",
                           server);
    }
    return "";
  });
}

bool attaches_to_platform(const matrix::Plan& plan) {
  std::set<std::string> places;
  for (const matrix::Case& test : plan.cases) {
    const auto on = std::ranges::find(test.arguments, "--on");
    if (on != test.arguments.end() && on + 1 != test.arguments.end()) places.insert(on[1]);
  }
  return std::ranges::any_of(places, [](const std::string& on) { return attach::is_attach_file(on); });
}

Result<std::set<std::string>> extra_servers(const matrix::Plan& plan, const language::Catalogue& catalogue) {
  const auto known = CHAMBER_TRY(servers::Catalogue::open());
  std::set<std::string> servers;
  Targets targets;
  for (const matrix::Case& test : plan.cases) {
    if (test.cannot) continue;
    const CaseRun asked = CHAMBER_TRY(run_of_case(test, catalogue).context(test.id));
    const auto target = target_of(asked.on, asked.plan, targets);
    if (target && (*target)->is_attached()) continue;
    const Stack stack = CHAMBER_TRY(language::cell_stack(asked.plan).context(test.id));
    if (target && !(*target)->substrate().has(Capability::kPods)) {
      add_extra_servers(stack, known, servers);
    } else if (const auto names = target ? (*target)->servers_for_pods(stack) : std::unexpected(target.error())) {
      servers.insert_range(*names);
    } else {
      // The other cases still need their servers.
      fmt::print(stderr, "warning: {} cannot run, so it gets no servers: {}\n", test.id, names.error().message());
    }
  }
  return servers;
}

}  // namespace chamber
