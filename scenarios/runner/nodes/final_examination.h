// Records what the checks need to know about nodes: their health after the load, and whose leader a load depends on.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "harness/history/recorder.h"
#include "scenarios/runner/runner.h"

namespace chamber {

// For a load whose name does not tell its component (harness/check/noise/no_server.h).
void record_components_of_loads(const language::Plan& plan, Recorder& recorder);

struct FinalExamination {
  std::set<std::string> healthy_nodes;
  std::vector<std::string> loads_without_server;
};

// Examines every node. The arguments are those of ExaminationOptions. It records nothing when the run is stopped.
[[nodiscard]] FinalExamination record_final_examination(const RunRequest& request, Recorder& recorder,
                                                        Duration patience, std::set<std::string> given_up,
                                                        std::set<std::string> removed = {});

}  // namespace chamber
