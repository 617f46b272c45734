// `chamber describe`, `report`, `servers`, `servers get`.
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "fixtures/registry/registry.h"
#include "fixtures/servers/stand_in.h"
#include "fixtures/servers/table.h"
#include "fixtures/service/file/service_file.h"
#include "harness/cell/substrates.h"
#include "harness/cli/commands.h"
#include "harness/cli/environment/environment_lines.h"
#include "harness/cli/explain/schemas.h"
#include "harness/cli/matrix/matrix_commands.h"
#include "harness/document/parse.h"
#include "harness/process/error_json.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/run_artifacts.h"
#include "harness/session/wire_format.h"
#include "reports/gate/gate.h"
#include "reports/run/render.h"
#include "reports/run/report.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/explain.h"
#include "scenarios/language/name_remark.h"
#include "scenarios/language/plan.h"
#include "scenarios/language/project.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/language/times/stretch.h"
#include "scenarios/words/warnings.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

// Validates a gate or a service file, and names the command that validates the other kinds. `as_scenario` is the
// answer for a file that is none of them.
Result<int> describe_other_file(const DescribeOptions& options, const fs::path& path, const Error& as_scenario) {
  const std::string file = path.string();
  const auto text = document::read_text(path);
  document::Mistakes of_syntax;
  const auto root = text ? document::parse(*text, file, of_syntax) : std::nullopt;
  const std::string kind = root ? CHAMBER_TRY(schema_of_file(*root)) : "scenario";
  if (kind == "scenario") return std::unexpected(as_scenario);
  const auto refer_to = [&file](std::string_view what, const std::string& command) -> Result<int> {
    return fail(ErrorKind::kInput, "{} is {}, not a scenario; `chamber {}` checks it", file, what, command);
  };
  if (kind == "matrix") return refer_to("a matrix", "matrix plan " + file);
  if (kind == "environments") return refer_to("a file of environments", "matrix plan quick");
  if (kind == "platform") return refer_to("a platform file", "doctor --no-cluster --on " + file);
  if (kind == "attach") return refer_to("an attach file", "doctor --on " + file);
  if (!options.overrides.empty() || options.broken)
    return fail(ErrorKind::kInput, "{} is a {} file; --set and --broken are for scenarios", file, kind);
  if (kind == "gate") {
    CHAMBER_TRY(read_gate(*text, file));
  } else {
    CHAMBER_TRY(service::read_service_file({.file = file, .text = *text}, built_in_definitions()));
  }
  const nlohmann::json answer{{"file", file}, {"kind", kind}};
  fmt::print("{}\n", options.common.json ? answer.dump(2, ' ', false, nlohmann::json::error_handler_t::replace)
                                         : fmt::format("{} is a valid {} file", file, kind));
  return 0;
}

Result<int> describe(const DescribeOptions& options) {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  if (!options.schema.empty()) {
    std::fputs(CHAMBER_TRY(schema_text(options.schema)).c_str(), stdout);
    return 0;
  }
  if (!options.part.empty()) {
    std::fputs(CHAMBER_TRY(language::explain_part(vocabulary, options.part)).c_str(), stdout);
    return 0;
  }
  if (options.scenario.empty() && !options.common.environment.empty()) return describe_environment(options.common);
  if (options.scenario.empty()) return fail(ErrorKind::kInput, "say which scenario; `chamber list` has them");
  language::PlanRequest request = CHAMBER_TRY(CHAMBER_TRY(language::Catalogue::open()).request(options.scenario));
  CHAMBER_CHECK(language::refuse_chart_values(language::chart_values_in(options.overrides)));
  request.overrides = options.overrides;
  CHAMBER_TRY(matrix::choose_environment(options.common.environment, kLocal, vocabulary)).apply_to(request);
  request.variant = options.broken ? language::Variant::kBroken : language::Variant::kHealthy;
  const language::Reader reader(vocabulary);
  const auto made = language::make_plan(request, reader);
  if (!made) return describe_other_file(options, request.file, made.error());
  const language::Plan& plan = *made;
  CHAMBER_CHECK(language::require_supported_versions(plan));
  if (const std::string remark = language::name_remark(plan); !remark.empty()) {
    std::fputs(fmt::format("{}\n", remark).c_str(), stderr);
  }
  std::vector<std::string> warnings = CHAMBER_TRY(language::scenario_warnings(request, reader, plan));
  if (const std::string why = language::why_nowhere(plan); !why.empty()) warnings.push_back(plan.file + ": " + why);
  for (const std::string& warning : warnings) fmt::print(stderr, "warning: {}\n", warning);
  if (plan.stretch) std::fputs((language::stretch_note(plan) + "\n").c_str(), stderr);
  std::fputs(language::commands_text(plan).c_str(), options.common.json ? stderr : stdout);
  if (options.common.json) {
    std::puts(language::to_json(plan).dump(2).c_str());
    return 0;
  }
  for (const language::Setting& setting : language::settings_of(plan)) {
    // Only a command can have several lines, and those are printed above.
    const bool has_lines = language::has_commands(plan) && setting.value.contains('\n');
    std::fputs(fmt::format("{:44} {:28} {}\n", setting.path,
                           has_lines ? language::start_of_command(setting.value) : setting.value, setting.source.text())
                   .c_str(),
               stdout);
  }
  return 0;
}

