#include "harness/session/platform/releases.h"

#include <algorithm>
#include <cctype>
#include <ranges>

#include "fixtures/kubernetes/api/fields.h"
#include "fixtures/kubernetes/discovery/charts.h"
#include "fixtures/kubernetes/discovery/forecast.h"
#include "fixtures/kubernetes/discovery/inventory.h"
#include "fixtures/registry/registry.h"
#include "harness/net/auth/base64.h"

namespace chamber {
namespace {

using nlohmann::json;

// The objects of one source, with those that its operator will make.
struct ReleaseContents {
  std::vector<json> objects;
  Releases::Names words;    // see add_words_in()
  Releases::Names groups;   // of the API
  Releases::Names defines;  // groups, by its CRDs
  Releases::Names webhooks;
};

bool share_a_name(const Releases::Names& one, const Releases::Names& other) {
  return std::ranges::any_of(one, [&](const std::string& name) { return other.contains(name); });
}

// "db-rw.db.svc:5432" gives "db-rw.db.svc", "db-rw.db", "db-rw" and "5432". "db:5432" also gives "db:".
void add_words_in(std::string_view text, Releases::Names& words) {
  const auto is_of_name = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '.';
  };
  for (std::size_t start = 0, end = 0; start < text.size(); start = ++end) {
    while (end < text.size() && is_of_name(text[end])) ++end;
    const std::string_view word = text.substr(start, end - start);
    const std::size_t dot = word.find('.');
    words.emplace(word);
    if (text.substr(end).starts_with(':')) words.emplace(text.substr(start, end - start + 1));
    if (dot == std::string_view::npos) continue;
    words.emplace(word.substr(0, dot));
    words.emplace(word.substr(0, word.find('.', dot + 1)));
  }
}

void add_words_of(const json& value, Releases::Names& words) {
  if (value.is_string()) add_words_in(value.get_ref<const std::string&>(), words);
  if (!value.is_structured()) return;
  for (const auto& member : value.items()) {
    if (value.is_object()) add_words_in(member.key(), words);
    add_words_of(member.value(), words);
  }
}

void note_manifest(const json& object, ReleaseContents& contents) {
  namespace fields = kubernetes::fields;
  const std::string kind = fields::text(object, "/kind");
  contents.groups.insert(fields::group_of(object));
  if (kind == "CustomResourceDefinition") {
    contents.defines.insert(fields::text(object, "/spec/group"));
    return;
  }
  for (const json& webhook : fields::list(object, "/webhooks"))
    contents.webhooks.insert(fields::text(webhook, "/name"));
  add_words_of(object, contents.words);
  if (kind != "Secret") return;
  for (const auto& entry : fields::entries(object, "/data"))
    add_words_in(base64_decode(fields::text(entry.second, "")).value_or(""), contents.words);
}

// A bare word may be anything, such as the name of a database. It counts for a Service only if that comes first.
bool refers_to(const ReleaseContents& user, const Releases::Names& spaces, const json& object, bool is_earlier) {
  const std::string kind = kubernetes::fields::text(object, "/kind");
  const std::string name = kubernetes::name_of(object);
  const bool is_data = kind == "Secret" || kind == "ConfigMap";
  const bool is_address = kind == "Service" || !kubernetes::fields::is_built_in(object);
  if (name.empty() || (!is_data && !is_address)) return false;
  if (is_address && user.words.contains(name + "." + kubernetes::space_of(object))) return true;
  return spaces.contains(kubernetes::space_of(object)) &&
         user.words.contains(is_data || is_earlier ? name : name + ":");
}

void note_objects(const ReleaseContents& contents, Releases::Release& release) {
  for (const json& object : contents.objects) {
    const std::string kind = kubernetes::fields::text(object, "/kind");
    const bool has_pods = kind == "Pod" || kind == "Job" || kind == "CronJob" || kind == "DaemonSet";
    const std::string space = kind == "Namespace" ? kubernetes::name_of(object) : kubernetes::space_of(object);
    release.namespaces.insert(space);
    if (has_pods && !release.is_added) release.pod_namespaces.insert(space);
  }
}

void note_components(const std::vector<FoundComponent>& all, const ReleaseContents& contents,
                     Releases::Release& release, bool& serves_identity) {
  for (const FoundComponent& found : all) {
    const auto is_its_pod = [&](const json& object) {
      return !found.pods.empty() &&
             kubernetes::full_name(object) ==
                 fmt::format("Pod {}/{}", found.pods.front().name_space, found.pods.front().name);
    };
    if (release.is_added || std::ranges::none_of(contents.objects, is_its_pod)) continue;
    const Definition& definition = *find_definition(definitions(), found.component);
    if (!definition.part_of.empty()) {
      release.operated.insert(definition.part_of);
    } else if (!found.is_controller && !definition.adoption->is_accessory) {
      release.components.insert(found.component);
    }
    serves_identity = serves_identity || found.serves_identity;
  }
}

}  // namespace

