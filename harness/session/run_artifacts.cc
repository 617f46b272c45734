#include "harness/session/run_artifacts.h"

#include <sys/resource.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "fixtures/broken/breakages.h"
#include "fixtures/service/file/stored_secrets.h"
#include "harness/base/log.h"
#include "harness/base/secret_search.h"
#include "harness/base/version.h"
#include "harness/base/whole_file.h"
#include "harness/net/auth/masking.h"
#include "harness/process/isolation.h"
#include "harness/session/node_logs.h"
#include "harness/session/origin/find_setup.h"
#include "harness/session/wire_format.h"
#include "reports/evidence/changed_defaults.h"
#include "reports/run/known_defects.h"
#include "reports/run/render.h"
#include "reports/run/report.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

std::string os_name() {
  std::ifstream file("/etc/os-release");
  for (std::string line; std::getline(file, line);) {
    constexpr std::string_view kKey = "PRETTY_NAME=\"";
    if (line.starts_with(kKey)) return line.substr(kKey.size(), line.size() - kKey.size() - 1);
  }
  return "unknown";
}

RunRecord::Host host() {
  utsname names{};
  uname(&names);
  const auto pages = static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES));
  std::string boot_id;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> boot_id;
  return {os_name(),
          names.release,
          static_cast<int>(sysconf(_SC_NPROCESSORS_ONLN)),
          pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE)),
          std::string(to_string(privilege())),
          boot_id};
}

RunRecord::Harness harness_cost(const RunOutcome& outcome) {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  const double length = seconds(outcome.load_length);
  RunRecord::Harness cost{.cpu_seconds = outcome.harness_cpu_seconds,
                          .cpu_share = length > 0 ? outcome.harness_cpu_seconds / length : 0,
                          .peak_rss_bytes = static_cast<std::uint64_t>(usage.ru_maxrss) * 1024,
                          .receivers_cpu_seconds = std::nullopt};
  if (outcome.receivers_cpu_seconds > 0) cost.receivers_cpu_seconds = outcome.receivers_cpu_seconds;
  return cost;
}

// Reports say it loudly: see stand_ins() in reports/run/report.h.
void mark_broken(RunRecord::Engine& engine, const std::string& how) {
  if (how != kNotBroken) engine.engine += fmt::format("{}{})", RunRecord::Engine::kBrokenMark, how);
}

RunRecord::Footprint footprint_of(const RunOutcome& outcome) {
  const auto& [early, late, most] = outcome.footprint;
  return {early.rss_bytes,
          late.rss_bytes,
          most.rss_bytes,
          early.disk_bytes,
          late.disk_bytes,
          most.disk_bytes,
          early.descriptors,
          late.descriptors,
          most.descriptors,
          early.threads,
          late.threads,
          most.threads,
          seconds(outcome.latest_wake)};
}

