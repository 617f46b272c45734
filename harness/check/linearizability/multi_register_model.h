// Several registers that a transaction reads and writes together, at one moment: Knossos' multi-register. At first
// nothing is in any.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "harness/check/linearizability/model_steps.h"
#include "harness/history/history.h"

namespace chamber {

class MultiRegisterModel {
 public:
  // The exclusive-or of a number for each register that holds something.
  using State = std::uint64_t;

  MultiRegisterModel(const History& history, std::span<const Operation* const> operations, Instant cut, RealTime time);

  struct Traits {
    bool writes = false;
    bool sees = false;       // what it read is known
    bool registers = false;  // it is well-formed and has no lists
  };
  [[nodiscard]] static Traits traits(const History& history, const Operation& transaction);

  // False: a transaction saw what nobody wrote, or not what it had just written or read itself.
  [[nodiscard]] bool possible() const { return possible_; }
  [[nodiscard]] std::span<const TimedOperation> timed() const { return steps_.timed(); }
  [[nodiscard]] const Operation& origin(std::uint32_t operation) const { return *steps_[operation].origin; }

  [[nodiscard]] static State initial() { return 0; }
  [[nodiscard]] static std::uint64_t fingerprint(State state) { return state; }
  [[nodiscard]] bool only_looks(std::uint32_t operation) const { return steps_[operation].looks; }
  [[nodiscard]] bool agrees(State state, std::uint32_t operation) const;
  [[nodiscard]] std::optional<State> step(State state, std::uint32_t operation) const;
  [[nodiscard]] bool apply(State before, std::uint32_t operation, State after);
  void undo(State before, std::uint32_t operation, State after);
  [[nodiscard]] std::uint32_t kinds() const { return steps_.kinds(); }
  [[nodiscard]] std::uint32_t kind(std::uint32_t operation) const { return steps_[operation].kind; }
  [[nodiscard]] static bool frees() { return false; }
  [[nodiscard]] static bool goes_free_before(std::uint32_t, std::uint32_t) { return false; }

 private:
  struct Cell {
    std::uint32_t number = 0;
    std::optional<std::int64_t> value;
    auto operator<=>(const Cell&) const = default;
  };
  // What a transaction saw of others, and what it left behind.
  struct Effect {
    std::vector<Cell> seen;
    std::vector<Cell> left;
    auto operator<=>(const Effect&) const = default;
  };
  void read_effects(const History& history);
  void look_for_writers();
  [[nodiscard]] static State part(std::uint32_t number, std::optional<std::int64_t> value);

  ModelSteps steps_;
  std::vector<Effect> effects_;  // of each step
  bool possible_ = true;
  std::vector<std::optional<std::int64_t>> content_;   // of each register, at this point of the search
  std::vector<std::optional<std::int64_t>> replaced_;  // by those that were applied, the last one's last
};

}  // namespace chamber
