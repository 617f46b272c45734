#include "harness/check/safety/no_lost_acks.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "harness/check/enough_seen.h"
#include "harness/check/evidence.h"
#include "harness/check/safety/key_record.h"
#include "harness/check/safety/missed_writes.h"
#include "harness/check/safety/write_fates.h"
#include "harness/history/events.h"

namespace chamber {
namespace {

bool shows_list(const Operation& read) {
  return read.payload_size > 0 || !read.value;
}

class LostAcks {
 public:
  LostAcks(const History& history, const NoLostAcksOptions& options) : history_(history), options_(options) {
    for (const Event& event : history.events) {
      if (event.is<RoleChange>() && event.as<RoleChange>()->role.ends_with(".primary")) primaries_.push_back(&event);
    }
  }

  CheckResult judge() {
    result_.check = {"no_lost_acks", options_.workload};
    for (const auto& [number, record] : records_by_key(history_, options_.workload)) judge_key(number, record);
    if (result_.operations < std::max<std::uint64_t>(1, options_.least_operations)) {
      result_.summary = fmt::format("{} operations were acknowledged: too few to judge", result_.operations);
      if (result_.operations > 0) result_.undecided = Undecided::kTooShort;
      result_.evidence.clear();
      result_.violations.clear();
      return std::move(result_);
    }
    conclude();
    return std::move(result_);
  }

 private:
  void judge_key(std::uint64_t number, const KeyRecord& record) {
    if (unjudged_.empty()) unjudged_ = why_unjudged(history_, number, record).value_or("");
    std::uint64_t acknowledged = 0;
    for (const auto* changes : {&record.elements, &record.writes})
      acknowledged += static_cast<std::uint64_t>(std::ranges::count(*changes, Outcome::kOk, &Operation::outcome));
    result_.operations += acknowledged;
    const std::uint64_t looked_for_before = looked_for_;
    if (!record.elements.empty()) judge_elements(record);
    if (!record.writes.empty()) judge_writes(record);
    if (record.lacks_final_read()) {
      unread_.push_back(number);
    } else if (!record.holds_list()) {
      overwritten_ += acknowledged - (looked_for_ - looked_for_before);
    }
  }

  // What the last reads of a key show of its elements.
  struct Shown {
    std::unordered_set<std::int64_t> elements;
    const Operation* last = nullptr;
  };
  Shown last_shown(const KeyRecord& record) const {
    Shown lists;
    Shown singles;
    for (const Operation* read : record.reads) {  // by start
      if (!read->final && !options_.every_read) continue;
      if (shows_list(*read)) {
        lists.last = read;
      } else if (read->final) {
        singles.elements.insert(*read->value);
        singles.last = read;
      }
    }
    if (lists.last == nullptr) return singles;
    for (const std::int64_t value : elements_of(history_, *lists.last)) lists.elements.insert(value);
    return lists;
  }

  void judge_elements(const KeyRecord& record) {
    KeyViolations violations(history_, record, result_);
    const Shown shown = last_shown(record);
    for (const Operation* operation : record.elements) {
      const bool there = shown.elements.contains(*operation->value);
      if (operation->outcome == Outcome::kUnknown && there) ++recovered_;
      if (operation->outcome != Outcome::kOk) continue;
      const bool looked_for = shown.last != nullptr && operation->end <= shown.last->start;
      // Where elements are removed, one that is not there may be gone rightly.
      if (looked_for && (there ? shown.last->final : record.removals.empty())) ++looked_for_;
      if (looked_for && !there && record.removals.empty()) violations.add_loss(*operation, *shown.last);
    }
    judge_shown(record);
  }

  // What stands in final reads and should not.
  void judge_shown(const KeyRecord& record) {
    std::map<std::int64_t, std::uint64_t> most;  // how often each stands in one read
    const Operation* any = nullptr;
    for (const Operation* read : record.reads) {
      if (!read->final) continue;
      any = read;
      std::unordered_map<std::int64_t, std::uint64_t> in_one;
      for (const std::int64_t value : elements_of(history_, *read)) {
        most[value] = std::max(most[value], ++in_one[value]);
      }
    }
    if (any == nullptr) return;
    struct Tries {
      const Operation* last = nullptr;
      std::uint64_t possible = 0;
    };
    std::unordered_map<std::int64_t, Tries> tries;
    for (const Operation* operation : record.elements) {
      Tries& of_value = tries[*operation->value];
      of_value.last = operation;
      of_value.possible += operation->outcome == Outcome::kFail ? 0 : 1;
    }
    for (const auto& [value, count] : most) {
      const auto tried = tries.find(value);
      if (tried == tries.end()) {
        add_violation(result_, ViolationClass::kInvented, history_, any->start, any->end);
        add_finding(result_, fmt::format("invented: {} is in a final read of key {}, but was never written",
                                         history_.value_text(value), history_.key_text(any->key)));
      } else if (tried->second.possible == 0) {
        note(ViolationClass::kInvented, "present although it failed", *tried->second.last);
      } else if (options_.duplicates_fail && count > tried->second.possible) {
        Violation& duplicated =
            note(ViolationClass::kDuplicated, fmt::format("present {} times", count), *tried->second.last);
        if (count > 2) duplicated.detail = "applied twice or more";
      }
    }
  }

