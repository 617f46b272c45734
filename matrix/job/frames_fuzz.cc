// Whatever a pod sends, and in whatever pieces it comes, the parser neither crashes nor disagrees with itself.
// Prefixes: "\3"
// Seed: "{\"is\":\"file\",\"path\":\"a/../b\",\"size\":2}\nab{\"is\":\"alive\",\"size\":0}\n"
#include <cstdint>
#include <cstdlib>

#include "matrix/job/frames.h"

namespace {

std::string frames_in(std::string_view bytes, std::size_t piece) {
  chamber::matrix::FrameParser parser;
  std::string all;
  for (std::size_t at = 0; at < bytes.size(); at += piece) {
    parser.feed(bytes.substr(at, piece));
    while (true) {
      const auto frame = parser.next();
      if (!frame) return all + "refused";
      if (!*frame) break;
      all += encode(**frame) + (chamber::matrix::stays_below((*frame)->text("path")) ? "below" : "outside");
    }
  }
  return all;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size < 2) return 0;
  const std::string_view bytes(reinterpret_cast<const char*>(data) + 1, size - 1);
  if (frames_in(bytes, bytes.size()) != frames_in(bytes, 1U + data[0])) std::abort();
  return 0;
}
