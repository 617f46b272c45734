#include "harness/session/cells.h"

#include <algorithm>
#include <functional>

#include "fixtures/kind/cluster/cluster.h"
#include "fixtures/kind/cluster/image_supply.h"
#include "fixtures/kubernetes/platform_file.h"
#include "fixtures/servers/locate.h"
#include "harness/base/clock.h"
#include "harness/base/home.h"
#include "harness/base/random.h"
#include "harness/process/run_folder.h"
#include "harness/session/host/cell_host.h"
#include "harness/session/machine_limits.h"
#include "harness/session/platform/foreseen_platform.h"
#include "harness/session/platform/platform_fit.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/cell_stack.h"
#include "scenarios/language/plan.h"
#include "scenarios/language/where.h"
#include "scenarios/words/words.h"

namespace chamber {

namespace fs = std::filesystem;

fs::path new_run_path(const fs::path& root, const std::string& name) {
  std::string when = wall_time_utc();  // "2026-11-21T12:00:00.000Z"
  std::erase_if(when, [](char c) { return c == '-' || c == ':'; });
  return root / fmt::format("{}-{}Z-{}", name, when.substr(0, 15), random_hex(2));
}

Result<fs::path> find_cell(const fs::path& root, const std::string& name) {
  if (const fs::path folder(name); folder.has_parent_path()) {
    return find_cell(folder.parent_path(), folder.filename().string());
  }
  std::vector<fs::path> live;
  for (const RunEntry& entry : CHAMBER_TRY(list_runs(root))) {
    if (entry.state != RunState::kLive || !fs::exists(entry.path / kControlSocket)) continue;
    if (entry.path.filename() == name) return entry.path;
    live.push_back(entry.path);
  }
  if (name.empty() && live.size() == 1) return live.front();
  if (live.empty()) return fail(ErrorKind::kInput, "no cell lives; `chamber up` makes one");
  std::string names;
  for (const fs::path& path : live) names += (names.empty() ? "" : ", ") + path.filename().string();
  if (name.empty()) return fail(ErrorKind::kInput, "several cells live, name one of: {}", names);
  return fail(ErrorKind::kInput, "no cell '{}' lives; those that do: {}", name, names);
}

Result<std::vector<fs::path>> visible_paths(const std::map<std::string, fs::path>& given) {
  std::vector<fs::path> paths{home_folder(), program_file().parent_path()};
  if (fs::path project = project_folder(); !project.empty()) paths.push_back(std::move(project));
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = given;
  const auto catalogue = CHAMBER_TRY(servers::Catalogue::open());
  std::vector<fs::path> servers = servers::given_paths(catalogue, surroundings);
  servers.push_back(surroundings.cache);
  for (fs::path& path : servers) {
    std::error_code forbidden;  // what this user may not look at isn't there for its cells
    if (fs::exists(path, forbidden)) paths.push_back(std::move(path));
  }
  return paths;
}

namespace {

// By their names in servers.yaml. `there` says whether one can be had.
std::vector<std::string> needed_servers(const Stack& stack, const std::function<bool(const std::string&)>& there) {
  std::vector<std::string> needed;
  if (stack.vault > 0) needed.emplace_back("vault");
  if (stack.postgres > 0) needed.insert(needed.end(), {"postgresql", "patroni"});
  if (stack.dcs > 0) needed.emplace_back("etcd");
  if (stack.loadbalancer > 0) needed.emplace_back("haproxy");
  if (stack.objectstore > 0) needed.emplace_back("minio");
  if (stack.kms > 0) needed.emplace_back("local-kms");
  if (stack.metrics > 0) needed.insert(needed.end(), {"prometheus", "alertmanager", "blackbox-exporter"});
  if (stack.identity > 0) {
    const std::string& engine = stack.identity_settings.engine;
    const bool real = engine != "standin" && there(stack.server("zitadel"));
    // Where neither is here, the real one is what to get.
    const bool only_real = engine == "zitadel" || (engine == "auto" && !there(stack.server("standin")));
    if (!real) needed.emplace_back(only_real ? "zitadel" : "standin");
  }
  needed.insert(needed.end(), stack.upgrades.begin(), stack.upgrades.end());
  return needed;
}

}  // namespace

Result<Stack> stack_named(const std::string& name, const std::vector<std::string>& overrides) {
  if (name == "production" || name == "minimal") {
    if (overrides.empty()) return name == "minimal" ? Stack::minimal() : Stack::production();
    const language::PlanRequest request{.file = name, .text = fmt::format("stack: {}\n", name), .overrides = overrides};
    return language::cell_stack(CHAMBER_TRY(language::stack_of(request, language::standard_vocabulary())));
  }
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  auto request = catalogue.request(name);
  if (!request) {
    return fail(ErrorKind::kInput,
                "there is no stack '{}'; right would be production, minimal, or a scenario's name: {}", name,
                request.error().message());
  }
  request->overrides = overrides;
  return language::cell_stack(CHAMBER_TRY(language::make_plan(*request, language::standard_vocabulary())));
}

std::string substrate_for(const std::string& on) {
  return kubernetes::names_platform(on) ? kKind : on;
}

Result<void> require_substrate(const std::string& on) {
  if (find_substrate(on) != nullptr) return {};
  if (kubernetes::names_platform(on)) {
    CHAMBER_TRY(kubernetes::read_platform(on));
    return {};
  }
  return fail(ErrorKind::kInput, "there is no substrate '{}'; right would be {}, {} or a platform file (NAME.yaml)", on,
              kLocal, kKind);
}

Result<void> require_possible(const std::string& on, const language::Plan& plan) {
  ForeseenPlatforms foreseen;
  return require_possible(on, plan, foreseen);
}

Result<void> require_possible(const std::string& on, const language::Plan& plan, ForeseenPlatforms& foreseen) {
  CHAMBER_CHECK(require_substrate(on));
  const std::string substrate = substrate_for(on);
  std::string why_not = language::why_not_on(*find_substrate(substrate), plan);
  if (why_not.empty()) why_not = CHAMBER_TRY(why_machine_cannot_run(plan, limits_of_this_machine(substrate)));
  if (why_not.empty() && kubernetes::names_platform(on)) {
    if (!foreseen.contains(on)) {
      foreseen.emplace(on, foresee(CHAMBER_TRY(kubernetes::read_platform(on)), servers::Surroundings::of_process()));
    }
    why_not = why_not_on(foreseen.at(on), plan);
  }
  if (why_not.empty()) return {};
  return fail(ErrorKind::kHarness, "not run: {} can't be run on {} as it is written: {}", *plan.name, on, why_not);
}

Result<void> require_images(const Stack& stack, const kind::ImageCatalogue& images) {
  for (const std::string& server : needed_servers(stack, [&](const auto& name) { return images.server(name).ok(); })) {
    const auto found = images.server(stack.server(server));
    if (!found) return tl::unexpected(found.error().context("--on kind"));
  }
  return {};
}

Result<void> require_servers(const Stack& stack, const std::map<std::string, fs::path>& given) {
  const auto catalogue = CHAMBER_TRY(servers::Catalogue::open());
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = given;
  const auto there = [&](const std::string& name) {
    const auto entry = catalogue.find(name);
    return entry && (servers::is_given(*entry, surroundings) || servers::locate(catalogue, name, surroundings).ok());
  };
  for (const std::string& server : needed_servers(stack, there)) {
    const std::string name = stack.server(server);
    const auto found = servers::locate(catalogue, name, surroundings);
    if (found) continue;
    const bool obtainable = !CHAMBER_TRY(catalogue.find(name)).ways.empty();
    const std::string mend = obtainable ? fmt::format("`chamber servers get {}` obtains it", name)
                                        : fmt::format("give one with --server {}=PATH", server);
    return fail(ErrorKind::kInput, "the server {} is missing; {}\n{}", name, mend, found.error().message());
  }
  return {};
}

Result<void> require_machine(const std::string& on, const Stack& stack, const std::map<std::string, fs::path>& given) {
  CHAMBER_CHECK(require_substrate(on));
  if (on == kLocal) return require_servers(stack, given);
  const servers::Surroundings surroundings = servers::Surroundings::of_process();
  CHAMBER_TRY(kind::Docker::find());
  CHAMBER_CHECK(kind::check_supply(stack, surroundings).context("--on kind"));
  return kind::check_machine(stack, kind::read_machine(surroundings.cache));
}

}  // namespace chamber
