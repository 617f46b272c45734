// Where a simulated disk keeps the pages that don't fit into its memory: a file without a name on a real disk, which
// the kernel caches like any other, and removes when this process ends.
#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include "harness/base/fd.h"
#include "harness/base/result.h"

namespace chamber {

inline constexpr std::size_t kPageBytes = 4096;  // what the kernel writes back in one piece

// Not thread-safe. It must outlive the pages that it has stored.
class PageFile {
 public:
  static Result<std::shared_ptr<PageFile>> create(const std::filesystem::path& folder);
  explicit PageFile(Fd file) : file_(std::move(file)) {}
  PageFile(const PageFile&) = delete;
  PageFile& operator=(const PageFile&) = delete;
  ~PageFile();

  // Returns where the copy is mapped. An error when the real disk is full.
  Result<std::byte*> store(std::span<const std::byte, kPageBytes> page);
  // Its place is used again.
  void release(std::byte* page) { free_.push_back(page); }

 private:
  Result<void> grow();

  Fd file_;
  std::map<std::byte*, off_t> mappings_;  // the offset in the file of each
  std::vector<std::byte*> free_;
  std::size_t stored_ = 0;
};

}  // namespace chamber
