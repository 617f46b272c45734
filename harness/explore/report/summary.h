// The result of a search, from which every report is made. Its schema is harness/schemas/explore-result.json.
#pragma once

#include "harness/check/verdict.h"
#include "harness/explore/findings/finding.h"

namespace chamber::explore {

// Only conclusive trials count.
struct Coverage {
  std::vector<std::string> variants = {};  // that had a fault
  std::vector<std::string> variants_not_tried = {};
  std::vector<std::string> faults = {};
  std::vector<std::string> faults_not_tried = {};
  int pairs = 0;
  int rows = 0;                              // of the planner's table
  std::vector<std::string> events_hit = {};  // by a fault
  std::vector<std::string> events_only_seen = {};
  std::vector<std::string> events_never_reached = {};
};

// A known failure, a variant that was dropped, or a step that failed.
struct Remark {
  std::string text;
  std::vector<int> trials = {};
};

struct Summary {
  std::string like = {};
  std::string component = {};
  std::uint64_t seed = 0;
  std::string shard = {};
  Judgement verdict = Judgement::kInconclusive;
  std::string headline = {};
  double seconds = 0;
  int searched = 0;  // trials with a fault, without those that investigate a candidate
  int inconclusive = 0;
  std::vector<std::string> versions = {};
  std::vector<Finding> findings = {};
  std::vector<Remark> known = {};
  std::vector<Remark> dropped = {};
  std::vector<Remark> failed_steps = {};
  std::vector<std::string> left_out = {};
  Coverage coverage = {};
  std::vector<int> kept = {};  // the trials whose run directories stay
  Records trials = {};
};

// Without `like`, `seed` and `shard`.
[[nodiscard]] Summary summarise(const Space& space, const Records& records, std::vector<Finding> findings);

// Relative to the output directory.
[[nodiscard]] std::string scenario_path(const Finding& finding);
[[nodiscard]] std::string summary_json(const Summary& summary);

}  // namespace chamber::explore
