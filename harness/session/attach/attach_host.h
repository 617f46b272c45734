// Process 1 of the harness pod. The command reaches it by `kubectl exec -i POD -- chamber attach-host relay`, which
// hands its two streams over. They carry the messages of line_channel.h, and not the pod's log, which a cluster may cut
// or ship elsewhere.
//
// To the pod, first:  {"do": "run" or "reap", "version", "id", "file", "text"}; for a run also "plan", "name",
//                     "started" and "command"
//           then:     {"beat": true} every second, and perhaps {"do": "cancel"}
// From the pod:       {"beat": true} every second, events as in cell_host.h, {"file": name, "bytes": base64} for each
//                     part of each file, and last {"done": true, "notes": […]} with an "error" if there was one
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
