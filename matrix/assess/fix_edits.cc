#include "matrix/assess/fix_edits.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <functional>
#include <ranges>

#include "fixtures/components/loadbalancer/haproxy_edit.h"      // house: its file has a syntax of its own
#include "fixtures/components/postgres/files/postgres_trees.h"  // house: it knows the two kinds of Patroni's files
#include "fixtures/platform/files/file_edit.h"
#include "fixtures/platform/files/file_formats.h"
#include "harness/base/text.h"
#include "harness/document/parse.h"

namespace chamber::matrix {
namespace {

namespace fs = std::filesystem;

struct KeyPlace {
  std::string rollout;  // empty: this file is not the one
  std::string words = {};
  std::function<Result<void>(EditedText&)> edit = {};
  std::string backend = {};
};

// Each gets the files of one node. `file` is null if the team has given none of that kind.
Result<KeyPlace> place_in_patroni(const FixChange& change, const TeamHosts& team, const TeamFile* file) {
  PostgresTrees trees = CHAMBER_TRY(PostgresTrees::read(team));
  // A parameter of the node's own file overrides that of the dynamic configuration.
  const bool is_local = trees.is_of_node && change.key.contains('.') && trees.patroni.find(change.key) != nullptr;
  // A node without `bootstrap` never makes a new, empty cluster, and that must stay so.
  if (trees.is_of_node && !is_local && !trees.has_bootstrap) return KeyPlace{"dynamic"};
  const std::string key = (trees.is_of_node && !is_local ? "bootstrap.dcs." : "") + change.key;
  return KeyPlace{is_local ? "local" : "dynamic",
                  fmt::format("`{}: {}`{}", key, change.value, file == nullptr ? " under `bootstrap.dcs`" : ""),
                  [=](EditedText& text) { return set_yaml_key(text, text::split(key, '.'), change.value); }};
}

// A node may have a directory of files, and `backend` is the older name of `storage`.
Result<KeyPlace> place_in_vault(const FixChange& change, const TeamHosts& /*team*/, const TeamFile* file) {
  std::vector<std::string> path = text::split(change.key, '.');
  if (file != nullptr) {
    FileNode root = CHAMBER_TRY(read_hcl_file(*file));
    if (root.find(path.at(0)) == nullptr) path.at(0) = "backend";
    if (root.find(path.at(0)) == nullptr) return KeyPlace();
  }
  return KeyPlace{"restart",
                  fmt::format("`{} = {}` in the block `{} \"{}\"`", path.at(2), change.value, path[0], path[1]),
                  [=](EditedText& text) { return set_hcl_key(text, path, change.value); }};
}

Result<KeyPlace> place_in_haproxy(const FixChange& change, const TeamHosts& team, const TeamFile* file) {
  const std::string backend = file == nullptr ? "" : CHAMBER_TRY(backend_of_primary(team));
  if (backend.empty()) return KeyPlace();
  return KeyPlace{"reload", fmt::format("`{} {}` for each server of `{}`", change.key, change.value, backend),
                  [=](EditedText& text) { return set_server_option(text, backend, change.key, change.value); },
                  backend};
}

struct FileSyntax {
  std::string_view kind;
  std::string_view sign;  // between a key and its value
  Result<KeyPlace> (*place)(const FixChange&, const TeamHosts&, const TeamFile*);
};
constexpr auto kFileSyntaxes = std::to_array<FileSyntax>({{"patroni", ": ", place_in_patroni},
                                                          {"vault", " = ", place_in_vault},  // house: a kind of file
                                                          {"haproxy", " ", place_in_haproxy}});

// git follows no link, and leaves its directory for no patch.
fs::path real_path_of(const fs::path& path) {
  std::error_code problem;
  return fs::weakly_canonical(fs::absolute(path, problem), problem);
}

fs::path directory_above(const std::vector<fs::path>& files) {
  const auto has_all = [&](const fs::path& directory) {
    return std::ranges::all_of(
        files, [&](const fs::path& file) { return std::ranges::mismatch(directory, file).in1 == directory.end(); });
  };
  fs::path directory = real_path_of(".");
  if (has_all(directory)) return directory;
  for (directory = files.front().parent_path(); !has_all(directory);) directory = directory.parent_path();
  return directory;
}

Result<void> add_to_patch(const TeamFile& file, const fs::path& path, const std::vector<KeyPlace>& places,
                          FixEdits& edits) {
  EditedText text(CHAMBER_TRY(document::read_bytes(path)));
  if (text.text() != file.content) return fail(ErrorKind::kInput, "it has an unusual encoding or line ends");
  // Each new key becomes the first of its map.
  for (const KeyPlace& place : places | std::views::reverse) CHAMBER_CHECK(place.edit(text));
  const std::vector<std::size_t> lines = text.changed_lines();
  if (lines.empty()) return {};
  edits.patch += CHAMBER_TRY(text.patch(path.lexically_relative(edits.directory)));
  edits.patched.push_back(fmt::format("{}:{}", file.path, lines.front()));
  return {};
}

}  // namespace

Result<FixEdits> edits_for(const CandidateFix& fix, const std::vector<FixChange>& changes, const TeamHosts& team,
                           const fs::path& project) {
  const auto* const syntax = std::ranges::find(kFileSyntaxes, fix.file, &FileSyntax::kind);
  if (syntax == kFileSyntaxes.end())
    return fail(ErrorKind::kHarness, "no fix can edit a file of the kind {}", fix.file);
  FixEdits edits;
  for (const FixChange& change : changes) {
    edits.title += fmt::format("{}{}{}{}", edits.title.empty() ? "" : ", ",
                               change.key.substr(change.key.rfind('.') + 1), syntax->sign, change.value);
  }
  std::vector<const TeamFile*> files;
  std::vector<fs::path> paths;
  for (const TeamFile& file : team.files) {
    if (file.kind != fix.file || std::ranges::contains(paths, real_path_of(project / file.path))) continue;
    files.push_back(&file);
    paths.push_back(real_path_of(project / file.path));
  }
  edits.directory = directory_above(paths);
  if (files.empty()) files.push_back(nullptr);
  for (const auto& [index, file] : std::views::enumerate(files)) {
    const TeamHosts own =
        team.of_node(fmt::format("{}-{}", fix.component, file == nullptr ? 0 : std::max(0, file->node)));
    std::vector<KeyPlace> places;
    for (const FixChange& change : changes) {
      KeyPlace place = CHAMBER_TRY(syntax->place(change, own, file));
      if (place.rollout.empty()) continue;
      std::vector<FixChange>& made = edits.rollouts[place.rollout];
      if (!std::ranges::contains(made, change.key, &FixChange::key)) made.push_back(change);
      if (edits.backend.empty()) edits.backend = place.backend;
      if (place.edit) places.push_back(std::move(place));
    }
    if (places.empty()) continue;
    const std::string words = fmt::to_string(fmt::join(places | std::views::transform(&KeyPlace::words), " and "));
    if (file == nullptr) {
      edits.described.push_back(fmt::format("In the file of each node, write {}.", words));
    } else if (const auto added = add_to_patch(*file, paths.at(static_cast<std::size_t>(index)), places, edits);
               !added) {
      edits.described.push_back(
          fmt::format("In {}, write {}. It has no patch, because {}.", file->path, words, added.error()));
    }
  }
  if (edits.directory == real_path_of(".")) edits.directory.clear();
  return edits;
}

}  // namespace chamber::matrix
