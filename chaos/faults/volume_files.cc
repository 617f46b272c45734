#include "chaos/faults/volume_files.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "harness/base/fd.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

bool is_within(const fs::path& inner, const fs::path& outer) {
  return (inner / "").string().starts_with((outer / "").string());
}

std::vector<fs::path> outermost(const std::vector<std::string>& directories) {
  std::vector<fs::path> roots;
  for (const std::string& one : directories) {
    const auto contains_it = [&](const std::string& other) { return is_within(one, other) && !is_within(other, one); };
    if (std::ranges::none_of(directories, contains_it)) roots.emplace_back(one);
  }
  return roots;
}

Result<std::vector<fs::path>> removable_entries(const std::vector<std::string>& directories) {
  std::vector<fs::path> entries;
  for (const fs::path& root : outermost(directories)) {
    std::error_code problem;
    for (fs::recursive_directory_iterator entry(root, problem), end; !problem && entry != end;
         entry.increment(problem)) {
      if (std::ranges::any_of(directories, [&](const std::string& kept) { return is_within(kept, entry->path()); }))
        continue;
      entries.push_back(entry->path());
      entry.disable_recursion_pending();
    }
    if (problem) return fail(ErrorKind::kHarness, "listing {}: {}", root.string(), problem.message());
  }
  return entries;
}

}  // namespace

Result<std::uint64_t> empty_volumes(const std::vector<std::string>& directories) {
  std::uint64_t deleted = 0;
  for (const fs::path& entry : CHAMBER_TRY(removable_entries(directories))) {
    std::error_code problem;
    deleted += fs::remove_all(entry, problem);
    if (problem) return fail(ErrorKind::kHarness, "deleting {}: {}", entry.string(), problem.message());
  }
  for (const fs::path& root : outermost(directories)) {
    const Fd directory(open(root.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (!directory.valid() || fsync(directory.get()) != 0) return fail_errno(errno, "syncing {}", root.string());
  }
  return deleted;
}

Result<void> require_empty_volumes(const std::vector<std::string>& directories) {
  const std::vector<fs::path> left = CHAMBER_TRY(removable_entries(directories));
  if (left.empty()) return {};
  return fail(ErrorKind::kSystem, "its volume still has {}", left.front().filename().string());
}

}  // namespace chamber