Releases::Releases(const std::vector<kubernetes::RenderedSource>& sources, const kubernetes::Hints& hints)
    : releases_(sources.size()) {
  kubernetes::Forecast forecast{known_components().recognisers};
  forecast.inventory.is_forecast = true;
  std::vector<ReleaseContents> contents(sources.size());
  for (std::size_t i = 0; i < sources.size(); ++i) {
    const auto before = std::ssize(forecast.inventory.objects);
    is_known_ =
        is_known_ && sources[i].is_rendered && forecast.add_objects(sources[i].manifests, sources[i].name_space);
    contents[i].objects.assign(forecast.inventory.objects.begin() + before, forecast.inventory.objects.end());
    for (const kubernetes::Manifest& manifest : sources[i].manifests) note_manifest(manifest.object, contents[i]);
    releases_[i].is_added = sources[i].origin.empty();
    if (!sources[i].name_space.empty()) releases_[i].namespaces.insert(sources[i].name_space);
    note_objects(contents[i], releases_[i]);
  }
  std::vector<FoundComponent> found;
  try {
    found = kubernetes::recognise(forecast.inventory, forecast.known, hints);
  } catch (const json::exception&) {
    is_known_ = false;  // the API server reports the mistake better
  }
  Indices databases_of_identity;
  for (std::size_t i = 0; i < sources.size(); ++i) {
    bool serves_identity = false;
    note_components(found, contents[i], releases_[i], serves_identity);
    if (serves_identity) databases_of_identity.insert(i);
  }
  for (const auto [i, other] : std::views::cartesian_product(all(), all())) {
    Release& release = releases_[i];
    const Release& used = releases_[other];
    const auto is_named = [&](const json& one) { return refers_to(contents[i], release.namespaces, one, other < i); };
    const bool uses =
        share_a_name(contents[i].groups, contents[other].defines) ||
        share_a_name(contents[other].webhooks, contents[i].words) || share_a_name(release.components, used.operated) ||
        (databases_of_identity.contains(other) && release.components.contains("identity")) ||  // house: its
        std::ranges::any_of(contents[other].objects, is_named);
    if (uses && other != i && !release.is_added) release.uses.insert(other);
    // Nobody knows whom an unknown operator, an admission webhook or a set of plain objects is for.
    const bool is_for_all =
        used.components.empty() && used.operated.empty() &&
        (used.pod_namespaces.empty() || !contents[other].defines.empty() || !contents[other].webhooks.empty());
    if (other < i &&
        (uses || is_for_all || !is_known_ || release.is_added || share_a_name(release.namespaces, used.namespaces) ||
         std::ranges::contains(sources[i].after, sources[other].about)))
      release.after.insert(other);
  }
}

Releases::Indices Releases::all() const {
  return std::ranges::to<Indices>(std::views::iota(std::size_t{0}, releases_.size()));
}

Releases::Indices Releases::with_used(Indices some) const {
  for (std::size_t before = 0; before != some.size();) {
    before = some.size();
    for (const std::size_t i : Indices(some)) some.insert_range(releases_[i].uses);
  }
  return some;
}

Releases::Indices Releases::needed_by(const Names& components) const {
  if (!is_known_) return all();
  const auto is_of_any = [&](std::size_t i) {
    return !releases_[i].components.empty() || !releases_[i].operated.empty();
  };
  const auto is_of_these = [&](std::size_t i) {
    return share_a_name(releases_[i].components, components) || share_a_name(releases_[i].operated, components);
  };
  Indices needed;
  for (const std::size_t i : all()) {
    // Another source, such as an unsealer or a pooler, goes with the components that it uses.
    const Indices serves = is_of_any(i) ? Indices{i} : with_used({i});
    if (std::ranges::any_of(serves, is_of_these) || std::ranges::none_of(serves, is_of_any)) needed.insert(i);
  }
  return with_used(std::move(needed));
}

std::vector<kind::InstallStep> Releases::steps_for(const Indices& wanted) const {
  std::vector<kind::InstallStep> steps;
  for (const std::size_t i : wanted) {
    steps.push_back({.source = i});
    std::ranges::set_intersection(releases_[i].after, wanted, std::back_inserter(steps.back().after));
  }
  return steps;
}

Releases::Names Releases::namespaces_of(const std::string& component) const {
  Names spaces;
  for (const Release& release : releases_) {
    if (release.components.contains(component)) spaces.insert_range(release.pod_namespaces);
  }
  return spaces;
}

Releases::Removal Releases::removal_of(Names namespaces, const Indices& installed) const {
  Removal removal{.namespaces = std::move(namespaces)};
  const auto is_gone = [&](std::size_t i) { return removal.gone.contains(i); };
  for (bool has_grown = true; std::exchange(has_grown, false);) {
    for (const std::size_t i : installed) {
      const Release& release = releases_[i];
      if (is_gone(i) || release.pod_namespaces.empty()) continue;
      if (!share_a_name(release.pod_namespaces, removal.namespaces) && std::ranges::none_of(with_used({i}), is_gone))
        continue;
      removal.gone.insert(i);
      removal.namespaces.insert_range(release.pod_namespaces);
      removal.components.insert_range(release.components);
      has_grown = true;
    }
  }
  for (const std::size_t i : installed) {
    if (!is_gone(i) && share_a_name(releases_[i].namespaces, removal.namespaces)) removal.damaged.insert(i);
  }
  const auto stays = [](const std::string& name) { return name == "default" || name.starts_with("kube-"); };
  removal.is_possible = is_known_ && !removal.namespaces.empty() && std::ranges::none_of(removal.namespaces, stays);
  return removal;
}

}  // namespace chamber
