#include "harness/session/origin/find_origin.h"

#include <pwd.h>
#include <unistd.h>

#include <array>
#include <set>

#include "fixtures/servers/digest.h"
#include "fixtures/servers/get/download.h"
#include "harness/base/log.h"
#include "harness/base/text.h"
#include "harness/document/parse.h"
#include "harness/document/yaml_name.h"
#include "harness/net/auth/redact.h"
#include "harness/process/process.h"
#include "scenarios/language/plan.h"
#include "scenarios/language/steps/commands.h"

namespace chamber {
namespace {

// None if it fails, as outside a repository.
std::optional<std::string> git_output(const std::filesystem::path& directory, const std::vector<std::string>& arguments,
                                      const servers::Surroundings& surroundings) {
  const std::optional<std::filesystem::path> git = surroundings.find_program("git");
  if (!git) return std::nullopt;
  SpawnOptions options;
  options.arguments = {*git, "--no-optional-locks", "--literal-pathspecs", "-c", "core.fsmonitor=false"};
  options.environment = surroundings.environment;
  options.working_directory = directory;
  options.arguments.append_range(arguments);
  // A git hook sets these for its own repository.
  for (const char* const name : {"GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"}) options.environment.erase(name);
  const Result<CommandOutput> done = run_program(std::move(options), "", Deadline::in(std::chrono::seconds(10)));
  if (!done || done->status.shell_code() != 0) return std::nullopt;
  return std::string(text::trim_end(done->output, "\n"));
}

bool is_below_directory(const std::filesystem::path& file, const std::filesystem::path& directory) {
  std::error_code problem;
  const std::filesystem::path inside = std::filesystem::relative(file, directory, problem);
  return !problem && !inside.empty() && *inside.begin() != "..";
}

// Any word of a command, a setting or a platform file may be a path from `directory` to something in the project.
void add_paths_in(const std::string& text, const std::filesystem::path& directory, const std::filesystem::path& project,
                  std::set<std::filesystem::path>& paths) {
  constexpr const char* kSeparators = " \t\r\n;|&<>()[]{}'\"`=@,";
  for (std::size_t at = 0; (at = text.find_first_not_of(kSeparators, at)) != std::string::npos;) {
    const std::filesystem::path path = directory / text.substr(at, text.find_first_of(kSeparators, at) - at);
    at = text.find_first_of(kSeparators, at);
    if (std::error_code missing; std::filesystem::exists(path, missing) && is_below_directory(path, project))
      paths.insert(std::filesystem::absolute(path).lexically_normal());
  }
}

std::set<std::filesystem::path> files_of_plan(const language::Plan& plan, const std::filesystem::path& project) {
  std::set<std::filesystem::path> paths;
  for (const language::Setting& setting : language::settings_of(plan)) {
    add_paths_in(setting.value, project, project, paths);
    if (const std::string file = setting.source.file(); !file.empty() && is_below_directory(file, project))
      paths.insert(std::filesystem::absolute(file).lexically_normal());
  }
  for (const language::WrittenCommand& command : language::commands_in(plan))
    add_paths_in(*command.text, project, project, paths);
  if (const auto environments = document::find_yaml(project / ".chamber/matrix/environments"))
    paths.insert(*environments);
  std::erase_if(paths, [](const std::filesystem::path& path) { return !std::filesystem::is_regular_file(path); });
  // Such a file may be outside the project.
  for (const TeamFile& file : plan.stack.own_files.value_or(TeamHosts()).files)
    paths.insert((project / file.path).lexically_normal());
  return paths;
}

void add_git_state(const std::filesystem::path& directory, const std::vector<std::filesystem::path>& files,
                   const servers::Surroundings& surroundings, RunOrigin& origin) {
  const auto git = [&](const std::vector<std::string>& arguments) {
    return git_output(directory, arguments, surroundings);
  };
  const std::optional<std::string> top = git({"rev-parse", "--show-toplevel"});
  const std::optional<std::string> commit = top ? git({"rev-parse", "--verify", "--quiet", "HEAD"}) : std::nullopt;
  if (!commit || commit->find_first_not_of("0123456789abcdef") != std::string::npos) return;
  origin.git_commit = *commit;
  // Other untracked files, such as the results of earlier runs, are no change.
  const std::optional<std::string> changes = git({"status", "--porcelain", "--untracked-files=no"});
  // A command can reach a script without naming its path, and a case does not know the file of its matrix.
  std::vector<std::string> listing{"--no-literal-pathspecs",
                                   "ls-files",
                                   "--others",
                                   "--exclude-standard",
                                   "--",
                                   "*.sh",
                                   "*.bash",
                                   "*.py",
                                   "*.sql",
                                   ".chamber/*.yaml",
                                   ".chamber/*.yml"};
  // GitLab keeps only a cache that is inside the checkout.
  if (is_below_directory(surroundings.cache, *top))
    listing.push_back(":(exclude,literal)" + surroundings.cache.string());
  const std::optional<std::string> scripts = git(listing);
  if (!changes || !scripts) return;
  origin.git_clean = changes->empty() && scripts->empty() && std::ranges::all_of(files, [&](const auto& path) {
                       if (!is_below_directory(path, *top)) return true;
                       if (!std::filesystem::is_directory(path))
                         return git({"ls-files", "--error-unmatch", "--", path}).has_value();
                       return git({"ls-files", "--others", "--exclude-standard", "--", path}) == "";
                     });
}

std::string name_of_user() {
  std::array<char, 4096> buffer{};
  passwd entry{};
  passwd* found = nullptr;
  getpwuid_r(getuid(), &entry, buffer.data(), buffer.size(), &found);
  return found == nullptr ? fmt::format("uid {}", getuid()) : found->pw_name;
}

}  // namespace

std::string release_of(const CommonOptions& options) {
  if (!options.release.empty()) return options.release;
  const servers::Surroundings around = servers::Surroundings::of_process();
  const bool is_tag = around.variable("GITHUB_REF_TYPE") == "tag";
  return around.variable("CI_COMMIT_TAG").value_or(is_tag ? around.variable("GITHUB_REF_NAME").value_or("") : "");
}

std::string ci_job_url(const servers::Surroundings& surroundings) {
  const auto value = [&](const char* name) { return surroundings.variable(name).value_or(""); };
  std::string url = surroundings.variable("CI_JOB_URL").value_or(value("BUILD_URL"));
  if (!value("GITHUB_RUN_ID").empty() && !value("GITHUB_SERVER_URL").empty()) {
    url = fmt::format("{}/{}/actions/runs/{}", value("GITHUB_SERVER_URL"), value("GITHUB_REPOSITORY"),
                      value("GITHUB_RUN_ID"));
  }
  return redact_credentials(servers::without_password(url));  // a token may stand there without a user's name
}

RunOrigin find_origin(const OriginRequest& request, const servers::Surroundings& surroundings) {
  RunOrigin origin{.release = request.release, .ci_job = ci_job_url(surroundings)};
  if (origin.ci_job.empty()) origin.user = name_of_user();
  std::vector<std::filesystem::path> files;
  const auto add_file = [&](const std::string& shown, const std::filesystem::path& path) {
    std::error_code missing;
    const std::filesystem::path real = std::filesystem::canonical(path, missing);
    if (missing || std::ranges::contains(files, real)) return;  // chamber may have made the scenario itself
    files.push_back(real);
    if (!std::filesystem::is_regular_file(real)) return;  // only the commit covers a directory
    const Result<std::string> digest = servers::sha256_of_file(path);
    if (digest) origin.files.push_back({shown, *digest});
    if (!digest) log::warn("run.json lacks the digest of {}: {}", shown, digest.error());
  };
  const std::filesystem::path scenario = request.plan.file;
  if (!request.is_replay) {
    const bool is_of_project = !request.project.empty() && is_below_directory(scenario, request.project);
    add_file(is_of_project ? std::filesystem::relative(scenario, request.project) : scenario, scenario);
  }
  std::set<std::filesystem::path> paths;
  std::filesystem::path root = request.project;
  if (!root.empty()) {
    paths = files_of_plan(request.plan, root);
  } else {
    for (const TeamFile& file : request.plan.stack.own_files.value_or(TeamHosts()).files)
      add_file(file.path, file.path);
  }
  if (const Result<std::string> text = request.platform.empty() ? "" : document::read_text(request.platform);
      text && !text->empty()) {
    const std::filesystem::path file = std::filesystem::absolute(request.platform).lexically_normal();
    if (root.empty()) root = file.parent_path();
    paths.insert(file);
    add_paths_in(*text, file.parent_path(), root, paths);
    // The results of runs may be there too.
    std::erase_if(paths, [&](const std::filesystem::path& path) { return is_below_directory(root, path); });
  }
  for (const std::filesystem::path& path : paths) add_file(path.lexically_relative(root), path);
  if (root.empty() && !files.empty()) root = files.front().parent_path();
  if (!root.empty()) add_git_state(root, files, surroundings, origin);
  if (request.is_replay) origin.git_clean.reset();  // its plan need not be what the commit has
  return origin;
}

}  // namespace chamber
