#include "harness/check/linearizability/text_origins.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

namespace chamber {

std::string_view OperationTexts::of(const Operation& operation) {
  if (!operation.value) return {};
  const auto text = static_cast<std::uint64_t>(*operation.value - kTextValue);
  if (*operation.value >= kTextValue && text < history_.texts.size()) return history_.texts[text];
  return digits_.emplace_back(fmt::to_string(*operation.value));
}

void TextOrigins::Pieces::add(const Piece& piece) {
  Same& same = by_text[piece.text];
  if (same.count++ == 0) lengths.push_back(piece.text.size());
  same.operation = piece.operation;
}

void TextOrigins::Pieces::sort_lengths() {
  std::sort(lengths.begin(), lengths.end());
  lengths.erase(std::unique(lengths.begin(), lengths.end()), lengths.end());
}

TextOrigins::TextOrigins(std::span<const Piece> pieces, std::span<const std::string_view> reads)
    : states_(1), read_states_(reads.size(), SeenState::kNone), prefixes_(1) {
  // An empty append changes nothing.
  for (const Piece& piece : pieces) {
    if (!piece.append || !piece.text.empty()) (piece.append ? appends_ : writes_).add(piece);
  }
  writes_.sort_lengths();
  appends_.sort_lengths();

  // Texts that can be told apart take one or two looks a byte.
  constexpr std::size_t kLooksPerByte = 16;
  constexpr std::size_t kLeast = 4096;
  work_left_ = kLeast;
  for (const std::string_view read : reads) work_left_ += kLooksPerByte * read.size();

  // A text comes after all that go on from it, and what two have in common is looked at once.
  std::vector<std::uint32_t> order(reads.size());
  std::iota(order.begin(), order.end(), 0U);
  std::sort(order.begin(), order.end(), [&](std::uint32_t a, std::uint32_t b) { return reads[a] > reads[b]; });
  std::string_view before;
  for (const std::uint32_t read : order) {
    const std::string_view text = reads[read];
    const auto differ = std::mismatch(text.begin(), text.end(), before.begin(), before.end()).first;
    read_states_[read] = trace(text, static_cast<std::size_t>(differ - text.begin()));
    before = text;
    if (!known()) return;
  }
}

bool TextOrigins::shown(const Piece& piece) const {
  const Pieces& pieces = piece.append ? appends_ : writes_;
  const auto found = pieces.by_text.find(piece.text);
  return found != pieces.by_text.end() && found->second.shown;
}

TextOrigins::Same* TextOrigins::find(Pieces& pieces, std::string_view text) {
  if (work_left_ > 0) --work_left_;
  const auto found = pieces.by_text.find(text);
  return found == pieces.by_text.end() ? nullptr : &found->second;
}

// `common`: the length that it has in common with the text before it.
std::uint32_t TextOrigins::trace(std::string_view text, std::size_t common) {
  find_reachable(text, common);
  if (!reachable_[text.size()]) return SeenState::kNone;
  std::vector<std::size_t> open;  // lengths of new states whose entries are not known yet
  const std::uint32_t state = state_at(text.size(), open);
  while (!open.empty() && work_left_ > 0) {
    const std::size_t length = open.back();
    open.pop_back();
    find_entries(text, length, open);
  }
  return state;
}

void TextOrigins::find_reachable(std::string_view text, std::size_t common) {
  prefixes_.resize(common + 1);
  for (const char c : text.substr(common)) {
    prefixes_.push_back(prefixes_.back());
    prefixes_.back().push_back(static_cast<unsigned char>(c));
  }
  reachable_.resize(common + 1, true);  // of the first text of all: no text at all
  reachable_.resize(text.size() + 1, false);
  if (text.size() == common) return;
  for (const std::size_t length : writes_.lengths) {
    if (length > common && length <= text.size() && find(writes_, text.substr(0, length)) != nullptr) {
      reachable_[length] = true;
    }
  }
  const std::size_t longest = appends_.lengths.empty() ? 0 : appends_.lengths.back();
  for (std::size_t from = common > longest ? common - longest : 0; from < text.size() && work_left_ > 0; ++from) {
    if (!reachable_[from]) continue;
    for (const std::size_t length : appends_.lengths) {
      if (from + length > text.size()) break;
      if (from + length <= common || reachable_[from + length]) continue;
      if (find(appends_, text.substr(from, length)) != nullptr) reachable_[from + length] = true;
    }
  }
}

std::uint32_t TextOrigins::state_at(std::size_t length, std::vector<std::size_t>& open) {
  const auto next = static_cast<std::uint32_t>(length == 0 ? 0 : states_.size());
  const auto [found, added] = numbers_.emplace(prefixes_[length], next);
  if (!added) return found->second;
  if (next != 0) states_.emplace_back();
  open.push_back(length);
  return next;
}

void TextOrigins::find_entries(std::string_view text, std::size_t length, std::vector<std::size_t>& open) {
  const std::uint32_t state = numbers_.at(prefixes_[length]);
  if (Same* writes = find(writes_, text.substr(0, length))) enter(state, *writes, SeenState::kNone);
  for (const std::size_t piece : appends_.lengths) {
    if (piece > length) break;
    if (!reachable_[length - piece]) continue;
    Same* appends = find(appends_, text.substr(length - piece, piece));
    if (appends != nullptr) enter(state, *appends, state_at(length - piece, open));
  }
}

// The empty text was there at first: who writes it brings it about a second time.
void TextOrigins::enter(std::uint32_t state, Same& pieces, std::uint32_t previous) {
  pieces.shown = true;
  if (state == 0 || states_[state].entry != SeenState::kNone || pieces.count > 1) one_way_ = false;
  states_[state] = {pieces.operation, previous};
}

}  // namespace chamber
