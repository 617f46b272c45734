// Shows directories of this machine to a user without rights, read-only and at their own paths. A virtual environment
// works only at the path where it was created.
#pragma once

#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/process/process.h"

namespace chamber {

// The calling thread must have a mount namespace of its own. A parent that `user` may not enter, such as /root, is
// replaced by an empty directory. The paths must be canonical. kInput when `user` may not read one of the directories.
Result<void> show_read_only(std::vector<std::string> directories, const Credentials& user);

}  // namespace chamber
