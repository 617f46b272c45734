// A gate, a day, a run's record or its verdict is refused with a message, or read. Saved data can be written and
// read again.
// Seeds: ci/gate.yaml ci/init/gate.yaml ci/released/*/run/run.json ci/released/*/run/verdict.json
#include <cstddef>
#include <cstdint>

#include "harness/base/fuzzing.h"
#include "harness/check/verdict.h"
#include "harness/document/timestamp.h"
#include "harness/result/run_record.h"
#include "reports/gate/day.h"
#include "reports/gate/gate.h"

namespace chamber {
namespace {

using fuzzing::accepted;
using fuzzing::require;

void check_gate(std::string_view text) {
  accepted(read_gate(text, "fuzz.yaml"));
  if (const auto day = day_from(text)) require(to_string(*day) == text);
  if (day_of(text)) require(document::in_utc(text).has_value());
}

void check_saved_files(std::string_view text) {
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (const auto record = run_record_from_json(json); accepted(record)) {
    require(run_record_from_json(to_json(*record)).ok());
  }
  if (const auto verdict = verdict_from_json(json); accepted(verdict)) {
    require(verdict_from_json(to_json(*verdict)).ok());
  }
}

}  // namespace
}  // namespace chamber

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = chamber::fuzzing::as_text(data, size);
  chamber::check_gate(text);
  chamber::check_saved_files(text);
  return 0;
}
