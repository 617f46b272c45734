// `chamber init`: a team's own folder, begun with the files of ci/init.
#include <cerrno>
#include <cstdio>
#include <regex>

#include "fixtures/kubernetes/api/kubectl.h"
#include "fixtures/kubernetes/copy/copy_files.h"
#include "fixtures/kubernetes/sources/render/files.h"
#include "fixtures/kubernetes/sources/survey/platform_text.h"
#include "fixtures/registry/registry.h"
#include "fixtures/service/file/validate.h"
#include "harness/base/home.h"
#include "harness/base/whole_file.h"
#include "harness/cli/commands.h"
#include "harness/cli/new_command.h"
#include "harness/cli/project_entries.h"
#include "harness/cli/workflow/github_workflow.h"
#include "harness/document/parse.h"
#include "harness/document/yaml_name.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/platform/render_tools.h"
#include "scenarios/language/project.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

void say(const std::string& text) {
  std::fputs(text.c_str(), stdout);
}

// As it is seen from where the program was started, when it is below that.
std::string shown(const fs::path& file) {
  const fs::path relative = file.lexically_relative(fs::current_path());
  return relative.empty() || *relative.begin() == ".." ? file.string() : relative.string();
}

// What is there already stays as it is, whatever it is.
Result<void> write_new(const fs::path& name, const std::string& text) {
  const fs::path file = document::with_any_yaml_ending(name);
  std::error_code error;
  fs::create_directories(file.parent_path(), error);
  if (error) return fail(ErrorKind::kInput, "making {}: {}", file.parent_path().string(), error.message());
  std::FILE* const fresh = std::fopen(file.c_str(), "wx");
  if (fresh == nullptr) {
    if (errno != EEXIST) return fail(ErrorKind::kInput, "writing {}: {}", file.string(), errno_text(errno));
    say(fmt::format("{} is there already\n", shown(file)));
    const bool names_one_checkout =
        document::read_text(file).value_or("").starts_with(kSchemaComment + std::string("/"));
    if (names_one_checkout && text.starts_with(kSchemaComment))
      say("  Its first line works only on one machine. Write: " + text.substr(0, text.find('\n') + 1));
    return {};
  }
  const bool written = std::fwrite(text.data(), 1, text.size(), fresh) == text.size();
  const int problem = errno;
  if (std::fclose(fresh) != 0 || !written) {
    fs::remove(file, error);
    return fail_errno(written ? errno : problem, "writing {}", file.string());
  }
  say(shown(file) + "\n");
  return {};
}

// A first line that names a schema names it as it is seen from the new place.
Result<void> copy_new(const fs::path& from, const fs::path& to, const fs::path& project) {
  std::string text = CHAMBER_TRY(document::read_text(from));
  if (text.starts_with(kSchemaComment)) {
    const std::size_t end = text.find('\n') + 1;
    text.replace(0, end, CHAMBER_TRY(schema_line(to, fs::path(text.substr(0, end - 1)).filename(), project)));
  }
  return write_new(to, text);
}

// An existing platform file is replaced only if it is still the template.
Result<void> write_platform(const std::string& text, const InitOptions& options, const fs::path& folder) {
  const std::string name = (options.name.empty() ? kFirstPlatform : options.name) + ".yaml";
  const fs::path file = document::with_any_yaml_ending(folder / name);
  std::error_code error;
  if (fs::exists(file, error)) CHAMBER_TRY(document::read_text(file));
  if (const std::string own = own_text_of(folder, name); !own.empty()) {
    say(fmt::format("\n{} exists and was not changed. A new one would be{}", shown(file),
                    own == text ? " the same.\n" : ":\n\n" + text));
    return {};
  }
  fs::remove(file, error);
  say("\n");
  CHAMBER_CHECK(write_new(file, CHAMBER_TRY(schema_line(file, "platform.json", folder)) + text));
  say(fmt::format("Next: chamber doctor --on {} --no-cluster\n", shown(file)));
  return {};
}

