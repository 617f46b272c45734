// Any text, as EDN or JSON, gives an error with its place, or a history that can be exported.
// Prefixes: "\0" "\1"
#include <cstddef>
#include <cstdint>
#include <sstream>

#include "harness/history/text/edn.h"
#include "harness/history/text/jepsen.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size == 0) return 0;
  const std::string_view text(reinterpret_cast<const char*>(data) + 1, size - 1);
  const auto syntax = data[0] % 2 == 0 ? chamber::forms::Syntax::kEdn : chamber::forms::Syntax::kJson;
  const auto imported = chamber::import_jepsen(text, syntax, "fuzz");
  if (!imported) {
    if (!imported.error().message().starts_with("fuzz:")) __builtin_trap();
    return 0;
  }
  std::ostringstream out;
  if (!chamber::export_edn(imported->history, "", out)) __builtin_trap();
  return 0;
}