RunRecord record_of(const ArtifactRequest& request) {
  const language::Plan& plan = request.plan;
  RunRecord record;
  record.run = request.run;
  record.scenario = {plan.name.value, plan.about.value, plan.file, plan.family};
  record.stack.profile = plan.stack.profile.value;
  for (const language::ResolvedComponent& component : plan.stack.components) {
    // Kubernetes or a team's own component may have replaced it.
    if (request.platform.stack().nodes(component.name) == 0) continue;
    record.stack.components[component.name] = static_cast<int>(*component.nodes);
  }
  record.substrate = request.platform.substrate().name();
  record.seed = *plan.seed;
  record.started = request.started;
  record.duration_s = seconds(request.outcome.load_length);
  record.command = masked(request.command);
  record.broken_on_purpose = plan.is_broken;
  record.placement = request.placement;
  record.host = host();
  for (const EngineInfo& engine : request.platform.engines()) {
    record.engines.push_back({engine.component, engine.engine, engine.version, engine.source, engine.nodes});
    const language::ResolvedComponent* const component = plan.stack.find(engine.component);
    const auto* const how = component == nullptr ? nullptr : component->settings.find("broken");
    if (how != nullptr) mark_broken(record.engines.back(), document::to_text(how->value));
  }
  record.engines.push_back(harness_engine(*plan.broken));
  record.changed_defaults = changed_defaults_of(request.platform.nodes_so_far(), request.platform.stack().is_fast,
                                                request.platform.substrate().pods() != nullptr);
  for (const auto& component : request.platform.components()) {
    for (const Component::LiveSetting& live : component->live_settings()) {
      std::erase_if(record.changed_defaults,
                    [&](const auto& one) { return one.server == live.server && one.setting == live.name; });
      if (live.value == live.upstream && live.remark.empty()) continue;
      record.changed_defaults.push_back({live.server, live.name, live.value, live.upstream,
                                         live.remark.empty() ? "as the server runs with your files" : live.remark});
    }
  }
  if (request.platform.substrate().pods() != nullptr && !request.platform.stack().team.files.empty())
    record.changed_defaults.push_back({"Your files", "paths", "the cell's", "yours", "commands that name a path"});
  record.bring_up = bring_up_of(request.platform.timings());
  for (const FaultOutcome& fault : request.outcome.faults) {
    record.faults.push_back({fault.name, fault.resolved, fault.proof, seconds(fault.time_to_live)});
    if (fault.by_exit_code) record.faults.back().by_exit_code = true;
  }
  for (const Service& service : request.outcome.services) {
    record.services.push_back({service.workload, service.operations, service.served, {}});
    if (service.p99) record.services.back().p99_ms = seconds(*service.p99) * 1000;
  }
  record.harness = harness_cost(request.outcome);
  record.footprint = footprint_of(request.outcome);
  record.partial_from = plan.resumes_at;
  if (!request.outcome.incomplete.empty()) record.incomplete = request.outcome.incomplete;
  return record;
}

std::vector<Secret> secrets_of_cell() {
  std::vector<Secret> all = secrets().all();
  std::erase_if(all, [](const Secret& one) { return one.name == kSecretOfFiles; });
  return all;
}

Result<RunRecord::SecretSearch> search(const ArtifactRequest& request) {
  log::flush();
  const auto known = secrets_of_cell();
  // The volumes of nodes are no artifacts: they go with the cell.
  SecretSearchResult found = CHAMBER_TRY(search_secrets(request.folder, known, {"volumes"}));
  if (request.cell_folder != request.folder) {
    SecretSearchResult cell = CHAMBER_TRY(search_secrets(request.cell_folder, known, {"volumes"}));
    found.files += cell.files;
    found.bytes += cell.bytes;
    found.found.append_range(cell.found);
  }
  return RunRecord::SecretSearch{found.files, found.bytes, found.found};
}

