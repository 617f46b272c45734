// `chamber doctor SERVICE`: starts a team's service with what it needs, and shows each operation once with its answer.
#pragma once

#include "harness/cli/commands.h"

namespace chamber {

Result<int> doctor_of_service(const CommonOptions& options, const DoctorOptions& doctor);

}  // namespace chamber
