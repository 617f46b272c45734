#include "harness/session/platform/team_platform.h"

#include <nlohmann/json.hpp>

#include "harness/base/whole_file.h"
#include "harness/document/json_value.h"
#include "harness/document/parse.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

const document::Shape<TeamPlatform>& team_shape() {
  using T = TeamPlatform;
  static const document::Shape<T> shape =
      document::Object<T>("a platform that others made")
          .required("file", &T::file, document::any_text(), "")
          .required("components", &T::components, document::many(found_shape()), "")
          .required("remarks", &T::remarks, document::many(clue_shape()), "")
          .optional("kubernetes_nodes", &T::kubernetes_nodes, document::count<std::int64_t>(), "")
          .optional("kubernetes_zones", &T::kubernetes_zones, document::count<int>(), "")
          .optional("built_in", &T::built_in, document::texts(), "")
          .optional("path", &T::path, document::any_text(), "")
          .optional("monitoring", &T::monitoring, document::any_text(), "")
          .optional("chart_values", &T::chart_values, document::texts(), "")
          .optional("is_built_in", &T::is_built_in, document::flag(), "")
          .optional("changes", &T::changes, document::many(clue_shape()), "");
  return shape;
}

// Two deployments can have the same warning. The names of pods cannot be foreseen, but their namespace can.
std::string advice_key(const Clue& warning) {
  const std::string& object = warning.seen_in;
  return warning.fact + '\n' + (object.starts_with("Pod ") ? object.substr(0, object.find('/')) : object);
}

}  // namespace

void add_advice(const Clue& plain, const Clue& reworded, std::map<std::string, Clue>& advice) {
  // Only the deployment that is tested has weaknesses.
  if (reworded.weakness || !advice.contains(advice_key(plain))) advice.insert_or_assign(advice_key(plain), reworded);
}

void reword(std::vector<Clue>& warnings, const std::map<std::string, Clue>& advice) {
  for (Clue& warning : warnings) {
    const auto found = advice.find(advice_key(warning));
    if (found == advice.end()) continue;
    warning.fact = found->second.fact;
    if (warning.weakness && found->second.weakness) warning.weakness = found->second.weakness;
  }
}

Result<void> remember(const TeamPlatform& platform, const fs::path& cell) {
  return write_whole(cell / kPlatformRecord, document::write_json(team_shape(), platform).dump(2));
}

Result<std::optional<TeamPlatform>> platform_in(const fs::path& cell) {
  std::error_code error;
  if (!fs::exists(cell / kPlatformRecord, error)) return std::nullopt;
  const std::string text = CHAMBER_TRY(document::read_text(cell / kPlatformRecord));
  return CHAMBER_TRY(document::read_json(team_shape(), json::parse(text, nullptr, false)));
}

}  // namespace chamber
