// Any file, packed or not, gives a history or an error of kind kInput: gzip, and the choice between the formats.
// Seeds: ci/released/*/history.jsonl.gz ci/released/*/run/history.bin
// Literals: harness/history/text/*_test.cc
#include <zlib.h>

#include <cstddef>
#include <cstdint>

#include "harness/base/fuzzing.h"
#include "harness/history/gzip.h"
#include "harness/history/load_any.h"

namespace chamber {
namespace {

using fuzzing::accepted;
using fuzzing::require;

void check_file(std::string_view bytes) {
  const auto imported = load_any(fuzzing::MemoryFile(bytes).path());
  if (!accepted(imported)) require(imported.error().kind() == ErrorKind::kInput);
}

// A mutation of packed bytes nearly always breaks the checksum, so the input is also packed here.
void check_packed_file(std::string_view bytes) {
  constexpr int kGzipWindow = 16 + 9;
  z_stream stream{};
  require(deflateInit2(&stream, Z_NO_COMPRESSION, Z_DEFLATED, kGzipWindow, 1, Z_DEFAULT_STRATEGY) == Z_OK);
  std::string plain(bytes);
  std::string packed(2 * plain.size() + 64, '\0');
  stream.next_in = reinterpret_cast<Bytef*>(plain.data());
  stream.avail_in = static_cast<uInt>(plain.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  require(deflate(&stream, Z_FINISH) == Z_STREAM_END);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  require(gunzip(packed, "fuzz", plain.size()).value() == plain);
  if (!plain.empty()) require(!accepted(gunzip(packed, "fuzz", plain.size() - 1)));
}

}  // namespace
}  // namespace chamber

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = chamber::fuzzing::as_text(data, size);
  chamber::check_file(text);
  chamber::check_packed_file(text);
  return 0;
}