Result<void> init_platform(const InitOptions& options, const fs::path& folder) {
  const kubernetes::Survey survey = CHAMBER_TRY(survey_platform(options.from, options.charts, folder));
  say(survey.text());
  return write_platform(kubernetes::rendering::platform_text(survey, folder, options.charts), options, folder);
}

Result<void> init_environment(const InitOptions& options, const fs::path& folder) {
  const std::string name = options.name.empty() ? kFirstEnvironment : options.name;
  const fs::path file = document::with_any_yaml_ending(folder / "matrix/environments.yaml");
  std::string text = CHAMBER_TRY(environments_with(CHAMBER_TRY(matrix::recognise_files(options.files)), name, folder));
  std::error_code error;
  if (!fs::exists(file, error)) {
    CHAMBER_CHECK(write_new(file, CHAMBER_TRY(schema_line(file, "environments.json", folder)) + text));
  } else if (const std::string before = CHAMBER_TRY(document::read_text(file)); before != text) {
    if (before.starts_with(kSchemaComment) && !text.starts_with(kSchemaComment))
      text.insert(0, before, 0, before.find('\n') + 1);
    const auto mode = static_cast<mode_t>(fs::status(file, error).permissions());
    CHAMBER_CHECK(write_whole(kubernetes::rendering::resolved(file), text, {.mode = mode}));
  }
  say(fmt::format("{0} has the environment {1}.\nNext: chamber describe --environment {1}\n", shown(file), name));
  return {};
}

Result<void> init_copy(const InitOptions& options, const fs::path& folder) {
  const fs::path directory = folder / kubernetes::kCopyDirectory;
  const bool has_copy = !CHAMBER_TRY(kubernetes::copied_files(directory)).empty();
  if (has_copy) CHAMBER_CHECK(kubernetes::make_copy_private(directory));
  const auto tools = CHAMBER_TRY(RenderTools::open(servers::Surroundings::of_process()));
  CHAMBER_CHECK(kubernetes::refuse_tracked_copy(directory, tools->renderer()));
  if (has_copy && !options.force)
    return fail(ErrorKind::kInput, "{} has a copy already; add --force to refresh it", shown(directory));
  const kubernetes::Kubectl kubectl = CHAMBER_TRY(kubernetes::Kubectl::find(options.from_cluster));
  const auto copy = kubernetes::copy_cluster(*kubectl.objects(), known_components().recognisers,
                                             {options.namespaces, progress_of_survey()});
  if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted");
  if (!copy) return std::unexpected(copy.error());
  say(copy->text());
  say(CHAMBER_TRY(kubernetes::write_copy(*copy, directory)));
  say(
      fmt::format("\nCopied {} objects to {}. They can hold secrets, so git ignores them and only you can read them.\n"
                  "Put lasting edits into patches in {}, and commit those.\n",
                  copy->objects.size(), shown(directory), shown(folder / kubernetes::kPatchDirectory)));
  namespace rendering = kubernetes::rendering;
  const std::string charts =
      options.charts.empty() ? ""
                             : rendering::path_from(rendering::resolved(folder), rendering::resolved(options.charts));
  return write_platform(kubernetes::platform_text_of(*copy, charts), options, folder);
}

// `api` as in the template, unless an existing service file has only other workloads.
Result<std::string> workload_to_load(const std::string& name, const fs::path& file) {
  std::error_code error;
  if (!fs::exists(file, error)) return name + ".api";
  const Declaration declaration{.file = file.string(), .text = CHAMBER_TRY(document::read_text(file))};
  const auto workloads = CHAMBER_TRY(service::read_service_file(declaration, built_in_definitions())).workloads;
  return name + "." + (workloads.empty() || workloads.contains("api") ? "api" : workloads.begin()->first);
}

