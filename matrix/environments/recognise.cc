#include "matrix/environments/recognise.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <regex>
#include <set>

#include "fixtures/kubernetes/sources/survey/platform_text.h"
#include "fixtures/platform/component_file.h"
#include "fixtures/platform/files/team_files.h"
#include "harness/base/text.h"
#include "harness/document/yaml_name.h"
#include "matrix/matrix.h"
#include "matrix/run/journal.h"
#include "scenarios/words/words.h"

namespace chamber::matrix {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMostSearchedFiles = 100'000;
constexpr std::size_t kMostFilesOfKind = 9;         // as in an environment's list
constexpr std::size_t kLongestLineSearched = 1000;  // std::regex needs stack for each character

// A row of a component's recognise.yaml. Each pattern is a regular expression for one line.
struct FileSigns {
  std::string kind;
  std::string title;
  std::vector<std::string> names;  // a file in a directory must have one
  std::string has;
  bool needs_name = false;  // `has` says too little, so a named file needs one of the names too
  std::string lacks = {};
  std::string whole = {};               // it marks the whole configuration of a node; without it, every file is one
  std::vector<std::string> parts = {};  // names of files that are never the whole configuration
  const language::ComponentSpec* component = nullptr;
};

Result<std::vector<FileSigns>> all_file_signs() {
  const document::Shape<FileSigns> shape =
      document::Object<FileSigns>("the signs of a file")
          .required("kind", &FileSigns::kind, document::text(), "")
          .required("title", &FileSigns::title, document::text(), "")
          .required("names", &FileSigns::names, document::many(document::text()), "")
          .required("has", &FileSigns::has, document::text(), "")
          .optional("needs_name", &FileSigns::needs_name, document::flag(), "")
          .optional("lacks", &FileSigns::lacks, document::text(), "")
          .optional("whole", &FileSigns::whole, document::text(), "")
          .optional("parts", &FileSigns::parts, document::many(document::text()), "");
  std::vector<FileSigns> all;
  for (const language::ComponentSpec& component : language::standard_vocabulary().components) {
    if (component.declaration) continue;
    for (FileSigns& signs : CHAMBER_TRY(read_component_file(component.name, "recognise.yaml", shape))) {
      signs.component = &component;
      all.push_back(std::move(signs));
    }
  }
  return all;
}

// Sorted, and without hidden files and directories. A stored run has files that look like a server's, so it is left
// out.
Result<std::vector<fs::path>> files_to_recognise(const fs::path& directory) {
  std::vector<fs::path> files;
  std::error_code error;
  fs::path last = directory;
  for (fs::recursive_directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
    last = entry->path();
    std::error_code dangles;
    if (last.filename().string().starts_with('.') || last.filename() == kLostAndFound || holds_journal(last) ||
        fs::exists(last / "history.bin", dangles)) {
      entry.disable_recursion_pending();
    } else if (!entry->is_directory(dangles)) {
      files.push_back(directory == "." ? last.lexically_normal() : last);
    }
    if (files.size() > kMostSearchedFiles)
      return fail(ErrorKind::kInput, "{} has over {} files; name a directory below it", directory.string(),
                  kMostSearchedFiles);
  }
  if (error) return fail(ErrorKind::kInput, "cannot read {}: {}", last.string(), error.message());
  std::ranges::sort(files);
  return files;
}

class Recognition {
 public:
  explicit Recognition(std::vector<FileSigns> signs) : signs_(std::move(signs)) {}

  Result<void> add_file(const fs::path& path) {
    const std::string text = CHAMBER_TRY(document::read_text(path));
    const FileSigns* signs = first_that_fits(path, text, true);
    if (signs == nullptr) signs = first_that_fits(path, text, false);
    if (signs == nullptr)
      return fail(ErrorKind::kInput, "{}:1:1: this is none of the files that chamber reads: {}; leave it out",
                  path.string(), titles());
    return add(path, text, *signs);
  }

  Result<void> add_directory(const fs::path& directory) {
    bool has_one = false;
    for (const fs::path& path : CHAMBER_TRY(files_to_recognise(directory))) {
      const bool may_be = std::ranges::any_of(signs_, [&](const FileSigns& one) { return has_name(path, one); });
      const Result<std::string> text = may_be ? document::read_text(path) : std::string();
      const FileSigns* const signs = text ? first_that_fits(path, *text, true) : nullptr;
      if (!text) {
        skipped_.insert(skipped_.begin(), fmt::format("{} ({})", path.string(), text.error().first_line()));
      } else if (signs == nullptr) {
        skipped_.push_back(path.string());
      } else {
        CHAMBER_CHECK(add(path, *text, *signs));
        has_one = true;
      }
    }
    if (has_one) return {};
    return fail(ErrorKind::kInput,
                "{} has none of the files that chamber reads: {}; name a file that has an unusual name",
                directory.string(), titles());
  }

