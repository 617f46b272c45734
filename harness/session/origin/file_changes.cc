#include "harness/session/origin/file_changes.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "fixtures/platform/files/file_node.h"
#include "harness/cell/target_list.h"
#include "harness/net/auth/masking.h"
#include "reports/answer/observations.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

std::string short_key_of(const FileKey& key) {
  constexpr std::size_t kLongest = 24;
  return key.key.size() <= kLongest ? key.key : key.key.substr(key.key.rfind('.') + 1);
}

// Without its text. A key that chamber added belongs to the first file of its kind.
SetupDifference place_of_change(const TeamHosts& team, const FileKey& key) {
  const auto own = std::ranges::find(team.files, key.source.file(), &TeamFile::path);
  const TeamFile* const file = own != team.files.end() ? &*own : team.file(key.kind);
  if (file == nullptr) return {key.kind, "", "", true};
  const bool has_line = own != team.files.end() && key.change == ChangeClass::kWarning;
  return {has_line ? key.source.text() : file->path, "", file->component, key.change >= ChangeClass::kAssumed};
}

std::string sentence_of_changes(const std::vector<const FileKey*>& keys) {
  const FileKey& first = *keys.front();
  if (first.change < ChangeClass::kAssumed) return "names, addresses, paths, secrets and logging are the cell's";
  std::map<std::string, std::set<std::string>> by_verb;
  for (const FileKey* const key : keys) {
    if (key->key.empty()) continue;
    const bool is_told = key->use == FileKey::Use::kNoted || key->change == ChangeClass::kAssumed;
    const bool is_added = key->use == FileKey::Use::kAdded;
    const char* const verb = is_told ? "" : key->is_removed ? "left out" : is_added ? "added" : "changed";
    by_verb[verb].insert(short_key_of(*key) +
                         (key->value.empty() ? "" : (is_added || is_told ? " = " : " to ") + key->value));
  }
  std::vector<std::string> parts;
  for (const auto& [verb, names] : by_verb) {
    const std::string list = spoken_list({names.begin(), names.end()});
    parts.push_back(verb.empty() ? list : fmt::format("chamber {} {}", verb, list));
  }
  if (first.change == ChangeClass::kAssumed)
    return parts.empty() ? "assumed: " + first.why : fmt::format("assumed for {} ({})", parts.front(), first.why);
  if (parts.empty()) return first.why;
  if (by_verb.size() == 1 && by_verb.contains("")) return fmt::format("{}: {}", parts.front(), first.why);
  return fmt::format("{} ({})", fmt::join(parts, "; "), first.why);
}

std::string change_of_count(const TeamHosts& team, const std::string& component,
                            const std::map<std::string, std::int64_t>& nodes) {
  const std::int64_t count = nodes.at(component);
  if (const auto beside = team.beside.find(component); beside != team.beside.end() && nodes.contains(beside->second)) {
    const std::int64_t hosts = nodes.at(beside->second);
    return hosts == count
               ? ""
               : fmt::format("assumed: your files have a member on each {} host, which makes {}, and the cell has {}",
                             beside->second, hosts, count);
  }
  const int listed = team.count(component, 0);
  const int files = team.listed_files(component);
  const std::string reuse = files > 0 && count > files ? "; the further nodes got the last file of your list" : "";
  if (listed > 0 && (listed != count || !reuse.empty()))
    return fmt::format("your files have {} node{}, and the cell has {}{}", listed, listed == 1 ? "" : "s", count,
                       reuse);
  const language::ComponentSpec* const spec = language::standard_vocabulary().component(component);
  if (listed > 0 || !team.configures(component) || spec == nullptr || spec->production < 2) return "";
  return fmt::format("assumed to have {} node{}, as the scenario or a setting says, because your files give no number",
                     count, count == 1 ? "" : "s");
}

}  // namespace

std::vector<SetupDifference> changes_to_files(const TeamHosts& team, const std::vector<FileKey>& keys) {
  // Warnings come first, then differences, then assumptions.
  std::map<std::tuple<ChangeClass, std::string, std::string>, std::vector<const FileKey*>, std::greater<>> groups;
  for (const FileKey& key : keys) {
    if (key.use == FileKey::Use::kAsWritten || key.use == FileKey::Use::kUnsupported || key.why.empty()) continue;
    groups[{std::max(key.change, ChangeClass::kRenamed), place_of_change(team, key).source,
            key.change < ChangeClass::kAssumed ? "" : key.why}]
        .push_back(&key);
  }
  std::vector<SetupDifference> all;
  for (const auto& [group, its_keys] : groups) {
    SetupDifference& one = all.emplace_back(place_of_change(team, *its_keys.front()));
    one.text = masked(sentence_of_changes(its_keys));
    if (its_keys.front()->change != ChangeClass::kWarning) continue;
    one.warning = one.text;
    one.text.insert(0, "warning: ");
  }
  return all;
}

std::vector<SetupDifference> changes_to_hosts(const TeamHosts& team, const std::map<std::string, std::int64_t>& nodes) {
  const auto is_in_cell = [&](const std::string& node) {
    const auto count = nodes.find(component_named_by(node));
    return count != nodes.end() && index_of_node(node) < count->second;
  };
  std::vector<SetupDifference> all;
  const auto add = [&](const std::string& component, std::string text) {
    if (!text.empty()) all.push_back({component, std::move(text), component, true});
  };
  for (const auto& [component, count] : nodes) add(component, change_of_count(team, component, nodes));
  for (const auto& [host, node] : team.guessed) {
    if (is_in_cell(node))
      add(component_named_by(node),
          fmt::format("assumed: {} is {}, which your other files call otherwise", host, node));
  }
  return all;
}

}  // namespace chamber