Result<void> init_service(const std::string& name, const fs::path& ready, const fs::path& folder) {
  if (const std::string problem = service::name_problem(name, built_in_definitions()); !problem.empty())
    return fail(ErrorKind::kInput, "--service: {}", problem);
  const fs::path file = document::with_any_yaml_ending(folder / "services" / (name + ".yaml"));
  const std::string workload = CHAMBER_TRY(workload_to_load(name, file));
  const auto text_for_it = [&](const std::string& stem) -> Result<std::string> {
    const std::string text = CHAMBER_TRY(document::read_text(ready / "service" / (stem + ".yaml")));
    return std::regex_replace(std::regex_replace(text, std::regex("SERVICE[.]api"), workload), std::regex("SERVICE"),
                              name);
  };
  CHAMBER_CHECK(
      write_new(file, CHAMBER_TRY(schema_line(file, "service.json", folder)) + CHAMBER_TRY(text_for_it("service"))));
  std::string next = fmt::format("Next: edit {}, then\n  chamber doctor {}\n", shown(file), name);
  for (const char* const trouble : {"failover", "silent-host", "stalled-commits", "lagging-standby"}) {
    const std::string scenario = fmt::format("{}-survives-{}", name, trouble);
    CHAMBER_CHECK(write_new(folder / "scenarios/ours" / (scenario + ".yaml"), CHAMBER_TRY(text_for_it(trouble))));
    next += fmt::format("  chamber run {}\n", scenario);
  }
  say(next);
  return {};
}

Result<void> init(const InitOptions& options) {
  if (!options.ci.empty() && options.ci != "github" && options.ci != "gitlab") {
    return fail(ErrorKind::kInput, "--ci is '{}'; use github or gitlab", options.ci);
  }
  const bool finds_platform = !options.from.empty() || !options.from_cluster.empty();
  if (!options.charts.empty() && !finds_platform)
    return fail(ErrorKind::kInput, "--charts requires --from or --from-cluster");
  if (!options.charts.empty() && !fs::is_directory(options.charts))
    return fail(ErrorKind::kInput, "--charts: {} is not a directory", options.charts.string());
  if (!options.name.empty() && !finds_platform && options.files.empty())
    return fail(ErrorKind::kInput, "--name requires files, --from or --from-cluster");
  if (!options.name.empty() && !std::regex_match(options.name, std::regex("[a-z][a-z0-9-]{0,61}[a-z0-9]")))
    return fail(ErrorKind::kInput, "--name is '{}'; use lower-case letters, digits and dashes", options.name);
  const fs::path ready = home_folder() / "ci/init";
  const fs::path folder = project_to_begin();
  if (foreign_project() == folder) CHAMBER_CHECK(language::own_project());
  if (!options.files.empty()) CHAMBER_CHECK(init_environment(options, folder));
  if (!options.from.empty()) CHAMBER_CHECK(init_platform(options, folder));
  if (!options.from_cluster.empty()) CHAMBER_CHECK(init_copy(options, folder));
  if (!options.service.empty()) CHAMBER_CHECK(init_service(options.service, ready, folder));
  if ((finds_platform || !options.files.empty() || !options.service.empty()) && options.ci.empty()) return {};
  for (const char* const file :
       {"scenarios/ours/our-vault-fails-over.yaml", "matrix/environments.yaml", "matrix/quick.yaml",
        "matrix/nightly.yaml", "matrix/release.yaml", "platform.yaml", "gate.yaml"}) {
    CHAMBER_CHECK(copy_new(ready / file, folder / file, folder));
  }
  const std::vector<fs::path> updated = CHAMBER_TRY(update_schema_copies(folder));
  for (const fs::path& schema : updated) say(shown(schema) + " was updated\n");
  if (options.ci == "github") {
    CHAMBER_CHECK(
        write_new(fs::current_path() / ".github/workflows/chamber.yml", CHAMBER_TRY(github_workflow(home_folder()))));
  }
  if (options.ci == "gitlab") {
    say("\nFor .gitlab-ci.yml:\n\n" + CHAMBER_TRY(document::read_text(ready / "gitlab.yml")));
  }
  return {};
}

}  // namespace

int init_command(const InitOptions& options) {
  const Result<void> begun = init(options);
  return begun ? 0 : report_error(begun.error());
}

}  // namespace chamber
