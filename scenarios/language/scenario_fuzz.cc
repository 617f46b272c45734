// Any bytes as a scenario, as a stack override, and as a saved plan: a value or an error with a message.
// Seeds: scenarios/*/p*.yaml scenarios/*/vault-s*.yaml ci/released/*/run/plan.json
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "scenarios/language/plan.h"
#include "scenarios/words/words.h"

namespace chamber::language {

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  // Making a reader takes many times longer than reading a scenario.
  static const Reader reader(standard_vocabulary());
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  const ScenarioFile file = {.shown = "fuzz.yaml", .name = "", .family = "fuzz"};
  const auto scenario = reader.read(bytes, file, {"stack.vault.performance_multiplier=2"}, Variant::kHealthy);
  if (!scenario && scenario.error().message().empty()) std::abort();
  const auto plan = plan_from_json(bytes, "fuzz.json");
  if (!plan && plan.error().message().empty()) std::abort();
  if (plan && !plan_from_json(to_json(*plan).dump(), "again.json")) std::abort();
  return 0;
}

}  // namespace chamber::language
