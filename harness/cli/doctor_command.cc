// `chamber doctor`: what this machine offers, by trying it, and how to fix what it lacks.
#include <fcntl.h>
#include <linux/capability.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cstdio>
#include <nlohmann/json.hpp>

#include "fixtures/registry/registry.h"
#include "fixtures/servers/stand_in.h"
#include "fixtures/servers/table.h"
#include "fixtures/substrates/kind/cluster/cluster.h"
#include "fixtures/substrates/kind/cluster/image_supply.h"
#include "fixtures/substrates/kind/packets/packet_holder.h"
#include "harness/base/proc.h"
#include "harness/base/text.h"
#include "harness/cli/commands.h"
#include "harness/cli/doctor_of_platform.h"
#include "harness/cli/doctor_of_service.h"
#include "harness/process/isolation.h"
#include "harness/process/start_diagnosis.h"
#include "harness/session/cells.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/drivers/driver.h"
#include "harness/session/named_stack.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

enum class Health {
  kOk,
  kLimited,  // local runs work, but something optional does not
  kBad,      // exit code 3
};

struct Diagnosis {
  std::string what;
  Health health;
  std::string text;
  std::string mend;  // the fix, or empty
};

Diagnosis diagnosis_from(const std::string& what, Health health, const Error& error, const std::string& lead = "") {
  const Remedy* const remedy = error.cause<Remedy>();
  if (remedy == nullptr) return {what, health, lead + error.message(), ""};
  return {what, health, lead + remedy->problem, remedy->fix};
}

// By making a cell's process 1 and ending it again.
Diagnosis try_namespaces(const CommonOptions& options) {
  auto visible = visible_paths(options.servers);
  if (!visible) return {"namespaces", Health::kBad, visible.error().message(), ""};
  auto cell = start_local_cell({.folder = new_run_path(options.runs, "doctor"), .keep_visible = std::move(*visible)});
  if (!cell) return diagnosis_from("namespaces", Health::kBad, cell.error());
  const fs::path folder = (*cell)->folder().path();
  const auto closed = (*cell)->close();
  std::error_code ignored;  // a folder that stays is told by the next line of this report's user, not by a failure
  fs::remove_all(folder, ignored);
  if (!closed) return {"namespaces", Health::kBad, closed.error().message(), ""};
  return {"namespaces", Health::kOk, fmt::format("cells can be made, as {}", to_string(privilege())), ""};
}

// Containers are often without it, and root alone is not enough.
Diagnosis look_at_rights() {
  if (has_capability(CAP_SYS_PTRACE) || privilege() != Privilege::kRoot) {
    return {"rights", Health::kOk, "processes of a cell can be looked into", ""};
  }
  return {"rights", Health::kBad, "SYS_PTRACE is missing: what the processes of a cell wait for can't be seen",
          "start the container with --cap-add SYS_PTRACE"};
}

Diagnosis try_tap() {
  constexpr const char* kTun = "/dev/net/tun";
  const Fd device(open(kTun, O_RDWR | O_CLOEXEC));
  const int why = errno;
  if (device.valid()) return {"wire", Health::kOk, "TAP devices", ""};
  return {"wire", Health::kLimited,
          fmt::format("veth pairs with packet sockets, which are slower: opening {}: {}", kTun, errno_text(why)),
          device_fix(kTun, "tun", why, runs_in_container())};
}

Diagnosis try_fault(const std::string& what, Capability capability, const char* faults) {
  const Result<void> possible = local_driver().probe(capability);
  if (possible) return {what, Health::kOk, fmt::format("{} can be injected", faults), ""};
  return diagnosis_from(what, Health::kLimited, possible.error(),
                        fmt::format("scenarios with {} are not run: ", faults));
}

Diagnosis look_at_memory() {
  constexpr double kNeeded = 2.5;  // GiB: what the production stack takes, with room
  const double available = machine_memory_mib("MemAvailable") / 1024;
  const bool enough = available >= kNeeded;
  return {"memory", enough ? Health::kOk : Health::kBad,
          fmt::format("{:.1f} GiB available; a production cell takes about {} GiB", available, kNeeded),
          enough ? "" : "stop other programs, or use a smaller stack: --set stack.profile=minimal"};
}

Diagnosis look_at_disk(const CommonOptions& options) {
  struct statvfs facts {};
  fs::path place = options.runs;
  while (!fs::exists(place) && place.has_relative_path()) place = place.parent_path();
  if (statvfs(place.c_str(), &facts) != 0)
    return {"disk", Health::kBad, fmt::format("{}: {}", place.string(), errno_text(errno)), ""};
  const double free = static_cast<double>(facts.f_bavail) * static_cast<double>(facts.f_frsize) / (1U << 30U);
  return {"disk", free >= 1 ? Health::kOk : Health::kBad, fmt::format("{:.1f} GiB free in {}", free, place.string()),
          ""};
}

