#include "harness/session/platform/foreseen_platform.h"

#include <sys/mman.h>

#include <csignal>

#include "fixtures/kind/cluster/image_supply.h"
#include "fixtures/kubernetes/discovery/charts.h"
#include "fixtures/kubernetes/discovery/forecast.h"
#include "fixtures/kubernetes/sources/source_home.h"
#include "fixtures/registry/registry.h"
#include "fixtures/servers/cache.h"
#include "harness/base/fd.h"
#include "harness/base/log.h"
#include "harness/base/random.h"
#include "harness/document/parse.h"
#include "harness/process/process.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

constexpr Duration kRendering = std::chrono::seconds(30);

Result<std::string> printed_by(const kubernetes::Command& command, const servers::Surroundings& surroundings,
                               const fs::path& home) {
  CHAMBER_CHECK(kubernetes::make_source_home(home, surroundings.home(), "/dev/null"));
  const auto program = surroundings.find_program(command.arguments.front());
  if (!program) return fail(ErrorKind::kUnavailable, "there is no {}", command.arguments.front());
  const Fd output(memfd_create("chamber-manifests", MFD_CLOEXEC));
  if (!output.valid()) return fail_errno(errno, "memfd_create");
  SpawnOptions options;
  options.arguments = command.arguments;
  options.arguments.front() = program->string();
  options.environment = kubernetes::environment_for(surroundings.environment, home, "/dev/null");
  options.working_directory = command.folder;
  options.standard_output = output.get();
  options.die_with_parent = true;
  const Process process = CHAMBER_TRY(Process::spawn(options));
  const auto ended = process.wait(Deadline::in(kRendering));
  if (!ended) CHAMBER_CHECK(process.signal(SIGKILL));
  if (!ended || !ended->success()) return fail(ErrorKind::kUnavailable, "{} failed", command.arguments.front());
  return document::read_text(fmt::format("/proc/self/fd/{}", output.get()), kubernetes::kManifestLimits);
}

Result<std::string> manifests_of(const kubernetes::SourceEntry& source, const kubernetes::PlatformFile& platform,
                                 const kind::ImageCatalogue& images, servers::Surroundings surroundings) {
  if (!images.kubectl.empty()) surroundings.environment["PATH"] += ":" + images.kubectl.parent_path().string();
  const fs::path partial = surroundings.cache.empty() ? fs::temp_directory_path() : surroundings.cache / "partial";
  const fs::path home = partial / ("home-" + random_hex(8));
  const auto output_of = [&](const kubernetes::Command& command) { return printed_by(command, surroundings, home); };
  Result<std::string> printed = make_source(source, folder_of(platform))->render({images.kubernetes, output_of});
  CHAMBER_CHECK(servers::remove_tree(home));
  return printed;
}

void add_source(const kubernetes::SourceEntry& source, const kubernetes::PlatformFile& platform,
                const kind::ImageCatalogue& images, const servers::Surroundings& surroundings,
                kubernetes::Forecast& forecast) {
  const Result<void> added = [&]() -> Result<void> {
    return forecast.add(CHAMBER_TRY(manifests_of(source, platform, images, surroundings)), source.name_space);
  }();
  if (added) return;
  log::debug("{} is not foreseen: {}", source.describe(), added.error().message());
  forecast.whole = false;
}

kubernetes::Forecast forecast_of(const kubernetes::PlatformFile& platform, const servers::Surroundings& surroundings) {
  // Problems with the images are reported when the cluster is created.
  const kind::NodeChoice node = kind::choose_node("", surroundings).value_or(kind::NodeChoice{});
  kind::ImageCatalogue images = node.built.value_or(kind::ImageCatalogue{});
  images.kubernetes = node.kubernetes;
  kubernetes::Forecast forecast{known_components().recognisers};
  for (const auto& source : platform.sources) add_source(*source, platform, images, surroundings, forecast);
  return forecast;
}

}  // namespace

std::vector<std::string> foreseen_images(const kubernetes::SourceEntry& source,
                                         const kubernetes::PlatformFile& platform, const kind::ImageCatalogue& images,
                                         const servers::Surroundings& surroundings) {
  kubernetes::Forecast forecast{known_components().recognisers};
  add_source(source, platform, images, surroundings, forecast);
  try {
    return kubernetes::images_of(forecast.inventory);
  } catch (const nlohmann::json::exception& problem) {  // installing it reports the mistake
    log::debug("the images of {} are not foreseen: {}", source.describe(), problem.what());
    return {};
  }
}

TeamPlatform foresee(const kubernetes::PlatformFile& platform, const servers::Surroundings& surroundings) {
  const kubernetes::Forecast forecast = forecast_of(platform, surroundings);
  TeamPlatform team{.file = platform.file.string(),
                    .components = {},
                    .remarks = {},
                    .kubernetes_nodes = platform.kubernetes_nodes,
                    .built_in = platform.built_in};
  try {
    team.components = kubernetes::recognise(forecast.inventory, known_components().recognisers, platform.hints);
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
