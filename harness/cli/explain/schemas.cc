#include "harness/cli/explain/schemas.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "fixtures/kubernetes/platform_file.h"
#include "fixtures/registry/registry.h"
#include "fixtures/service/file/service_file.h"
#include "fixtures/substrates/attach/attach_file.h"
#include "harness/explore/explore.h"
#include "matrix/environment.h"
#include "matrix/matrix.h"
#include "reports/gate/gate.h"
#include "reports/run/render.h"
#include "reports/run/report.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

struct NamedSchema {
  const char* name;
  std::string (*text)();
};

constexpr auto kNamedSchemas =
    std::to_array<NamedSchema>({{"scenario", [] { return language::scenario_schema(language::standard_vocabulary()); }},
                                {"part", [] { return language::part_schema(language::standard_vocabulary()); }},
                                {"service", [] { return service::service_schema(); }},
                                {"platform",
                                 [] {
                                   return document::json_schema(kubernetes::platform_shape(known_components()),
                                                                {"platform.json", "A platform for chamber --on"})
                                              .dump(2) +
                                          "\n";
                                 }},
                                {"attach",
                                 [] {
                                   return document::json_schema(attach::attach_shape(definitions()),
                                                                {"attach.json", "A running platform for chamber --on"})
                                              .dump(2) +
                                          "\n";
                                 }},
                                {"matrix", [] { return matrix::matrix_schema(); }},
                                {"environments", [] { return matrix::environments_schema(); }},
                                {"gate", [] { return gate_schema(); }},
                                {"result", [] { return result_schema(); }},
                                {"matrix-result", [] { return matrix::matrix_result_schema(); }},
                                {"explore-result", [] { return explore::summary_schema(); }},
                                {"gate-result", [] { return gate_result_schema(); }}});

}  // namespace

std::vector<std::string> schema_names() {
  std::vector<std::string> names;
  for (const NamedSchema& schema : kNamedSchemas) names.emplace_back(schema.name);
  return names;
}

Result<std::string> schema_text(const std::string& name) {
  for (const NamedSchema& schema : kNamedSchemas) {
    if (schema.name == name) return schema.text();
  }
  return fail(ErrorKind::kInput, "there is no schema '{}'; use one of {}", name, fmt::join(schema_names(), ", "));
}

Result<std::string> schema_of_file(const document::Node& root) {
  std::string best;
  std::ptrdiff_t most = -1;
  for (const char* const name : {"scenario", "gate", "matrix", "environments", "platform", "attach", "service"}) {
    const auto keys = document::Json::parse(CHAMBER_TRY(schema_text(name))).at("properties");
    const std::ptrdiff_t known =
        std::ranges::count_if(root.entries, [&keys](const document::Entry& entry) { return keys.contains(entry.key); });
    if (known <= most) continue;
    most = known;
    best = name;
  }
  return best;
}

}  // namespace chamber