  [[nodiscard]] Result<RecognisedFiles> result() const {
    RecognisedFiles all{{}, skipped_};
    std::map<std::string, const Group*> first_list;  // by component
    for (const FileSigns& signs : signs_) {
      const auto group = groups_.find(signs.kind);
      if (group == groups_.end() || std::ranges::contains(all.kinds, signs.kind, &FilesOfKind::kind)) continue;
      FilesOfKind& kind = all.kinds.emplace_back(signs.component->name, signs.kind, signs.title);
      kind.is_setting = !std::ranges::contains(signs.component->files.kinds, signs.kind);
      kind.paths = kind.is_setting ? different_files(group->second) : CHAMBER_TRY(paths_of_nodes(signs, group->second));
      if (kind.is_setting || kind.paths.size() == 1) continue;
      const Group& first = *first_list.emplace(kind.component, &group->second).first->second;
      if (first.size() == group->second.size()) continue;
      if (different_files(group->second).size() > 1) {
        return fail(ErrorKind::kInput,
                    "{} are not one for each of the {} nodes, and they differ; name the files to use",
                    listed(group->second), first.size());
      }
      kind.paths.resize(1);
    }
    return all;
  }

  bool has_line(const std::string& text, const std::string& pattern) {
    auto known = patterns_.find(pattern);
    if (known == patterns_.end()) known = patterns_.emplace(pattern, std::regex(pattern)).first;
    for (std::string_view rest = text; !rest.empty();) {
      const std::string_view line = text::trim_end(text::take_until(rest, "\n")).substr(0, kLongestLineSearched);
      if (!text::trim_start(line).starts_with('#') && std::regex_search(line.begin(), line.end(), known->second))
        return true;
    }
    return false;
  }

 private:
  struct Found {
    fs::path path;
    std::string digest;
    bool is_whole;
  };
  using Group = std::vector<Found>;

  static bool has_name(const fs::path& path, const FileSigns& signs) {
    return std::ranges::any_of(signs.names, [name = path.filename().string()](const std::string& pattern) {
      return fits_pattern(pattern, name);
    });
  }

  const FileSigns* first_that_fits(const fs::path& path, const std::string& text, bool by_name) {
    const auto found = std::ranges::find_if(signs_, [&](const FileSigns& one) {
      return (by_name ? has_name(path, one) : !one.needs_name) && has_line(text, one.has) &&
             (one.lacks.empty() || !has_line(text, one.lacks));
    });
    return found == signs_.end() ? nullptr : &*found;
  }

  [[nodiscard]] std::string titles() const {
    std::vector<std::string> all;
    for (const FileSigns& signs : signs_) {
      if (!std::ranges::contains(all, signs.title)) all.push_back(signs.title);
    }
    return fmt::format("{}", fmt::join(all, ", "));
  }

  Result<void> add(const fs::path& path, const std::string& text, const FileSigns& signs) {
    if (!seen_.insert(fs::absolute(path).lexically_normal()).second) return {};
    // It refuses a template. Alert rules have templates of their own.
    const bool is_of_server = std::ranges::contains(signs.component->files.kinds, signs.kind);
    TeamFile file{.component = signs.component->name, .kind = is_of_server ? signs.kind : "", .path = path};
    CHAMBER_CHECK(load_team_file("", file));
    const bool is_whole = (signs.whole.empty() || has_line(text, signs.whole)) &&
                          !std::ranges::contains(signs.parts, path.filename().string());
    groups_[signs.kind].push_back({path, file.sha256, is_whole});
    return {};
  }

  static std::string listed(const Group& group) {
    return fmt::format(
        "{}", fmt::join(group | std::views::transform([](const Found& one) { return one.path.string(); }), ", "));
  }

  static std::vector<fs::path> different_files(const Group& group) {
    std::set<std::string> digests;
    std::vector<fs::path> paths;
    for (const Found& one : group) {
      if (digests.insert(one.digest).second) paths.push_back(one.path);
    }
    return paths;
  }

  static Result<std::vector<fs::path>> paths_of_nodes(const FileSigns& signs, const Group& group) {
    std::vector<fs::path> paths;
    if (group.size() == 1 || std::ranges::all_of(group, &Found::is_whole)) {
      paths.append_range(group | std::views::transform(&Found::path));
    } else if (signs.component->files.takes_directory) {
      paths = CHAMBER_TRY(directories_of(signs, group));
    } else {
      return fail(ErrorKind::kInput, "{} are not each the whole file of a node; name one, or one for each node",
                  listed(group));
    }
    if (paths.size() <= kMostFilesOfKind) return paths;
    return fail(ErrorKind::kInput, "{} are the files of more than {} nodes; name those of one cluster", listed(group),
                kMostFilesOfKind);
  }

