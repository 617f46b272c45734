#include "harness/cli/matrix/assess_input.h"

#include <fmt/ranges.h>

#include <cstdlib>
#include <ranges>

#include "fixtures/kubernetes/sources/survey/platform_text.h"
#include "harness/base/home.h"
#include "harness/base/whole_file.h"
#include "harness/cell/substrates.h"
#include "harness/cli/project_entries.h"
#include "harness/document/parse.h"
#include "harness/document/yaml_name.h"
#include "harness/process/output_directory.h"
#include "harness/session/cells.h"
#include "harness/session/typed.h"
#include "matrix/environments/choice.h"
#include "matrix/environments/recognise.h"
#include "matrix/environments/server_files.h"
#include "matrix/run/journal.h"
#include "reports/format/escape.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

// Empty without a value.
std::string typed_option(std::string_view name, const std::string& value, std::string_view usual = "") {
  return value.empty() || value == usual ? "" : fmt::format(" {} {}", name, shell_word(value));
}

std::string typed_paths(const std::vector<fs::path>& paths) {
  std::string text;
  for (const fs::path& path : paths)
    text += " " + shell_word((path.string().starts_with('-') ? "./" : "") + path.string());
  return text;
}

std::string typed_servers(const CommonOptions& common) {
  std::string text;
  for (const auto& [name, path] : common.servers) text += typed_option("--server", name + "=" + path.string());
  return text;
}

std::string recognised_text(const matrix::RecognisedFiles& files) {
  constexpr std::size_t kMostSkipped = 5;
  std::string text = "Recognised\n";
  for (const matrix::FilesOfKind& one : files.kinds) {
    const auto paths = one.paths | std::views::transform([](const fs::path& path) { return path.string(); });
    text += escape_terminal(fmt::format("  {:16} {}", one.title, fmt::join(paths, ", "))) + "\n";
  }
  if (files.skipped.empty()) return text;
  const std::string more =
      files.skipped.size() > kMostSkipped ? fmt::format(" and {} more", files.skipped.size() - kMostSkipped) : "";
  const auto first = files.skipped | std::views::take(kMostSkipped);
  return text + escape_terminal(fmt::format("Skipped: {}{}", fmt::join(first, ", "), more)) + "\n";
}

}  // namespace

void leave_project_for_files(AssessOptions& options) {
  if (options.named.empty() && !options.is_example) return;
  options.project = project_to_begin();
  ::setenv("CHAMBER_PROJECT", "none", 1);
}

AssessInput::~AssessInput() {
  if (platform_.empty() || matrix::holds_journal(platform_.parent_path())) return;
  std::error_code stays;
  fs::remove(platform_, stays);
  if (has_made_directory_) fs::remove(platform_.parent_path(), stays);
}

Result<matrix::AssessRequest> AssessInput::read(MatrixOptions& options) {
  const AssessOptions& assess = options.assess;
  const auto named = assess.is_example ? std::vector{home_folder() / "matrix/assess/example"} : assess.named;
  if (!named.empty() && (!options.common.environment.empty() || names_platform(options.measure.on)))
    return fail(ErrorKind::kInput, "files, --environment and --on FILE each say what to assess; give one of them");
  std::error_code is_no_directory;
  if (named.size() == 1 && fs::is_directory(named.front(), is_no_directory) &&
      CHAMBER_TRY(matrix::holds_manifests(named.front()))) {
    Result<matrix::AssessRequest> request = of_repository(named.front(), options);
    // The manifests may be those of other applications.
    const bool has_no_platform = !request && request.error().kind() == ErrorKind::kInput && save_.empty();
    if (!has_no_platform || !assess.charts.empty() || !matrix::recognise_files(named)) return request;
    if (!options.common.json)
      fmt::print(stderr, "Its manifests are not assessed: {}\n", escape_terminal(request.error().first_line()));
  }
  if (!assess.charts.empty()) return fail(ErrorKind::kInput, "--charts requires a Flux, Argo CD or Helm repository");
  return named.empty() ? of_project(options) : of_files(named, options);
}

Result<matrix::AssessRequest> AssessInput::of_project(const MatrixOptions& options) {
  const matrix::Environments all = CHAMBER_TRY(matrix::all_environments());
  const std::string& on = options.measure.on;
  const std::string name = CHAMBER_TRY(matrix::environment_name(all, options.common.environment, on));
  if (name != matrix::kAsWritten || (all.default_name && !names_platform(on))) saved_as_ = " --environment " + name;
  saved_as_ += typed_option("--on", on, kLocal);
  return matrix::AssessRequest{.on = on, .environment_name = name, .environment = all.environments.at(name)};
}

