// Chooses the next trial of a search. The choice depends only on its arguments, so a search can resume from its
// records.
#pragma once

#include "harness/explore/plan/space.h"

namespace chamber::explore {

// Trials with these faults and settings are not drawn any more.
struct Avoided {
  std::vector<std::string> combination;
  std::vector<std::string> settings = {};
};

struct Planning {
  std::uint64_t seed = 0;
  int shard = 1;
  int shards = 1;
  Duration longest = Duration::max();  // of a trial's load
  std::vector<Avoided> avoided = {};
};

// Its stage and its trial. Nothing if none fits, or if the running trials must end first.
[[nodiscard]] std::optional<Record> next_trial(const Space& space, const Planning& planning, const Records& ended,
                                               const Records& running);

enum class Baseline : std::uint8_t { kOpen, kUsable, kDropped };
// A variant is dropped when it twice does not pass without a fault.
[[nodiscard]] Baseline baseline_of(const std::string& variant, const Records& ended);

}  // namespace chamber::explore
