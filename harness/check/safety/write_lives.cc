#include "harness/check/safety/write_lives.h"

#include <algorithm>
#include <map>
#include <span>
#include <unordered_map>

#include "harness/check/safety/key_record.h"

namespace chamber {
namespace {

using LivesByValue = std::unordered_map<std::optional<std::int64_t>, WriteLife*>;

void note_shown(const LivesByValue& lives, std::optional<std::int64_t> value, const Operation& read) {
  const auto life = lives.find(value);
  if (life != lives.end() && !life->second->is_lost())
    life->second->alive = std::max(life->second->alive, read.final ? kNever : read.start);
}

void follow_elements(const History& history, const KeyRecord& record, std::span<WriteLife> lives,
                     const LivesByValue& by_value) {
  if (record.reads.empty() || !record.removals.empty()) return;
  const Operation& last = *record.reads.back();
  if (last.value && last.payload_size == 0) return;
  for (const Operation* const read : record.reads) {
    Operation as_seen = *read;
    as_seen.final = read == &last && read->final;  // only the last read decides
    for (const std::int64_t element : history.payload_of(*read)) note_shown(by_value, element, as_seen);
  }
  for (WriteLife& life : lives) {
    life.alive = std::max(life.alive, by_value.at(life.write.value)->alive);  // a value may be added twice
    if (life.alive < last.start)
      life.missed = (*std::ranges::upper_bound(record.reads, life.alive, {}, &Operation::start))->end;
  }
}

void follow_values(const KeyRecord& record, std::span<WriteLife> lives, const LivesByValue& by_value) {
  // A compare-and-set that succeeded shows its expected value, as a read does.
  std::vector<const Operation*> looks = record.reads;
  for (const WriteLife& life : lives) {
    if (life.write.function == Function::kCas) looks.push_back(&life.write);
  }
  std::ranges::stable_sort(looks, {}, &Operation::start);
  const auto shown_by = [](const Operation* look) {
    return look->function == Function::kCas ? look->expected : look->value;
  };
  std::unordered_map<std::optional<std::int64_t>, Instant> last_shown;
  for (const Operation* const look : looks) last_shown[shown_by(look)] = look->start;
  auto next = lives.begin();
  std::multimap<Instant, WriteLife*> standing;  // acknowledged before the look, by their start
  const ValueTimes times(record);
  for (const Operation* const look : looks) {
    for (; next != lives.end() && next->write.end < look->start; ++next) standing.emplace(next->write.start, &*next);
    const ValueTimes::Times* const shown = times.find(shown_by(look));
    if (shown == nullptr) continue;
    note_shown(by_value, shown_by(look), *look);
    auto undone = standing.upper_bound(shown->last_end);
    if (undone == standing.end()) continue;
    // If the newest value is shown again later, this look was only stale.
    const auto again = last_shown.find(standing.rbegin()->second->write.value);
    if (again != last_shown.end() && again->first && again->second > look->end) continue;
    for (; undone != standing.end(); undone = standing.erase(undone)) {
      undone->second->missed = look->end;
      undone->second->alive = std::min(undone->second->alive, look->start);
    }
  }
}

}  // namespace

std::vector<WriteLife> write_lives(const History& history, const std::string& workload) {
  const auto by_end = [](const WriteLife& life) { return life.write.end; };
  const std::optional<History> steps = transaction_steps(history, workload);
  const History& judged = steps ? *steps : history;
  std::vector<WriteLife> all;
  for (const auto& [key, record] : records_by_key(judged, workload)) {
    const std::size_t first = all.size();
    for (const Operation* const write : record.holds_list() ? record.elements : record.writes) {
      if (write->outcome == Outcome::kOk) all.push_back({*write, write->end});
    }
    const std::span<WriteLife> lives = std::span(all).subspan(first);
    std::ranges::stable_sort(lives, {}, by_end);
    LivesByValue by_value;
    for (WriteLife& life : lives) by_value[life.write.value] = &life;
    if (!record.holds_list()) {
      follow_values(record, lives, by_value);
      continue;
    }
    follow_elements(judged, record, lives, by_value);
  }
  std::ranges::stable_sort(all, {}, by_end);
  return all;
}

}  // namespace chamber
