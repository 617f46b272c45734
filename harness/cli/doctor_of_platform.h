#pragma once

#include "harness/cli/commands.h"

namespace chamber {

// `chamber doctor --on FILE`: prints what is found in the platform, what is changed and wrong, and which scenarios can
// run. It installs the platform in a temporary cluster, or with `no_cluster` only renders it. Returns 0 when a scenario
// tests one of its components, 2 when it does not render, and 3 otherwise.
int doctor_of_platform(const CommonOptions& options, const DoctorOptions& doctor);

}  // namespace chamber