// What no history can tell: whether a secret got out.
Result<CheckResult> no_secret_leaked(const ArtifactRequest& request) {
  CheckResult result;
  result.check = kNoSecretLeaked;
  const Instant started = now();
  const RunRecord::SecretSearch files = CHAMBER_TRY(search(request));
  result.evidence = files.found;
  result.evidence.append_range(request.outcome.exposed);
  const SecretFinder finder(secrets_of_cell());
  Substrate& substrate = request.platform.substrate();
  std::size_t logs = 0;
  std::string unread;
  for (const NodeSpec& node : substrate.nodes()) {
    for (const std::string& path : node.logs) {
      const auto file = substrate.files().open_file(node.name, path);
      if (!file && file.error().kind() == ErrorKind::kUnavailable) continue;  // never begun
      if (!file) return std::unexpected(file.error());
      const auto names = secrets_in_log(**file, secrets_of_cell());
      if (!names) {
        unread += fmt::format("; {} of {} was not searched: {}", path, node.name, names.error());
        continue;
      }
      for (const std::string& name : *names) {
        result.evidence.push_back(fmt::format("{} in {} of {}", name, path, node.name));
      }
      ++logs;
    }
  }
  std::string of_pods;
  if (Pods* const pods = substrate.pods()) {
    const auto records = CHAMBER_TRY(pods->records());
    for (const auto& [what, text] : records) {
      for (const std::string& name : finder.find_in(text)) {
        result.evidence.push_back(fmt::format("{} in the {} that Kubernetes has of the cell", name, what));
      }
    }
    of_pods = fmt::format("{} kinds of objects and events, ", records.size());
  }
  result.summary = fmt::format(
      "chamber looked for {} secrets in {} files, {} logs inside nodes, {}and {} samples of the processes' command "
      "lines and environments, and found {} leaks; the samples can miss a short-lived process",
      secrets().all().size(), files.searched_files, logs, of_pods, request.outcome.secret_looks,
      result.evidence.size());
  // Every cell has secrets, be it only the keys of its certificates: who knows none looked for nothing.
  const bool any = !secrets().all().empty();
  if (any) result.judgement = result.evidence.empty() ? Judgement::kPass : Judgement::kFail;
  if (!unread.empty() && result.evidence.empty()) result.judgement = Judgement::kInconclusive;
  result.summary += unread;
  result.took = now() - started;
  return result;
}

Verdict with(Verdict verdict, CheckResult more) {
  verdict.add(std::move(more));
  return verdict;
}

}  // namespace

RunRecord::Engine harness_engine(const std::string& broken) {
  RunRecord::Engine engine{std::string(kHarnessComponent), "chamber", std::string(version()), "", {}};
  mark_broken(engine, broken);
  return engine;
}

Result<std::vector<RunRecord::KnownDefect>> known_defects_of(const language::Plan& plan,
                                                             const std::vector<RunRecord::Engine>& engines) {
  std::vector<RunRecord::KnownDefect> defects;
  for (const language::KnownDefect& declared : plan.known_defects)
    defects.push_back(CHAMBER_TRY(recorded_defect(declared, engines)));
  return defects;
}

Result<std::vector<RunRecord::Place>> placement_of(Platform& platform) {
  std::vector<RunRecord::Place> places;
  Hosts* const hosts = platform.substrate().hosts();
  if (hosts == nullptr || platform.stack().kubernetes_nodes < 2) return places;
  const std::vector<std::string> names = CHAMBER_TRY(hosts->all());
  for (const std::string& host : names) {
    const HostPlace place = CHAMBER_TRY(hosts->place_of(host));
    std::vector<std::string> nodes = CHAMBER_TRY(hosts->nodes_on(host));
    if (place.is_control_plane && nodes.empty()) continue;
    places.push_back({host, platform.stack().kubernetes_zones > 0 ? place.zone : "", std::move(nodes)});
  }
  return places;
}

Result<void> write_artifacts(const ArtifactRequest& request) {
  RunRecord record = record_of(request);
  record.setup = CHAMBER_TRY(setup_in_cell(request.platform, request.outcome.verdict));
  record.known_defects = CHAMBER_TRY(known_defects_of(request.plan, record.engines));
  CHAMBER_CHECK(write_whole(request.folder / "plan.json",
                            language::to_json(service::without_service_secrets(request.plan)).dump(2)));
  const Verdict verdict = with(request.outcome.verdict, CHAMBER_TRY(no_secret_leaked(request)));
  CHAMBER_CHECK(write_whole(request.folder / kVerdictFile, to_json(verdict).dump(2)));
  CHAMBER_CHECK(write_whole(request.folder / kRunFile, to_json(record).dump(2)));
  CHAMBER_CHECK(write_all(CHAMBER_TRY(load_report(request.folder)), request.folder));
  record.secrets = CHAMBER_TRY(search(request));
  return write_whole(request.folder / kRunFile, to_json(record).dump(2));
}

}  // namespace chamber
