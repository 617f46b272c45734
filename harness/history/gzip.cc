#include "harness/history/gzip.h"

#include <zlib.h>

#include <algorithm>
#include <limits>

#include "harness/history/memory_limit.h"

namespace chamber {
namespace {

// Histories pack to a tenth or a twentieth, and one operation again and again to a hundredth; deflate's best is 1032.
constexpr std::size_t kMostTimes = 250;
// Any small file may unpack to this.
constexpr std::size_t kAlwaysBytes = std::size_t{16} << 20;

class Inflater {
 public:
  explicit Inflater(std::string_view bytes) : left_(bytes) {
    constexpr int kGzip = 16;  // added to the size of the window: the stream has gzip's header and sum
    good_ = inflateInit2(&stream_, MAX_WBITS + kGzip) == Z_OK;
  }
  Inflater(const Inflater&) = delete;
  Inflater& operator=(const Inflater&) = delete;
  ~Inflater() { inflateEnd(&stream_); }

  [[nodiscard]] bool good() const { return good_; }
  // Several packed pieces may stand one behind the other, as `cat` joins them.
  [[nodiscard]] bool done() const { return ended_ && left_.empty() && stream_.avail_in == 0; }

  // Appends up to so many bytes; false when the rest makes no sense.
  bool more(std::string& text, std::size_t most) {
    const std::size_t before = text.size();
    text.resize(before + most);
    stream_.next_out = reinterpret_cast<Bytef*>(text.data() + before);
    stream_.avail_out = static_cast<uInt>(most);
    const bool sound = fill();
    text.resize(text.size() - stream_.avail_out);
    return sound;
  }

 private:
  bool fill() {
    while (stream_.avail_out > 0 && !done()) {
      if (stream_.avail_in == 0) {
        const std::size_t next = std::min<std::size_t>(left_.size(), std::numeric_limits<uInt>::max());
        // zlib only reads what it calls a pointer to bytes that change.
        stream_.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(left_.data()));
        stream_.avail_in = static_cast<uInt>(next);
        left_.remove_prefix(next);
      }
      if (ended_ && inflateReset(&stream_) != Z_OK) return false;
      const int state = inflate(&stream_, Z_NO_FLUSH);
      ended_ = state == Z_STREAM_END;
      if (state != Z_OK && !ended_) return false;
    }
    return true;
  }

  z_stream stream_{};
  std::string_view left_;
  bool good_ = false;
  bool ended_ = false;
};

// Unpacks all, and gives it to `take` piece by piece.
template <typename Take>
Result<void> each_piece(std::string_view bytes, std::string_view name, const Take& take) {
  constexpr std::size_t kPieceBytes = std::size_t{256} << 10;
  Inflater inflater(bytes);
  if (!inflater.good()) return fail(ErrorKind::kHarness, "{}: zlib could not be initialised", name);
  std::size_t size = 0;
  for (std::string piece; !inflater.done(); piece.clear()) {
    const bool sound = inflater.more(piece, kPieceBytes);
    size += piece.size();
    if (!sound) {
      return fail(ErrorKind::kInput, "{}: the gzip data is damaged or truncated after {} bytes of text", name, size);
    }
    CHAMBER_CHECK(take(piece));
  }
  return {};
}

}  // namespace

bool is_gzip(std::string_view bytes) {
  return bytes.starts_with("\x1F\x8B");
}

Result<std::string> gunzip(std::string_view bytes, std::string_view name, std::size_t most_bytes) {
  // The size is counted first: gzip's own is modulo 4 GiB, and a string that grows takes up to three times its size.
  const std::size_t plausible = std::max(kAlwaysBytes, bytes.size() * kMostTimes);
  std::size_t size = 0;
  CHAMBER_CHECK(each_piece(bytes, name, [&](std::string_view piece) -> Result<void> {
    size += piece.size();
    if (size > plausible) {
      return fail(ErrorKind::kInput,
                  "{}: it unpacks to more than {} times its size, which is unusual for a history. If you trust the "
                  "file, unpack it with gunzip first",
                  name, kMostTimes);
    }
    if (size <= most_bytes) return {};
    return history_too_large(fmt::format("{}: it unpacks to more than the limit of {} MiB", name, most_bytes >> 20U));
  }));
  std::string text;
  text.reserve(size);
  CHAMBER_CHECK(each_piece(bytes, name, [&](std::string_view piece) -> Result<void> {
    text += piece;
    return {};
  }));
  return text;
}

}  // namespace chamber
