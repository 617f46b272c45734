// Of which writes and appends each text that was read can have come about. Most clients write texts that can be told
// from each other ("x 7 1203 y"), so that a read tells the order of all appends in it.
#pragma once

#include <cstdint>
#include <deque>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "harness/check/linearizability/sequence_hash.h"
#include "harness/check/linearizability/state_chains.h"
#include "harness/history/history.h"

namespace chamber {

// What operations put, appended or read, as texts: numbers are their decimal digits, nothing is the empty text.
class OperationTexts {
 public:
  explicit OperationTexts(const History& history) : history_(history) {}
  OperationTexts(const OperationTexts&) = delete;
  OperationTexts& operator=(const OperationTexts&) = delete;
  ~OperationTexts() = default;
  // Good as long as the history and this are there.
  [[nodiscard]] std::string_view of(const Operation& operation);

 private:
  const History& history_;
  std::deque<std::string> digits_;
};

class TextOrigins {
 public:
  // What one operation wrote or appended; neither it nor what was read is copied.
  struct Piece {
    std::string_view text;
    std::uint32_t operation;
    bool append;
  };
  TextOrigins(std::span<const Piece> pieces, std::span<const std::string_view> reads);

  // False: there are too many ways to look at, and nothing below is known.
  [[nodiscard]] bool known() const { return work_left_ > 0; }
  // Whether every text that was read came about in one way.
  [[nodiscard]] bool one_way() const { return one_way_; }
  // Every text that was read, and those that it was before, the empty one first: none has two entries if one_way().
  [[nodiscard]] std::span<const SeenState> states() const { return states_; }
  // Of each read the state that it saw; SeenState::kNone: no writes and appends make it.
  [[nodiscard]] std::span<const std::uint32_t> read_states() const { return read_states_; }
  // Whether a text is one of states().
  [[nodiscard]] bool is_state(const SequenceHash& text) const { return numbers_.contains(text); }
  // Whether a read can show what a piece put there.
  [[nodiscard]] bool shown(const Piece& piece) const;

 private:
  struct Mixed {
    std::size_t operator()(const SequenceHash& hash) const { return hash.mixed(); }
  };
  // The operations that write, or append, one and the same text.
  struct Same {
    std::uint32_t count = 0;
    std::uint32_t operation = 0;
    bool shown = false;
  };
  struct Pieces {
    std::unordered_map<std::string_view, Same> by_text;
    std::vector<std::size_t> lengths;
    void add(const Piece& piece);
    void sort_lengths();
  };

  std::uint32_t trace(std::string_view text, std::size_t common);
  void find_reachable(std::string_view text, std::size_t common);
  void find_entries(std::string_view text, std::size_t length, std::vector<std::size_t>& open);
  std::uint32_t state_at(std::size_t length, std::vector<std::size_t>& open);
  void enter(std::uint32_t state, Same& pieces, std::uint32_t previous);
  [[nodiscard]] Same* find(Pieces& pieces, std::string_view text);

  Pieces writes_;
  Pieces appends_;
  std::vector<SeenState> states_;
  std::vector<std::uint32_t> read_states_;
  std::unordered_map<SequenceHash, std::uint32_t, Mixed> numbers_;  // of states
  bool one_way_ = true;
  std::size_t work_left_;
  // Of the text that is being traced, or was traced last:
  std::vector<SequenceHash> prefixes_;  // by length
  std::vector<bool> reachable_;         // whether writes and appends can make so much of it
};

}  // namespace chamber
