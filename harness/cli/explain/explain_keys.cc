// The keys of the files that users write, from their schemas.
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>

#include "fixtures/registry/services.h"
#include "harness/base/home.h"
#include "harness/cli/explain/explanation.h"
#include "harness/cli/explain/schemas.h"
#include "harness/document/parse.h"
#include "harness/document/shape.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

struct SchemaKey {
  std::string path;   // "faults[].rebuild_within"
  std::string owner;  // the kind of list entry that has it: "wipe"
  const document::Json* schema;

  [[nodiscard]] std::string name() const { return path.substr(path.rfind('.') + 1); }
  [[nodiscard]] std::string doc() const {
    if (schema->contains("const")) return "The kind of this entry.";
    const bool is_bare_list =
        !schema->contains("description") && schema->contains("items") && schema->at("items").is_object();
    return (is_bare_list ? schema->at("items") : *schema).value("description", "");
  }
};

class SchemaKeys {
 public:
  explicit SchemaKeys(const document::Json& root) : root_(root) { visit(root, "", "", 0); }

  [[nodiscard]] const std::vector<SchemaKey>& all() const { return keys_; }

  // The values that a key can have, if they have names.
  [[nodiscard]] std::vector<const document::Json*> choices(const document::Json& schema) const {
    std::vector<const document::Json*> found;
    for (const document::Json* const form : forms_of(schema)) {
      if (form->contains("const")) found.push_back(form);
      std::ranges::copy(choices(*form), std::back_inserter(found));
    }
    return found;
  }

 private:
  [[nodiscard]] std::vector<const document::Json*> forms_of(const document::Json& schema) const {
    std::vector<const document::Json*> forms;
    if (!schema.is_object()) return forms;
    if (const std::string name = schema.value("$ref", ""); !name.empty())
      forms.push_back(&root_.at("$defs").at(name.substr(name.rfind('/') + 1)));
    for (const char* const list : {"anyOf", "oneOf"}) {
      if (!schema.contains(list)) continue;
      for (const document::Json& form : schema.at(list)) forms.push_back(&form);
    }
    return forms;
  }

  // {do: kill, …} is named by a constant, and {outage: …} by its first key.
  static std::string kind_of_entry(const document::Json& entry) {
    if (!entry.contains("properties") || entry.at("properties").empty()) return {};
    for (const document::Json& key : entry.at("properties")) {
      if (key.contains("const") && key.at("const").is_string()) return key.at("const");
    }
    return entry.at("properties").begin().key();
  }

  void visit(const document::Json& schema, const std::string& path, const std::string& owner, int depth) {
    constexpr int kDeepest = 16;
    if (!schema.is_object() || depth > kDeepest) return;
    const bool has_kinds = path.ends_with("[]") && schema.contains("oneOf");
    for (const document::Json* const form : forms_of(schema))
      visit(*form, path, has_kinds ? kind_of_entry(*form) : owner, depth + 1);
    if (schema.contains("items")) visit(schema.at("items"), path + "[]", owner, depth + 1);
    if (schema.contains("additionalProperties"))
      visit(schema.at("additionalProperties"), path + ".NAME", owner, depth + 1);
    if (!schema.contains("properties")) return;
    for (const auto& [key, child] : schema.at("properties").items()) {
      const std::string below = path.empty() ? key : fmt::format("{}.{}", path, key);
      if (child.is_object()) keys_.push_back({below, owner, &child});
      visit(child, below, owner, depth + 1);
    }
  }

  const document::Json& root_;
  std::vector<SchemaKey> keys_;
};

struct KeyFile {
  const char* schema;
  const char* name;
  const char* examples;  // the built-in directory that has such files; empty: none has
};

constexpr std::array kKeyFiles{KeyFile{"scenario", "a scenario", "scenarios"},
                               KeyFile{"matrix", "a matrix", "matrix"},
                               KeyFile{"environments", "environments.yaml", "matrix"},
                               KeyFile{"gate", "a gate", "ci"},
                               KeyFile{"service", "a service file", ""},
                               KeyFile{"platform", "a platform file", ""},
                               KeyFile{"attach", "an attach file", ""}};

// Generating a schema takes longer than all the rest. Only a team's services make it differ from the installed one.
Result<std::string> schema_of_keys(const KeyFile& file) {
  if (!services_in_use().empty()) return schema_text(file.schema);
  return document::read_text(home_folder() / fmt::format("harness/schemas/{}.json", file.schema), {.bytes = 16 << 20});
}