Result<matrix::AssessRequest> AssessInput::of_files(const std::vector<fs::path>& named, const MatrixOptions& options) {
  const matrix::RecognisedFiles files = CHAMBER_TRY(matrix::recognise_files(named));
  if (!options.common.json) fmt::print(stderr, "{}", recognised_text(files));
  const std::string name = first_name_that_fits(kFirstEnvironment, [&](const std::string& one) {
    return environments_with(files, one, options.assess.project).has_value();
  });
  save_ = "chamber init" + typed_paths(named) + typed_option("--name", name, kFirstEnvironment);
  saved_as_ = " --environment " + name + typed_option("--on", options.measure.on, kLocal);
  matrix::AssessRequest request{
      .on = options.measure.on, .environment_name = "your-files", .environment = files.environment()};
  const auto keys = CHAMBER_TRY(matrix::read_files_of(request.environment, language::standard_vocabulary())).keys;
  const Result<void> supported = matrix::require_supported(keys, name);
  if (supported) return request;
  return fail(ErrorKind::kInput, "{}\n`{}` writes that environment, and `chamber assess{}` then uses it.",
              supported.error().message(), save_, saved_as_);
}

Result<matrix::AssessRequest> AssessInput::of_repository(const fs::path& repository, MatrixOptions& options) {
  const AssessOptions& assess = options.assess;
  const fs::path out = fs::absolute(options.out.empty() ? new_run_path(options.common.runs, "assess") : options.out);
  const kubernetes::Survey survey = CHAMBER_TRY(survey_platform(repository, assess.charts, assess.project));
  if (!options.common.json) fmt::print(stderr, "{}", survey.text());
  if (!options.common.json && matrix::recognise_files({repository}))
    fmt::print(stderr,
               "Configuration files and rule files that no manifest uses are assessed only if you name them.\n");
  const std::string saved = kubernetes::rendering::platform_text(survey, assess.project, assess.charts);
  const std::string name = first_name_that_fits(kFirstPlatform, [&](const std::string& one) {
    const std::string own = own_text_of(assess.project, one + ".yaml");
    return own.empty() || own == saved;
  });
  save_ = "chamber init" + typed_option("--from", repository) + typed_option("--charts", assess.charts) +
          typed_option("--name", name, kFirstPlatform);
  saved_as_ = typed_option("--on", fs::proximate(document::with_any_yaml_ending(assess.project / (name + ".yaml"))));

  const fs::path file = (out / "platform.yaml").lexically_normal();
  const std::string text = kubernetes::rendering::platform_text(survey, out, assess.charts);
  if (!matrix::holds_journal(out)) {
    std::error_code reported_below;
    has_made_directory_ = !fs::exists(out, reported_below);
    CHAMBER_CHECK(create_private_output_directory(out));
    platform_ = file;
    CHAMBER_CHECK(write_whole(file, text));
  } else if (document::read_text(file).value_or("") != text) {
    return fail(ErrorKind::kInput, "{} has the assessment of another platform; name another directory with --out",
                out.string());
  }
  options.out = out;
  options.assess.has_checked_out = true;
  return matrix::AssessRequest{.on = file};
}

Result<NextCommands> AssessInput::commands(const matrix::AssessRequest& request, const matrix::Plan& plan,
                                           const language::Catalogue& catalogue, const MatrixOptions& options) const {
  NextCommands all{.save = save_, .has_project = !project_folder().empty()};
  for (const auto& [failure, overrides] : CHAMBER_TRY(matrix::own_overrides(request, plan, catalogue)))
    all.run_options[failure] = saved_as_ + set_arguments(overrides) + typed_servers(options.common);
  return all;
}

std::string resume_command(const MatrixOptions& options, const fs::path& folder) {
  const CommonOptions& common = options.common;
  std::string command = chamber_with_runs(common) + typed_servers(common) + typed_option("--release", common.release);
  // The address of a database can have a password.
  if (std::error_code is_address; common.results == "none" || fs::is_directory(common.results, is_address))
    command += typed_option("--results", common.results);
  command += " assess" + typed_paths(options.assess.named) + (options.assess.is_example ? " --example" : "") +
             typed_option("--charts", options.assess.charts) + typed_option("--environment", common.environment) +
             typed_option("--on", options.measure.on, kLocal);
  for (const std::string& pattern : options.only) command += typed_option("--only", pattern);
  return command + typed_option("--jobs", options.jobs, "auto") + typed_option("--shard", options.shard, "1/1") +
         typed_option("--out", folder) + " --resume";
}

}  // namespace chamber