  void judge_writes(const KeyRecord& record) {
    KeyViolations violations(history_, record, result_);
    const auto is_current = [this](const Operation& read) { return options_.every_read || is_of_primary(read); };
    for (const WriteFate& fate : write_fates(record, is_current)) {
      looked_for_ += fate.fate == Fate::kNeverRead ? 0 : 1;
      if (fate.fate == Fate::kLost) violations.add_loss(*fate.write, *fate.missed_by);
      if (fate.fate != Fate::kStale) continue;
      ++missing_;
      if (longest_missing_.write == nullptr || fate.missing > longest_missing_.missing) longest_missing_ = fate;
    }
    for (const Operation* read : record.reads) {
      if (read->final && !may_be_there(record, *read))
        note(ViolationClass::kInvented, "invented: the value that it read was never written", *read);
    }
  }

  // A primary does not lag. The polls see a change of that role some seconds late.
  [[nodiscard]] bool is_of_primary(const Operation& read) const {
    const auto next = std::ranges::upper_bound(primaries_, read.start, {}, &Event::at);
    if (next == primaries_.begin() || read.node == 0) return false;
    const std::vector<std::string>& holders = (*std::prev(next))->as<RoleChange>()->holders;
    return holders.size() == 1 && holders.front() == history_.name(read.node) &&
           (next == primaries_.end() || (*next)->at > read.end + std::chrono::seconds(5));
  }

  static bool may_be_there(const KeyRecord& record, const Operation& read) {
    if (!read.value) return true;  // at first there was nothing
    return std::any_of(record.writes.begin(), record.writes.end(), [&](const Operation* write) {
      return write->outcome != Outcome::kFail && left_by(*write) == read.value && write->start <= read.end;
    });
  }

  Violation& note(ViolationClass type, const std::string& what, const Operation& operation) {
    return report_violation(result_, type, history_, {{what + ": ", &operation}});
  }
  [[nodiscard]] std::uint64_t count_of(ViolationClass type) const {
    const Violation* const found = result_.violation(type);
    return found == nullptr ? 0 : found->count;
  }

  void conclude() {
    const std::uint64_t unverified = result_.operations - looked_for_ - overwritten_;
    const std::uint64_t invented = count_of(ViolationClass::kInvented);
    const std::uint64_t duplicated = count_of(ViolationClass::kDuplicated);
    result_.summary = fmt::format("{} writes acknowledged, {} verified: {} lost", result_.operations, looked_for_,
                                  count_of(ViolationClass::kLost));
    if (invented + duplicated > 0) result_.summary += fmt::format(", {} invented, {} duplicated", invented, duplicated);
    if (recovered_ > 0) result_.summary += fmt::format("; {} with an unknown outcome were applied", recovered_);
    if (overwritten_ > 0) result_.summary += fmt::format("; {} were overwritten before any read", overwritten_);
    if (unverified > 0) result_.summary += fmt::format("; {} are not verified", unverified);
    tell_missing();
    if (!result_.violations.empty()) {
      result_.judgement = Judgement::kFail;
    } else if ((options_.needs_most_verified ? seen_too_little : seen_far_too_little)(looked_for_,
                                                                                      result_.operations)) {
      result_.summary += kSeenTooLittle;
      if (overwritten_ > 0) result_.summary += "; raise the load's `reads` or `keys`";
    } else if (unread_.empty() && unjudged_.empty()) {
      result_.judgement = Judgement::kPass;
      // A lagging copy shows the same as one that has lost the write.
      result_.could_miss_loss = !options_.every_read && overwritten_ > 0;
      if (result_.could_miss_loss)
        result_.remark = fmt::format("its reads may lag, and {} writes were overwritten before any read", overwritten_);
    }
    if (!unjudged_.empty()) result_.summary += "; " + unjudged_;
    if (unread_.empty()) return;
    result_.summary += fmt::format("; {} of the keys had no final read, starting with key {}", unread_.size(),
                                   history_.key_text(unread_.front()));
  }

  // What was not lost, and yet not shown.
  void tell_missing() {
    if (missing_ == 0) return;
    result_.summary +=
        fmt::format("; {} were stored but invisible for up to {}", missing_, human(longest_missing_.missing));
    add_finding(result_, "stored but not visible: " + history_.describe(*longest_missing_.write),
                {"by " + history_.describe(*longest_missing_.missed_by)});
  }

  const History& history_;
  const NoLostAcksOptions& options_;
  std::vector<const Event*> primaries_;
  std::vector<std::uint64_t> unread_;  // keys that were written to
  std::string unjudged_;               // why what some key's reads show tells nothing
  std::uint64_t looked_for_ = 0;
  std::uint64_t overwritten_ = 0;
  std::uint64_t recovered_ = 0;
  std::uint64_t missing_ = 0;
  WriteFate longest_missing_;
  CheckResult result_;
};

}  // namespace

CheckResult check_no_lost_acks(const History& history, const NoLostAcksOptions& options) {
  const std::optional<History> steps = transaction_steps(history, options.workload);
  return LostAcks(steps ? *steps : history, options).judge();
}

}  // namespace chamber
