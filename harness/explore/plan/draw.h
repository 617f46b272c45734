// Random trials of each stage. The planner draws many, and runs the one that covers most.
#pragma once

#include "harness/base/random.h"
#include "harness/explore/plan/space.h"

namespace chamber::explore {

class Draw {
 public:
  // `space` and `records` must outlive it. `variants` is not empty.
  Draw(const Space& space, std::vector<Variant> variants, const Records& records, Random random);

  // Nothing if this draw's faults exclude each other, or the stage has nothing to offer.
  [[nodiscard]] std::optional<Trial> trial(Stage stage);

 private:
  struct Occurrence {
    const Trial* trial;
    SeenEvent event;
    Duration cause;  // the last start or end of a fault before it
  };

  // By weight. Null if none fits.
  const Move* any_move(const Trial& trial, const std::function<bool(const Move&)>& fits);
  Duration any_length(const Move& move, bool is_random);
  void overlap(Step& first, Step& second, Duration from);
  std::optional<Trial> chain(Trial trial, std::uint64_t faults, bool is_random);
  std::optional<Trial> action_without_flow(Trial trial);
  std::optional<Trial> at_event();

  const Space& space_;
  std::vector<Variant> variants_;
  std::map<std::string, std::vector<Occurrence>> occurrences_;  // by event, so that rare ones get their turn
  Random random_;
};

}  // namespace chamber::explore
