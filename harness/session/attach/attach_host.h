// Process 1 of the harness pod. The command reaches it by `kubectl exec -i POD -- chamber attach-host relay`, which
// hands its two streams over. They carry frames, and not the pod's log, which a cluster may cut
// or ship elsewhere.
//
//   command   request   {"do": "run" or "reap", "version", "id", "file", "text"}; for a run also "plan", "name",
//                       "started" and "command"
//   both      beat      every second
//   command   cancel    in place of a beat
//   pod       event     as in cell_host.h
//   pod       file …    the run's files
//   pod       done      {"notes": […]}, with an "error" if there was one
#pragma once

#include <string>
#include <vector>

#include "harness/base/clock.h"

namespace chamber {

inline constexpr const char* kRelayWord = "relay";
inline constexpr Duration kAttachBeat = std::chrono::seconds(1);
// The pod cancels a run when it has not heard from the command for this long.
inline constexpr Duration kCommandSilence = std::chrono::seconds(8);

// `words` start with attach::kHostCommand. Returns the exit code.
int run_attach_host(const std::vector<std::string>& words);

}  // namespace chamber
