// What the processes of a node see of the machine: its system directories and the paths that the node names, all
// read-only. Everything else is absent, also the sockets in /run and /var, which a read-only mount would not close.
// They can write to their own /node and /tmp, and to the /tmp/steps and /dev/shm of the cell. A node with host paths
// also has a root directory of its own to write to.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/fd.h"
#include "harness/base/result.h"
#include "harness/process/view/host_path.h"

namespace chamber {

// The directory of a cell that has the /tmp of each node. A script that forgets to copy a file must fail.
inline constexpr const char* kTmpOfNodes = "/cell/tmp";
// As every node sees it.
inline constexpr const char* kSharedTmp = "/tmp/steps";

[[nodiscard]] bool is_within(const std::filesystem::path& path, const std::filesystem::path& directory);
// Without links. Empty when the user has none of its own, as with HOME=/.
[[nodiscard]] std::filesystem::path users_home();
// Also the home directories of this account and of the user who ran sudo, wherever HOME points.
[[nodiscard]] std::vector<std::filesystem::path> hidden_homes();
// It gives them to a cell, whose passwd file is its own.
inline constexpr const char* kHiddenHomesVariable = "CHAMBER_HIDDEN_HOMES";
// Whether every node sees it.
[[nodiscard]] bool is_of_system(const std::filesystem::path& path);

// In a cell: a mount namespace in which /node is `folder`. The `shown` files and directories are at their own paths,
// because a virtual environment works only there. One that contains the user's home is shown without it. kInput when
// the service user may not read one.
Result<Fd> make_node_view(const std::filesystem::path& folder, const std::vector<std::string>& shown,
                          const std::vector<HostPath>& host_paths = {});

// In a cell: a line that says how to show the first hidden path that this output names. Or one that names the
// limit of the cell's files, if the output shows that it was reached. Otherwise empty.
[[nodiscard]] std::string advice_on_hidden_path(std::string_view output, std::vector<std::string> shown,
                                                const std::vector<HostPath>& host_paths = {});

}  // namespace chamber