  // The server loads a configuration in several parts as a directory, so that must have nothing else.
  static Result<std::vector<fs::path>> directories_of(const FileSigns& signs, const Group& group) {
    std::map<fs::path, Group> parts;
    for (const Found& one : group) parts[one.path.has_parent_path() ? one.path.parent_path() : "."].push_back(one);
    for (const auto& [directory, files] : parts) {
      std::error_code error;
      const auto loaded = std::ranges::count_if(fs::directory_iterator(directory, error),
                                                [&](const auto& entry) { return has_name(entry.path(), signs); });
      if (loaded == std::ssize(files) && std::ranges::count_if(files, &Found::is_whole) == 1) continue;
      return fail(ErrorKind::kInput,
                  "{} look like parts of one configuration; put the parts of each node into a directory without "
                  "other files named {}",
                  listed(group), fmt::join(signs.names, " or "));
    }
    return std::ranges::to<std::vector>(parts | std::views::keys);
  }

  std::vector<FileSigns> signs_;
  std::map<std::string, std::regex> patterns_;
  std::map<std::string, Group> groups_;  // by kind
  std::set<fs::path> seen_;
  std::vector<std::string> skipped_;
};

constexpr const char* kAboutOwnFiles = "Our servers, with their own configuration files.";

}  // namespace

Environment RecognisedFiles::environment() const {
  const document::Source source = document::Source::said("your files");
  Environment all{.about = {kAboutOwnFiles, source}, .profile = {}, .settings = document::Node::map(source)};
  for (const FilesOfKind& one : kinds) {
    if (!one.is_setting) {
      for (const fs::path& path : one.paths) all.files[one.kind].push_back({path, source});
      continue;
    }
    document::Node list = document::Node::map(source);
    list.kind = document::Node::Kind::kList;
    for (const fs::path& path : one.paths) list.items.push_back(document::Node::scalar(path, source));
    all.settings.entries.push_back({one.component, source, document::Node::map(source)});
    all.settings.entries.back().value.entries.push_back({one.kind, source, std::move(list)});
  }
  return all;
}

std::vector<std::string> RecognisedFiles::lines_for(const fs::path& project) const {
  namespace rendering = kubernetes::rendering;
  const auto written = [](const FilesOfKind& one, const fs::path& from) {
    std::vector<std::string> paths;
    for (const fs::path& path : one.paths) {
      const fs::path whole = fs::absolute(path);
      paths.push_back(
          rendering::path_from(rendering::resolved(from), rendering::resolved(whole.parent_path()) / whole.filename()));
    }
    return paths.size() == 1 ? paths.front() : fmt::format("[{}]", fmt::join(paths, ", "));
  };
  std::vector<std::string> lines{fmt::format("about: {}", kAboutOwnFiles)};
  for (const bool settings : {false, true}) {
    if (std::ranges::contains(kinds, settings, &FilesOfKind::is_setting))
      lines.emplace_back(settings ? "settings:" : "files:");
    for (const FilesOfKind& one : kinds) {
      if (one.is_setting != settings) continue;
      lines.push_back(settings
                          ? fmt::format("  {}: {{{}: {}}}", one.component, one.kind, written(one, project / "matrix"))
                          : fmt::format("  {}: {}", one.kind, written(one, (project / "..").lexically_normal())));
    }
  }
  return lines;
}

Result<RecognisedFiles> recognise_files(const std::vector<fs::path>& named) {
  Recognition recognition(CHAMBER_TRY(all_file_signs()));
  for (const fs::path& path : named) {
    std::error_code reported_by_read;
    CHAMBER_CHECK(fs::is_directory(path, reported_by_read) ? recognition.add_directory(path)
                                                           : recognition.add_file(path));
  }
  return recognition.result();
}

Result<bool> holds_manifests(const fs::path& directory) {
  Recognition lines({});
  return std::ranges::any_of(CHAMBER_TRY(files_to_recognise(directory)), [&](const fs::path& path) {
    if (path.filename().string().starts_with("helmfile.")) return true;
    if (!document::is_yaml_name(path)) return false;
    const std::string text = document::read_text(path).value_or("");
    return path.stem() == "Chart" || path.stem() == "kustomization" || path.stem().string().contains("values") ||
           (lines.has_line(text, R"((^|[{,] *)apiVersion:)") &&
            lines.has_line(text, R"((^|[{,] *)kind:\s*(?!["']?PrometheusRule)\S)"));
  });
}

}  // namespace chamber::matrix
