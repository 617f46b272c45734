// The keys `as`, `when`, `within`, `after` and `until` of a fault.
#pragma once

#include "scenarios/language/scenario.h"

namespace chamber::language {

// For the faults of one scenario shape.
class TriggerKeys {
 public:
  explicit TriggerKeys(const Vocabulary& vocabulary);
  // Adds those that a fault of this kind can have.
  void add_to(document::Object<FaultEntry>& fault, const FaultSpec& spec);

 private:
  document::Shape<Trigger> when_;
  document::Shape<Trigger> until_;
};

// For a saved plan, which is read without a vocabulary.
[[nodiscard]] document::Shape<Trigger> saved_trigger_shape();

}  // namespace chamber::language
