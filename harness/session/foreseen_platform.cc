#include "harness/session/foreseen_platform.h"

#include <sys/mman.h>

#include <csignal>

#include "fixtures/kind/image_catalogue.h"
#include "fixtures/kubernetes/charts.h"
#include "fixtures/kubernetes/forecast.h"
#include "harness/base/fd.h"
#include "harness/base/log.h"
#include "harness/document/parse.h"
#include "harness/process/process.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

constexpr Duration kRendering = std::chrono::seconds(30);
constexpr document::Limits kManifestLimits{.bytes = std::size_t{16} << 20U};

Result<std::string> printed_by(const kubernetes::Command& command, const servers::Surroundings& surroundings) {
  if (command.arguments.empty()) return fail(ErrorKind::kUnavailable, "only running it tells what it does");
  const auto program = surroundings.find_program(command.arguments.front());
  if (!program) return fail(ErrorKind::kUnavailable, "there is no {}", command.arguments.front());
  const Fd output(memfd_create("chamber-manifests", MFD_CLOEXEC));
  if (!output.valid()) return fail_errno(errno, "memfd_create");
  SpawnOptions options;
  options.arguments = command.arguments;
  options.arguments.front() = program->string();
  options.environment = kubernetes::environment_for(surroundings.environment, "/dev/null");
  options.environment["KUBECACHEDIR"] = "/dev/null";
  options.working_directory = command.folder;
  options.standard_output = output.get();
  options.die_with_parent = true;
  const Process process = CHAMBER_TRY(Process::spawn(options));
  const auto ended = process.wait(Deadline::in(kRendering));
  if (!ended) CHAMBER_CHECK(process.signal(SIGKILL));
  if (!ended || !ended->success()) return fail(ErrorKind::kUnavailable, "{} failed", command.arguments.front());
  return document::read_text(fmt::format("/proc/self/fd/{}", output.get()), kManifestLimits);
}

// Of a folder those that `kubectl apply --recursive` takes.
Result<std::string> manifests_in(const fs::path& path) {
  std::error_code error;
  if (!fs::is_directory(path, error)) return document::read_text(path, kManifestLimits);
  std::string all;
  for (fs::recursive_directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error)) {
    const fs::path ending = entry->path().extension();
    if (ending != ".yaml" && ending != ".yml" && ending != ".json") continue;
    all += CHAMBER_TRY(document::read_text(entry->path(), kManifestLimits)) + "\n---\n";
    if (all.size() > kManifestLimits.bytes) return fail(ErrorKind::kInput, "it is too large");
  }
  if (error) return fail(ErrorKind::kInput, "{}", error.message());
  return all;
}

kubernetes::Forecast forecast_of(const kubernetes::PlatformFile& platform, servers::Surroundings surroundings) {
  // Without images no cluster is made, which is said by who would make it.
  const auto images = kind::ImageCatalogue::load(surroundings.cache).value_or(kind::ImageCatalogue{});
  if (!images.kubectl.empty()) surroundings.environment["PATH"] += ":" + images.kubectl.parent_path().string();
  kubernetes::Forecast forecast;
  for (const auto& source : platform.sources) {
    const Result<void> added = [&]() -> Result<void> {
      const kubernetes::Command command = rendering_of(*source, platform, images.kubernetes);
      const bool is_file = source->kind == kubernetes::Source::Kind::kManifests;
      return forecast.add(
          CHAMBER_TRY(is_file ? manifests_in(command.folder / source->what) : printed_by(command, surroundings)),
          source->name_space);
    }();
    if (added) continue;
    log::debug("{} is not foreseen: {}", source->describe(), added.error().message());
    forecast.whole = false;
  }
  return forecast;
}

}  // namespace

TeamPlatform foresee(const kubernetes::PlatformFile& platform, servers::Surroundings surroundings) {
  const kubernetes::Forecast forecast = forecast_of(platform, std::move(surroundings));
  TeamPlatform team{.file = platform.file.string(),
                    .components = {},
                    .remarks = {},
                    .kubernetes_nodes = platform.kubernetes_nodes,
                    .built_in = platform.built_in};
  try {
    team.components = kubernetes::recognise(forecast.inventory, platform.hints());
  } catch (const nlohmann::json::exception& problem) {  // no API server has held these to their schemas
    log::debug("{} is not foreseen: {}", team.file, problem.what());
  }
  team.whole = forecast.whole && !team.components.empty();
  for (FoundComponent& component : team.components) {
    if (!component.replaces_ours) team.whole = false;  // what it lacks may yet be made
    for (FoundPod& pod : component.pods) {
      if (pod.label.first.empty()) pod.label = {kGivenLabel, pod.name};
    }
  }
  return team;
}

}  // namespace chamber