Result<int> report(const CommonOptions& options, const fs::path& folder) {
  const Report loaded = CHAMBER_TRY(load_report(folder));
  CHAMBER_CHECK(write_all(loaded, folder));
  if (options.json) {
    std::puts(render_json(loaded).c_str());
  } else {
    std::fputs(verdict_table(loaded, {.colour = isatty(STDOUT_FILENO) != 0}).c_str(), stdout);
    std::fputs(fmt::format("report: {}\n", (folder / kHtmlFile).string()).c_str(), stdout);
  }
  return 0;
}

Result<servers::Catalogue> server_catalogue() {
  CHAMBER_TRY(language::own_project());  // what can't be taken is told
  return servers::Catalogue::open();
}

servers::Surroundings surroundings_of(const CommonOptions& options) {
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = options.servers;
  return surroundings;
}

Result<int> list_servers(const CommonOptions& options) {
  const auto catalogue = CHAMBER_TRY(server_catalogue());
  const auto states = servers::survey(catalogue, surroundings_of(options));
  std::fputs(
      options.json ? (servers::servers_json(states).dump(2) + "\n").c_str() : servers::servers_table(states).c_str(),
      stdout);
  return 0;
}

// One line a change of what is being done, and one for each tenth of it: a terminal and a log can both show that.
class ObtainProgress {
 public:
  void operator()(const servers::Progress& progress) {
    const std::int64_t tenth = progress.total > 0 ? progress.done * 10 / progress.total : 0;
    const std::string now_doing = fmt::format("{}: {}", progress.server, progress.doing);
    if (now_doing == doing_ && tenth == tenth_) return;
    doing_ = now_doing;
    tenth_ = tenth;
    const std::string share = progress.total > 0 ? fmt::format(" {}0 %", tenth) : "";
    std::fputs(fmt::format("{}{}\n", now_doing, share).c_str(), stderr);
  }

 private:
  std::string doing_;
  std::int64_t tenth_ = -1;
};

// Whoever names a server means that one: nothing takes its place.
Result<servers::Obtained> get_server(const servers::Catalogue& catalogue, const std::string& name, bool named,
                                     const ServersGetOptions& options) {
  servers::ObtainOptions obtaining{.quick = options.quick};
  ObtainProgress progress;
  obtaining.on_progress = [&](const servers::Progress& step) { progress(step); };
  const servers::Surroundings surroundings = surroundings_of(options.common);
  if (!named) return servers::obtain_or_stand_in(catalogue, name, surroundings, obtaining).context(name);
  auto server = servers::obtain(catalogue, name, surroundings, obtaining).context(name);
  if (server) return servers::Obtained{*std::move(server)};
  const std::string stand_in = CHAMBER_TRY(catalogue.find(name)).stand_in;
  if (stand_in.empty() || server.error().kind() != ErrorKind::kUnavailable) return std::unexpected(server.error());
  return fail(ErrorKind::kUnavailable, "{}\n`chamber servers get {}` gets its stand-in", server.error(), stand_in);
}

enum class Want : std::uint8_t {
  kIfPossible,
  kOrStandIn,
  kItself,
};

struct WantedServer {
  std::string name;
  Want want;
};