std::string yaml_value_text(const document::Json& value) {
  return value.is_string() ? value.get<std::string>() : value.dump();
}

// "faults[0].for" is "faults.for".
std::string without_indexes(std::string path) {
  for (std::size_t at = path.find('['); at != std::string::npos; at = path.find('['))
    path.erase(at, std::min(path.find(']', at), path.size()) - at + 1);
  return path;
}

std::string first_few(const std::set<std::string>& names) {
  constexpr std::size_t kShown = 6;
  if (names.size() <= kShown) return fmt::to_string(fmt::join(names, ", "));
  return fmt::format("{} and {} more", fmt::join(names.begin(), std::next(names.begin(), kShown), ", "),
                     names.size() - kShown);
}

// On one line. A list of maps has only its first entry.
std::string flow_text(const document::Node& node) {
  using Kind = document::Node::Kind;
  if (node.kind == Kind::kScalar) {
    const bool is_plain = !node.quoted && node.text.find_first_of(",[]{}#:\n") == std::string::npos;
    return is_plain ? node.text
                    : document::Json(node.text).dump(-1, ' ', false, document::Json::error_handler_t::replace);
  }
  std::vector<std::string> parts;
  for (const document::Entry& entry : node.entries) parts.push_back(entry.key + ": " + flow_text(entry.value));
  for (const document::Node& item : node.items) {
    if (parts.empty() || item.kind != Kind::kMap) parts.push_back(flow_text(item));
  }
  return node.kind == Kind::kList ? fmt::format("[{}]", fmt::join(parts, ", "))
                                  : fmt::format("{{{}}}", fmt::join(parts, ", "));
}

// The values that the built-in files of one kind have, by the key's whole path. It reads them when first asked.
class KeyExamples {
 public:
  KeyExamples(const KeyFile& file, const document::Json& schema) : file_(file), schema_(schema) {}

  // Empty if no file has one of these keys.
  [[nodiscard]] std::string shortest(const std::vector<const SchemaKey*>& keys) {
    if (!roots_) roots_ = read_files();
    std::string best;
    for (const auto& [path, root] : *roots_) {
      for (const SchemaKey* const key : keys) {
        std::vector<const document::Node*> values;
        find(root, "." + key->path, key->owner, key->owner.empty(), values);
        for (const document::Node* const value : values) {
          std::string text = fmt::format("{}: {}  # from {}", key->name(), flow_text(*value), path.stem().string());
          if (best.empty() || text.size() < best.size()) best = std::move(text);
        }
      }
    }
    return best;
  }

 private:
  using Roots = std::map<std::filesystem::path, document::Node>;

  [[nodiscard]] Roots read_files() const {
    Roots roots;
    if (*file_.examples == '\0') return roots;
    std::error_code missing;  // an installation without examples still explains
    for (const auto& entry : std::filesystem::recursive_directory_iterator(home_folder() / file_.examples, missing)) {
      if (entry.path().extension() != ".yaml") continue;
      const auto text = document::read_text(entry.path());
      document::Mistakes mistakes;
      auto root = text ? document::parse(*text, entry.path().string(), mistakes) : std::nullopt;
      // The directory has other kinds of files, too.
      const auto is_known = [this](const document::Entry& one) { return schema_.at("properties").contains(one.key); };
      if (root && std::ranges::all_of(root->entries, is_known)) roots.emplace(entry.path(), *std::move(root));
    }
    return roots;
  }

  // `path` is the rest of a key's path, such as "[].for". A value counts only inside a list entry of the kind `owner`.
  static void find(const document::Node& node, std::string_view path, const std::string& owner, bool is_owned,
                   std::vector<const document::Node*>& values) {
    if (path.empty()) {
      const bool has_value = !node.text.empty() || !node.items.empty() || !node.entries.empty();
      if (is_owned && has_value) values.push_back(&node);
    } else if (path.starts_with("[]")) {
      const auto names_owner = [&owner](const document::Entry& one) {
        return one.key == owner || one.value.text == owner;
      };
      for (const document::Node& item : node.items)
        find(item, path.substr(2), owner, is_owned || std::ranges::any_of(item.entries, names_owner), values);
    } else {
      const std::size_t end = std::min(path.size(), path.find_first_of(".[", 1));
      const std::string_view key = path.substr(1, end - 1);
      for (const document::Entry& entry : node.entries) {
        if (key == "NAME" || key == entry.key) find(entry.value, path.substr(end), owner, is_owned, values);
      }
    }
  }

