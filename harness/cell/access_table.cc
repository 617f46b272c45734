#include "harness/cell/access_table.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace chamber {

void AccessTable::add(const std::string& who, const std::string& what, bool may, bool got) {
  columns_.insert(what);
  ++attempts_;
  allowed_ += may ? 1 : 0;
  Pair& pair = rows_[who][what];
  ++pair.tried;
  pair.got += got ? 1 : 0;
  if (may == got) return;
  pair.wrong = true;
  wrong_.insert(fmt::format("{} {} {}", who, got ? "gets at" : "does not get at", what));
}

std::string AccessTable::table() const {
  std::size_t widest = 1;
  for (const auto& [who, row] : rows_) widest = std::max(widest, who.size());
  std::string text = fmt::format("\n| {:{}} | {} |", "", widest, fmt::join(columns_, " | "));
  for (const auto& [who, row] : rows_) {
    text += fmt::format("\n| {:{}} |", who, widest);
    for (const std::string& what : columns_) {
      const Pair pair = row.contains(what) ? row.at(what) : Pair();
      std::string cell = fmt::format("{} of {}", pair.got, pair.tried);
      if (pair.got == 0) cell = "no";
      if (pair.got == pair.tried) cell = pair.tried == 0 ? "" : "yes";
      text += fmt::format(" {:{}} |", pair.wrong ? cell + "!" : cell, what.size());
    }
  }
  return text;
}

CheckedGuarantee AccessTable::finding(std::string promise) const {
  if (!wrong_.empty()) return {std::move(promise), false, fmt::format("{}{}", fmt::join(wrong_, "; "), table())};
  return {std::move(promise), allowed_ > 0 && allowed_ < attempts_,
          fmt::format("{} attempts were let through and {} refused{}", allowed_, attempts_ - allowed_, table())};
}

}  // namespace chamber