std::vector<Diagnosis> look_at_servers(const std::vector<servers::ServerState>& states) {
  std::vector<Diagnosis> findings;
  for (const servers::ServerState& state : states) {
    const std::string name = "server " + state.entry->name;
    const std::string get = "chamber servers get " + state.entry->name;
    if (state.found) {
      findings.push_back({name, Health::kOk, state.found->version + " from " + state.found->source, ""});
    } else if (const servers::Server* other = servers::stand_in_of(state, states)) {
      const std::string& why = state.found.error().message();
      findings.push_back(
          {name, Health::kLimited,
           fmt::format("missing: scenarios that test it do not run, unless {}=1 lets {} take its place ({})",
                       servers::kAllowStandIn, other->name, text::first_line(why)),
           get});
    } else if (!state.entry->on_request) {
      findings.push_back({name, Health::kBad, "missing", get});
    }
  }
  return findings;
}

// What --on kind needs. A machine without it is no bad machine: cells run on `local` there.
std::vector<Diagnosis> look_at_kind() {
  std::vector<Diagnosis> findings;
  const auto add = [&](const std::string& what, const Result<void>& outcome, const std::string& good) {
    if (outcome) {
      findings.push_back({"kind: " + what, Health::kOk, good, ""});
      return;
    }
    const bool was_tried = outcome.error().cause<kind::NotProbed>() == nullptr;
    findings.push_back(
        diagnosis_from("kind: " + what, Health::kLimited, outcome.error(), was_tried ? "not usable: " : ""));
  };
  const auto docker = kind::Docker::find();
  std::string version;
  if (docker) version = (*docker)->version().value_or("unknown");
  add("docker", docker ? Result<void>() : std::unexpected(docker.error()), "version " + version);
  const servers::Surroundings surroundings = servers::Surroundings::of_process();
  const fs::path& cache = surroundings.cache;
  const auto node = kind::choose_node("", surroundings);
  add("images", node ? Result<void>() : std::unexpected(node.error()),
      node ? fmt::format("Kubernetes {} in {}{}", node->kubernetes, node->image,
                         node->built ? "" : ", which the first run pulls")
           : "");
  const auto stack = stack_named("production");
  add("machine",
      stack ? kind::check_machine(settled(definitions(), *stack, true), kind::read_machine(cache))
            : std::unexpected(stack.error()),
      "enough memory, inotify instances and disk");
  add("links", kind::packets_can_be_held(), "packets can be held back, for the faults delay and thin");
  return findings;
}

const char* label_of(Health health) {
  if (health == Health::kOk) return "ok";
  return health == Health::kLimited ? "warn" : "BAD";
}

}  // namespace

int doctor_command(const CommonOptions& options, const DoctorOptions& doctor) {
  if (!doctor.service.empty()) return finish(doctor_of_service(options, doctor));
  if (!doctor.on.empty()) return doctor_of_platform(options, doctor);
  std::vector<Diagnosis> findings{try_namespaces(options),
                                  look_at_rights(),
                                  try_tap(),
                                  try_fault("power loss", Capability::kPowerLoss, "disk faults"),
                                  try_fault("memory limit", Capability::kMemoryLimits, "limit_memory"),
                                  try_fault("clock skew", Capability::kClockSkew, "skew_clock"),
                                  look_at_memory(),
                                  look_at_disk(options)};
  const auto catalogue = servers::Catalogue::open();
  if (!catalogue) return report_error(catalogue.error());
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = options.servers;
  for (Diagnosis& finding : look_at_servers(servers::survey(*catalogue, surroundings))) {
    findings.push_back(std::move(finding));
  }
  for (Diagnosis& finding : look_at_kind()) findings.push_back(std::move(finding));
  bool all_good = true;
  nlohmann::json list = nlohmann::json::array();
  for (const Diagnosis& finding : findings) {
    const bool good = finding.health != Health::kBad;
    all_good &= good;
    list.push_back({{"what", finding.what},
                    {"good", good},
                    {"status", label_of(finding.health)},
                    {"text", finding.text},
                    {"mend", finding.mend}});
    if (options.json) continue;
    std::fputs(fmt::format("{:4} {:24} {}\n", label_of(finding.health), finding.what, finding.text).c_str(), stdout);
    if (!finding.mend.empty()) std::fputs(fmt::format("     {:24} to fix it: {}\n", "", finding.mend).c_str(), stdout);
  }
  if (options.json) std::puts(list.dump(2).c_str());
  return all_good ? 0 : 3;
}

}  // namespace chamber