Result<std::vector<WantedServer>> wanted_servers(const servers::Catalogue& catalogue,
                                                 const ServersGetOptions& options) {
  std::vector<WantedServer> wanted;
  const auto add = [&](const std::string& name, Want want) {
    const auto same = std::ranges::find(wanted, name, &WantedServer::name);
    if (same == wanted.end()) {
      wanted.push_back({name, want});
    } else {
      same->want = std::max(same->want, want);
    }
  };
  for (const std::string& name : options.names) add(name, Want::kItself);
  if (!options.names.empty() && options.matrix.empty()) return wanted;
  for (const servers::Entry& entry : catalogue.entries) {
    if (!entry.on_request) add(entry.name, Want::kOrStandIn);
  }
  if (options.matrix.empty()) {
    for (const std::string& name : servers::current_servers(catalogue, surroundings_of(options.common)))
      add(name, Want::kIfPossible);
    return wanted;
  }
  for (const std::string& name : CHAMBER_TRY(extra_servers_of_matrix(options.matrix, options.common)))
    add(name, Want::kItself);
  return wanted;
}

// Returns the exit code.
Result<int> get_and_print(const servers::Catalogue& catalogue, const WantedServer& wanted,
                          const ServersGetOptions& options) {
  if (options.dry_run) {
    std::puts(wanted.name.c_str());
    return 0;
  }
  auto outcome = get_server(catalogue, wanted.name, wanted.want != Want::kOrStandIn, options);
  if (!outcome && outcome.error().kind() == ErrorKind::kUnavailable) {
    if (wanted.want != Want::kIfPossible) return report_error(outcome.error());
    fmt::print(stderr, "warning: stacks with `versions: current` cannot run: {}\n", outcome.error().message());
    return 0;
  }
  const auto got = CHAMBER_TRY(std::move(outcome));
  const servers::Server& server = got.server;
  fmt::print(options.is_aside ? stderr : stdout, "{:18} {:14} {}\n", server.name, server.version, server.source);
  const servers::Entry entry = CHAMBER_TRY(catalogue.find(got.instead_of.empty() ? wanted.name : server.name));
  if (options.quick && !server.folder.empty() && !entry.instead_of_compiling.ways.empty() &&
      entry.pins_newer_than(server.version)) {
    fmt::print("{:18} {:14} a packaged build, to save compiling {}; `chamber servers get {}` gets that\n", "", "",
               entry.pinned, entry.name);
  }
  if (!got.instead_of.empty()) {
    fmt::print("{:18} {:14} with {}=1 it stands in for {}, which could not be had: {}\n", "", "",
               servers::kAllowStandIn, got.instead_of, got.why);
  }
  return 0;
}

Result<int> get_servers(const ServersGetOptions& options) {
  const auto catalogue = CHAMBER_TRY(server_catalogue());
  std::vector<WantedServer> done;
  int code = 0;
  const auto real_servers = [&] {
    return std::ranges::count_if(catalogue.entries, [&](const servers::Entry& entry) {
      return !entry.stand_in.empty() && servers::locate(catalogue, entry.name, surroundings_of(options.common)).ok();
    });
  };
  // A matrix has more cases once the real ZITADEL is here, and they may need more servers.
  for (std::ptrdiff_t before = -1; before != real_servers();) {
    before = real_servers();
    const std::vector<WantedServer> all = CHAMBER_TRY(wanted_servers(catalogue, options));
    for (const WantedServer& wanted : all) CHAMBER_TRY(catalogue.find(wanted.name));
    for (const WantedServer& wanted : all) {
      if (std::ranges::contains(done, wanted.name, &WantedServer::name)) continue;
      code = std::max(code, CHAMBER_TRY(get_and_print(catalogue, wanted, options)));
      done.push_back(wanted);
    }
  }
  return code;
}

}  // namespace

int report_error(const Error& error) {
  std::fputs(fmt::format("chamber: {}\n", error.message()).c_str(), stderr);
  if (const Result<void> written = write_error_for_parent(error); !written)
    fmt::print(stderr, "warning: {}\n", written.error().message());
  return exit_code_of(error.kind());
}

int finish(const Result<int>& code) {
  return code ? *code : report_error(code.error());
}

int describe_command(const DescribeOptions& options) {
  return finish(describe(options));
}

int report_command(const CommonOptions& options, const fs::path& run_folder) {
  return finish(report(options, run_folder));
}

int servers_command(const CommonOptions& options) {
  return finish(list_servers(options));
}

int servers_get_command(const ServersGetOptions& options) {
  return finish(get_servers(options));
}

}  // namespace chamber
