#include "harness/cli/project_entries.h"

#include <cstdio>
#include <cstdlib>
#include <regex>

#include "fixtures/registry/registry.h"
#include "harness/base/clock.h"
#include "harness/base/home.h"
#include "harness/base/text.h"
#include "harness/cli/new_command.h"
#include "harness/document/parse.h"
#include "harness/document/yaml_name.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/platform/render_tools.h"

namespace chamber {

namespace fs = std::filesystem;

fs::path project_to_begin() {
  const char* const named = std::getenv("CHAMBER_PROJECT");
  const fs::path project = named != nullptr && *named != '\0' ? project_folder() : fs::path();
  return project.empty() ? fs::current_path() / ".chamber" : project;
}

std::string own_text_of(const fs::path& project, const fs::path& name) {
  const auto body_of = [](const fs::path& path) {
    const std::string whole = document::read_text(document::with_any_yaml_ending(path)).value_or("");
    return whole.starts_with(kSchemaComment) ? whole.substr(whole.find('\n') + 1) : whole;
  };
  std::string text = body_of(project / name);
  if (text::replaced(text, "\r\n", "\n") == body_of(home_folder() / "ci/init" / name)) text.clear();
  return text;
}

Result<std::string> environments_with(const matrix::RecognisedFiles& files, const std::string& name,
                                      const fs::path& project) {
  const fs::path file = document::with_any_yaml_ending(project / "matrix/environments.yaml");
  const auto entry = [&](const std::string& indent) {
    std::string text = fmt::format("{}{}:\n", indent, name);
    for (const std::string& line : files.lines_for(project)) text += fmt::format("{}  {}\n", indent, line);
    return text;
  };
  std::error_code problem;
  std::string text = fs::exists(file, problem) ? CHAMBER_TRY(document::read_text(file)) : "";
  const bool has_crlf = text.contains("\r\n");
  const auto with_its_ends = [&](const std::string& added) {
    return has_crlf ? text::replaced(added, "\n", "\r\n") : added;
  };
  // The template's matrices name its environment, so that one is replaced only by one of the same name.
  if (text.empty() || (name == kFirstEnvironment && own_text_of(project, "matrix/environments.yaml").empty()))
    return with_its_ends(fmt::format("default: {}\nenvironments:\n{}", name, entry("  ")));
  const matrix::Environments before = CHAMBER_TRY(matrix::read_environments(text, file.string()));
  std::smatch head;
  const bool has_head = std::regex_search(
      text, head, std::regex(R"((?:^|\n)environments:[ \t]*(?:#.*)?\r?\n(?=(?:\s*(?:#.*\r?)?\n)*( +)\S))"));
  const std::string indent = has_head ? head[1].str() : "  ";
  const std::string lines = with_its_ends(entry(indent));
  if (const auto other = before.environments.find(name); other != before.environments.end()) {
    const std::size_t at = text.find("\n" + lines);
    if (at != std::string::npos && !text.substr(at + 1 + lines.size()).starts_with(indent + " ")) return text;
    return fail(ErrorKind::kInput, "{}: there is another environment {} already; choose a name with --name",
                other->second.about.source.text(), name);
  }
  if (has_head) {
    text.insert(static_cast<std::size_t>(head.position() + head.length()), lines);
  } else {
    text += with_its_ends(text.ends_with('\n') ? "environments:\n" : "\nenvironments:\n") + lines;
  }
  if (matrix::read_environments(text, file.string())) return text;
  return fail(ErrorKind::kInput, "chamber cannot add lines to {}; write this under `environments`:\n{}", file.string(),
              lines);
}

std::string first_name_that_fits(const std::string& first, const std::function<bool(const std::string&)>& fits) {
  constexpr int kMostNames = 20;
  for (int number = 1; number <= kMostNames; ++number) {
    std::string name = number == 1 ? first : fmt::format("{}-{}", first, number);
    if (fits(name)) return name;
  }
  return first;
}

std::function<Result<void>(const std::string&)> progress_of_survey() {
  static constexpr Duration kEvery = std::chrono::seconds(2);
  return [quiet = Deadline::in(kEvery)](const std::string& step) mutable -> Result<void> {
    if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted");
    if (!quiet.expired()) return {};
    std::fputs((step + "\n").c_str(), stderr);
    quiet = Deadline::in(kEvery);
    return {};
  };
}

Result<kubernetes::Survey> survey_platform(const fs::path& repository, const fs::path& charts, const fs::path& folder) {
  if (std::error_code problem; !charts.empty() && !fs::is_directory(charts, problem))
    return fail(ErrorKind::kInput, "--charts: {} is not a directory", charts.string());
  const auto tools = CHAMBER_TRY(RenderTools::open(servers::Surroundings::of_process()));
  kubernetes::Renderer& renderer = tools->renderer();
  if (!charts.empty()) renderer.settings.charts[kubernetes::RenderSettings::kAnyChart] = fs::absolute(charts);
  auto survey = kubernetes::survey_repository({repository, folder, progress_of_survey()},
                                              known_components().recognisers, renderer);
  if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted");
  return survey;
}

}  // namespace chamber
