// One key of a key-value store of texts, as in Porcupine's own tests: put (write), append, get (read); at first the
// empty text, which is the same as nothing. Numbers stand for their decimal digits.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "harness/check/linearizability/model_steps.h"
#include "harness/check/linearizability/sequence_hash.h"
#include "harness/check/linearizability/text_origins.h"
#include "harness/history/history.h"

namespace chamber {

// Where each text that was read came about in one way no search is needed: state_chains.h. Otherwise the operations are
// made ready for it, with what the texts tell:
// - an unknown write or append that no read can show is left out: any order with it is one without it;
// - texts that no read goes on to show are all the same.
class KvModel {
 public:
  using State = SequenceHash;  // of the text's bytes

  KvModel(const History& history, std::span<const Operation* const> operations, Instant cut);

  // What was read, and what came before it, when that is one way; `looks` says what each operation saw that only looks.
  [[nodiscard]] std::optional<std::vector<SeenState>> states(std::vector<std::uint32_t>& looks) const;
  // To be called before a search, one way or the other: the answer is the same.
  void prepare(bool look_ahead);

  [[nodiscard]] std::span<const TimedOperation> timed() const { return steps_.timed(); }
  [[nodiscard]] const Operation& origin(std::uint32_t operation) const { return *steps_[operation].origin; }
  // What put something there that no read can show.
  [[nodiscard]] std::vector<const Operation*> unseen() const;

  [[nodiscard]] static State initial() { return {}; }
  [[nodiscard]] static std::uint64_t fingerprint(const State& state) { return state.mixed(); }
  [[nodiscard]] bool only_looks(std::uint32_t operation) const { return steps_[operation].looks; }
  [[nodiscard]] bool agrees(const State& state, std::uint32_t operation) const { return hashes_[operation] == state; }
  [[nodiscard]] std::optional<State> step(const State& state, std::uint32_t operation) const;
  [[nodiscard]] static bool apply(const State&, std::uint32_t, const State&) { return true; }
  static void undo(const State&, std::uint32_t, const State&) {}
  [[nodiscard]] std::uint32_t kinds() const { return steps_.kinds(); }
  [[nodiscard]] std::uint32_t kind(std::uint32_t operation) const { return steps_[operation].kind; }

  // What no read can show is overwritten unseen.
  [[nodiscard]] bool frees() const { return foresight_; }
  [[nodiscard]] bool goes_free_before(std::uint32_t operation, std::uint32_t by) const {
    return unseen_[operation] && writes(by);
  }

 private:
  [[nodiscard]] bool writes(std::uint32_t operation) const {
    return steps_[operation].origin->function == Function::kWrite;
  }
  [[nodiscard]] TextOrigins find_origins();
  [[nodiscard]] TextOrigins::Piece piece(std::uint32_t operation) const;

  ModelSteps steps_;
  OperationTexts contents_;
  std::vector<std::string_view> texts_;  // of each operation what it put, appended or read
  TextOrigins origins_;
  std::vector<SequenceHash> hashes_;  // of texts_, once a search needs them
  std::vector<bool> unseen_;
  bool foresight_ = false;
};

}  // namespace chamber
