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

}  // namespace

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
