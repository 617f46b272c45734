// What of the machine's processors a program gets when there are too few. The kernel shares them between sessions first
// and only then between the threads of each (sched(7), "The autogroup feature"), so that a thread's nice value says
// nothing to those of other sessions; and every child that Process starts has a session of its own.
#pragma once

#include <sys/types.h>

#include "harness/base/result.h"

namespace chamber {

// The share of chamber's own process in a cell. No server gets more.
inline constexpr double kHarnessCpuShares = 8;

// The session of this process gets so many times as much as one that nobody asked for anything. Programs that it starts
// in sessions of their own (PostgreSQL's backends are) get the usual share. Fails where the kernel doesn't share by
// session, and for more than one share without root's rights.
Result<void> share_processors(pid_t process, double shares);

}  // namespace chamber
