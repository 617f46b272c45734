// Why a cell cannot start on this machine, and how to fix it. Shared by every command that starts a cell.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

// The cause of an error that the user can fix on this machine.
struct Remedy {
  std::string problem;
  std::string fix;
};

// A kHarness error with both in its message.
[[nodiscard]] std::unexpected<Error> fail_with(const Remedy& remedy);

// The settings that decide whether this process may create namespaces and mounts.
struct NamespaceFacts {
  bool is_root = false;
  std::vector<std::string> missing_capabilities = {};  // of root: SYS_ADMIN, NET_ADMIN
  bool apparmor_restricts_userns = false;              // kernel.apparmor_restrict_unprivileged_userns
  std::string apparmor_label = {};            // "unconfined", "docker-default (enforce)"; empty without AppArmor
  bool userns_clone_disabled = false;         // kernel.unprivileged_userns_clone, of Debian and Ubuntu
  std::vector<std::string> zero_limits = {};  // such as "user.max_user_namespaces"
  bool has_seccomp_filter = false;
  bool in_container = false;
  std::filesystem::path program = {};

  // `root` is where /proc and /sys are; tests pass another directory.
  [[nodiscard]] static NamespaceFacts read(const std::filesystem::path& root = "/");
};

enum class StartStep { kCreateNamespaces, kMapUser, kFirstMount, kPivotRoot, kMountProc, kOtherPrivileged };

// For a step that failed with `error_number`. None when the cause is not known.
[[nodiscard]] std::optional<Remedy> diagnose_start(StartStep step, int error_number, const NamespaceFacts& facts);

// Shell commands, one per line, that install and load an AppArmor profile which allows user namespaces to `program`.
[[nodiscard]] std::string apparmor_commands(const std::filesystem::path& program);

// How to get access to a device whose open(2) failed with `error_number`. `module` is its kernel module.
[[nodiscard]] std::string device_fix(std::string_view device, std::string_view module, int error_number,
                                     bool in_container);

[[nodiscard]] bool runs_in_container(const std::filesystem::path& root = "/");

// Whether this process has an effective capability, such as CAP_SYS_PTRACE.
[[nodiscard]] bool has_capability(unsigned capability);

}  // namespace chamber
