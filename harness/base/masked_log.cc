#include "harness/base/masked_log.h"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <functional>
#include <mutex>
#include <shared_mutex>
#include <vector>

#include "harness/base/fd.h"
#include "harness/base/secret_search.h"
#include "harness/base/whole_file.h"

namespace chamber {
namespace {

// Follows the registry. All logs share it, because a long run has many thousands of secrets.
class CurrentFinder {
 public:
  void use(const std::function<void(const SecretFinder&)>& search) {
    catch_up();
    const std::shared_lock lock(finder_mutex_);
    search(finder_);
  }

 private:
  void catch_up() {
    const std::lock_guard lock(count_mutex_);
    std::vector<Secret> added = secrets().after_first(count_);
    if (added.empty()) return;
    count_ += added.size();
    const std::lock_guard exclusive(finder_mutex_);
    for (Secret& secret : added) finder_.add(std::move(secret));
  }

  std::mutex count_mutex_;
  std::size_t count_ = 0;
  std::shared_mutex finder_mutex_;
  SecretFinder finder_{std::vector<Secret>()};
};

CurrentFinder& current_finder() {
  static CurrentFinder finder;
  return finder;
}

}  // namespace

Result<void> append_to_file(const std::string& path, std::string_view text) {
  const Fd file(open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  if (!file.valid()) return fail_errno(errno, "opening {}", path);
  return write_bytes(file.get(), text, path);
}

void MaskedLog::note(const Secret& secret) const {
  if (options_.reports_leaks) note_masked_secret(options_.path, secret.name);
}

Result<void> MaskedLog::write_first(std::size_t bytes) {
  if (bytes == 0) return {};
  Result<void> written = options_.append(options_.path, std::string_view(unwritten_).substr(0, bytes));
  unwritten_.erase(0, bytes);
  return written;
}

Result<void> MaskedLog::add(std::string_view bytes) {
  constexpr std::size_t kLongestWaitingLine = std::size_t{1} << 16U;
  const std::string plain = unwritten_.append(bytes);  // a copy, because secrets may overlap
  current_finder().use([&](const SecretFinder& finder) {
    finder.visit(plain, [&](std::size_t at, const Secret& secret) {
      note(secret);
      unwritten_.replace(at, secret.value.size(), secret.value.size(), '*');
    });
  });
  const std::size_t whole_lines = unwritten_.rfind('\n') + 1;
  return write_first(unwritten_.size() - whole_lines > kLongestWaitingLine ? unwritten_.size() : whole_lines);
}

Result<void> MaskedLog::flush() {
  return write_first(unwritten_.size());
}

Result<void> MaskedLog::review() {
  constexpr std::size_t kReviewsOfLine = 5;
  constexpr std::uint64_t kLongestKey = 16 << 10;  // its first lines may be older than its last
  if (now() < next_review_) return {};
  next_review_ = now() + std::chrono::seconds(1);
  std::error_code missing;
  const std::uint64_t size = std::filesystem::file_size(options_.path, missing);
  if (missing) return {};
  const std::uint64_t from = std::ranges::min(sizes_);
  sizes_.push_back(size);
  if (sizes_.size() > kReviewsOfLine) sizes_.pop_front();
  Result<void> masked;
  if (size == from) return masked;
  current_finder().use([&](const SecretFinder& finder) {
    const std::uint64_t start = size < from ? 0 : from - std::min(from, kLongestKey);
    masked = mask_secrets_in_file(options_.path, finder, start, std::bind_front(&MaskedLog::note, this));
  });
  return masked;
}

}  // namespace chamber
