#include "harness/disk/page_file.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <iterator>
#include <string>

namespace chamber {
namespace {

constexpr std::size_t kMappedPages = 4096;  // in one mapping
constexpr std::size_t kMappedBytes = kMappedPages * kPageBytes;

}  // namespace

Result<std::shared_ptr<PageFile>> PageFile::create(const std::filesystem::path& folder) {
  Fd file(open(folder.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, 0600));
  if (!file.valid() && errno == EOPNOTSUPP) {  // NFS, for one
    std::string name = (folder / ".pages-XXXXXX").string();
    file = Fd(mkostemp(name.data(), O_CLOEXEC));
    if (file.valid()) unlink(name.c_str());
  }
  if (!file.valid()) return fail_errno(errno, "creating a file for a simulated disk in {}", folder.string());
  return std::make_shared<PageFile>(std::move(file));
}

PageFile::~PageFile() {
  for (const auto& [start, offset] : mappings_) munmap(start, kMappedBytes);
}

Result<void> PageFile::grow() {
  const auto offset = static_cast<off_t>(mappings_.size() * kMappedBytes);
  void* const mapped = mmap(nullptr, kMappedBytes, PROT_READ | PROT_WRITE, MAP_SHARED, file_.get(), offset);
  if (mapped == MAP_FAILED) return fail_errno(errno, "mapping the file of a simulated disk");
  auto* const start = static_cast<std::byte*>(mapped);
  mappings_.emplace(start, offset);
  for (std::size_t page = kMappedPages; page-- > 0;) free_.push_back(start + page * kPageBytes);
  return {};
}

Result<std::byte*> PageFile::store(std::span<const std::byte, kPageBytes> page) {
  if (free_.empty()) CHAMBER_CHECK(grow());
  std::byte* const place = free_.back();
  const auto& [start, offset] = *std::prev(mappings_.upper_bound(place));
  // Not through the mapping: there a full disk is a SIGBUS.
  const ssize_t written = pwrite(file_.get(), page.data(), page.size(), offset + (place - start));
  if (written != std::ssize(page)) return fail_errno(written < 0 ? errno : ENOSPC, "writing a simulated disk's file");
  free_.pop_back();
  // Pages that were read stay in the kernel's cache, but no longer count as this process's memory.
  if (++stored_ % kMappedPages == 0) {
    for (const auto& mapping : mappings_) madvise(mapping.first, kMappedBytes, MADV_DONTNEED);
  }
  return place;
}

}  // namespace chamber