  const KeyFile& file_;
  const document::Json& schema_;
  std::optional<Roots> roots_;
};

// The schema has only the defaults of the fast tuning.
bool is_set_by_upstream_tuning(const SchemaKey& key) {
  const language::Vocabulary& vocabulary = language::standard_vocabulary();
  for (const language::ComponentSpec& component : vocabulary.components) {
    if (key.path != fmt::format("stack.{}.{}", component.name, key.name())) continue;
    const auto upstream = vocabulary.upstream_settings(component);
    return upstream.has_value() && upstream->find(key.name()) != nullptr;
  }
  return false;
}

// `same` are keys with one name and one description.
Explanation explain_same_keys(const std::vector<const SchemaKey*>& same, const SchemaKeys& keys, const KeyFile& file,
                              KeyExamples& examples) {
  constexpr std::size_t kMostChoices = 12;
  const SchemaKey& first = *same.front();
  const document::Json& schema = *first.schema;
  std::set<std::string> paths;
  std::set<std::string> owners;
  bool has_one_default = schema.contains("default");
  for (const SchemaKey* const key : same) {
    paths.insert(key->path);
    if (!key->owner.empty()) owners.insert(key->owner);
    has_one_default = has_one_default && key->schema->value("default", document::Json()) == schema.at("default");
  }
  const bool is_setting = first.path.starts_with("stack.");
  Explanation one{is_setting ? "setting" : fmt::format("key of {}:", file.name), first_few(paths), {first.doc()}};
  if (!owners.empty()) one.lines.push_back("in: " + first_few(owners));
  const std::vector<const document::Json*> choices = keys.choices(schema);
  for (std::size_t i = 0; choices.size() <= kMostChoices && i < choices.size(); ++i)
    one.lines.push_back(
        fmt::format("{:24} {}", yaml_value_text(choices[i]->at("const")), choices[i]->value("description", "")));
  std::string value = schema.contains("default") ? yaml_value_text(schema.at("default")) : "";
  if (has_one_default && !value.empty()) {
    one.lines.push_back("default: " + value);
    if (is_setting && is_set_by_upstream_tuning(first))
      one.lines.back() += " with `tuning: fast`; `tuning: upstream` uses upstream's default instead";
  }
  if (value.empty() && !choices.empty()) value = yaml_value_text(choices.front()->at("const"));
  const bool is_telling = !value.empty() && value != "{}" && value != "[]";
  if (is_setting) {
    one.example = fmt::format("--set {}={}", first.path, is_telling ? value : "VALUE");
  } else {
    // Not every name of a long list, such as the targets, is valid in every place.
    if (!is_telling || (!schema.contains("default") && choices.size() > kMostChoices))
      one.example = examples.shortest(same);
    if (is_telling && one.example.empty()) one.example = fmt::format("{}: {}", first.name(), value);
  }
  if (one.example.empty() && schema.contains("examples"))
    one.example = fmt::format("{}: {}", first.name(), yaml_value_text(schema.at("examples").front()));
  return one;
}

}  // namespace

Result<Explanations> explain_keys(const std::string& word, std::vector<std::string>& all_keys) {
  const std::string wanted = "." + without_indexes(word);
  Explanations all;
  for (const KeyFile& file : kKeyFiles) {
    const auto schema = document::Json::parse(CHAMBER_TRY(schema_of_keys(file)));
    const SchemaKeys keys(schema);
    std::vector<std::vector<const SchemaKey*>> groups;
    for (const SchemaKey& key : keys.all()) {
      if (key.doc().empty()) continue;
      all_keys.push_back(key.name());
      if (!("." + without_indexes(key.path)).ends_with(wanted)) continue;
      auto group = std::ranges::find_if(groups, [&](const auto& same) { return same.front()->doc() == key.doc(); });
      (group == groups.end() ? groups.emplace_back() : *group).push_back(&key);
    }
    KeyExamples examples(file, schema);
    for (const auto& same : groups) all.push_back(explain_same_keys(same, keys, file, examples));
  }
  return all;
}

}  // namespace chamber
