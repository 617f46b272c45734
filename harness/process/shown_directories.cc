#include "harness/process/shown_directories.h"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace chamber {
namespace {

namespace fs = std::filesystem;

// `rights` are those of "others" in a mode. A user who runs the cell itself has entered the path already.
bool user_may(const Credentials& user, const fs::path& path, mode_t rights) {
  struct stat status {};
  if (user.uid == getuid()) return true;
  return stat(path.c_str(), &status) == 0 && (status.st_mode & rights) == rights;
}

Result<void> open_way_to(const fs::path& directory, const Credentials& user) {
  fs::path step;
  for (const fs::path& part : directory) {
    step /= part;
    if (mkdir(step.c_str(), 0755) == 0 && chmod(step.c_str(), 0755) != 0)
      return fail_errno(errno, "changing the mode of {}", step.string());
    if (step == directory || user_may(user, step, S_IXOTH)) continue;
    if (mount("tmpfs", step.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, "mode=0755") != 0)
      return fail_errno(errno, "covering {}", step.string());
  }
  return {};
}

// In a user namespace a remount must repeat the flags that the mount has: mount_namespaces(7).
Result<void> bind_read_only(const Fd& source, const fs::path& target) {
  const std::string from = fmt::format("/proc/thread-self/fd/{}", source.get());
  struct statvfs status {};
  if (mount(from.c_str(), target.c_str(), nullptr, MS_BIND | MS_REC, nullptr) != 0 ||
      statvfs(target.c_str(), &status) != 0)
    return fail_errno(errno, "mounting {}", target.string());
  // ST_ and MS_ have the same values for these. A remount keeps the atime flags by itself.
  const unsigned long kept = status.f_flag & (ST_NOSUID | ST_NODEV | ST_NOEXEC);
  if (mount(nullptr, target.c_str(), nullptr, MS_BIND | MS_REMOUNT | MS_RDONLY | kept, nullptr) != 0)
    return fail_errno(errno, "making {} read-only", target.string());
  return {};
}

}  // namespace

Result<void> show_read_only(std::vector<std::string> directories, const Credentials& user) {
  std::ranges::sort(directories);
  // All are opened first, because covering a parent hides the others below it.
  std::vector<std::pair<fs::path, Fd>> sources;
  for (const std::string& directory : directories) {
    Fd source(open(directory.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
    if (!source.valid()) return fail_errno(errno, "opening {}", directory);
    if (!user_may(user, directory, S_IROTH | S_IXOTH)) {
      return fail(ErrorKind::kInput,
                  "under root, services run as an unprivileged user, which may not read {0}; run `chmod o+rx {0}`",
                  directory);
    }
    sources.emplace_back(directory, std::move(source));
  }
  for (const auto& [directory, source] : sources) {
    CHAMBER_CHECK(open_way_to(directory, user));
    CHAMBER_CHECK(bind_read_only(source, directory));
  }
  return {};
}

}  // namespace chamber
