// The periods of a run in which a component is known to have been unable to serve, each with evidence at both ends.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/outage/parts.h"
#include "reports/outage/takeover.h"

namespace chamber {

struct OutageExplanation {
  // Where several cover the same time, the first of these counts.
  enum class Rank : std::uint8_t {
    kTooFewNodes,
    kTimer,
    kSetup,
    kDependency,
    kPaused,
    kHolderAway,
    kShutdown,
    kRestart,
    kDetection,
    kElection,
    kRest
  };

  OutageExplanation(Rank its_rank, OutagePhase phase, const Milestone& from, const Milestone& until);
  void blame(const StepSetting& setting);

  Rank rank;
  OutagePart part;
  std::string node;  // whose log ends it; may be empty
};

// How the term's holder lost its role, and how the next one got it.
[[nodiscard]] std::vector<OutageExplanation> explain_term(const RunEvidence& run, const FailoverSteps& steps,
                                                          const RoleTerm& term);

}  // namespace chamber
