// A matrix, environments, a saved plan or a saved result is refused with a message, or read. Saved data can be
// written and read again.
// Seeds: matrix/*.yaml ci/released/*/matrix/*.json
#include <cstddef>
#include <cstdint>

#include "harness/base/fuzzing.h"
#include "matrix/environment.h"
#include "matrix/matrix.h"
#include "matrix/measure/variant.h"
#include "matrix/plan/plan.h"
#include "matrix/plan/stack_overrides.h"
#include "matrix/result.h"
#include "scenarios/words/words.h"

namespace chamber::matrix {
namespace {

using fuzzing::accepted;
using fuzzing::require;

void check_written_files(std::string_view text) {
  accepted(read_matrix(text, "fuzz.yaml"));
  const auto all = read_environments(text, "fuzz.yaml");
  if (!accepted(all)) return;
  static const auto kStack = language::stack_shape(language::standard_vocabulary());
  for (const auto& [name, environment] : all->environments) {
    const auto layer = read_layer(name, environment.settings, kStack);
    if (accepted(layer))
      accepted(check_component_rules({{}, Components::kAll, {*layer}}, language::standard_vocabulary()));
  }
}

void check_saved_files(std::string_view text) {
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (const auto plan = plan_from_json(text, "fuzz.json"); accepted(plan)) {
    require(plan_from_json(to_json(*plan).dump(), "again.json").ok());
  }
  if (const auto attempt = attempt_from_json(json, "fuzz.json"); accepted(attempt)) {
    require(attempt_from_json(to_json(*attempt), "again.json").ok());
  }
  if (const auto result = matrix_result_from_json(json, "fuzz.json"); accepted(result)) {
    require(matrix_result_from_json(to_json(*result), "again.json").ok());
  }
}

void check_variants(std::string_view text) {
  static_cast<void>(setup_of_command(text).variant());
  const auto values = split_values(text);
  if (!accepted(values)) return;
  for (const std::string& value : *values) require(id_part(value, value, 1).find_first_of("/. ") == std::string::npos);
}

void check_pattern(std::string_view text) {
  const std::string_view pattern = text.substr(0, 100);
  require(fits_pattern(pattern, pattern));
  static_cast<void>(fits_pattern(pattern, "production.minimal.local.complete.vault-leader-killed"));
}

}  // namespace
}  // namespace chamber::matrix

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = chamber::fuzzing::as_text(data, size);
  chamber::matrix::check_written_files(text);
  chamber::matrix::check_saved_files(text);
  chamber::matrix::check_pattern(text);
  chamber::matrix::check_variants(text);
  return 0;
}
