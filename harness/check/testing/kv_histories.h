// Key-value histories for the tests and benchmarks of the judge, drawn from a seed: clients that write, append and read
// without a pause, and at the end of the history one thing that is wrong, if any.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <unordered_map>
#include <vector>

#include "harness/check/testing/test_histories.h"

namespace chamber {

enum class KvWrong : std::uint8_t {
  kNothing,
  kStaleRead,   // what a write had replaced
  kLostAppend,  // acknowledged, and not there
  kReordered,   // the last two appends in the other order
  kUnwritten,   // what nobody wrote
};

struct KvRun {
  std::uint64_t operations = 2000;
  std::uint32_t clients = 50;
  std::uint64_t keys = 10;
  double appends = 0.5;     // share
  double writes = 0.1;      // share
  double unknown = 0;       // of writes and appends
  std::uint64_t texts = 0;  // how many different ones; 0: each operation has its own
  KvWrong wrong = KvWrong::kNothing;
};

class KvHistory {
 public:
  KvHistory(Random& random, const KvRun& run) : random_(random), run_(run), keys_(run.keys) {}

  History draw() {
    plan();
    std::stable_sort(planned_.begin(), planned_.end(),
                     [](const Planned& a, const Planned& b) { return a.moment < b.moment; });
    for (std::size_t i = 0; i < planned_.size(); ++i) {
      late_ = i > planned_.size() * 4 / 5;
      if (planned_[i].moment != INT64_MAX) take_effect(planned_[i].operation);
      history_.operations.push_back(planned_[i].operation);
    }
    history_.sort();
    history_.complete_until = kNever - Duration(1);
    return std::move(history_);
  }

 private:
  struct Planned {
    std::int64_t moment;  // at which it takes effect; INT64_MAX: never
    Operation operation;
  };
  struct Key {
    std::string text;
    std::string before;               // the last write …
    Instant replaced;                 // … which had ended then
    std::vector<std::string> pieces;  // of text, what was appended last at the end
  };

  // Most operations are short, some take many times as long.
  std::int64_t some_time() { return 1 + static_cast<std::int64_t>(-1000 * std::log(1 - random_.unit())); }

  void plan() {
    struct Client {
      std::int64_t free = 0;
      std::uint32_t process = 0;
    };
    std::vector<Client> clients(run_.clients);
    std::uint32_t processes = 0;
    for (Client& client : clients) client = {some_time(), processes++};
    for (std::uint64_t i = 0; i < run_.operations; ++i) {
      Client& client = *std::min_element(clients.begin(), clients.end(),
                                         [](const auto& a, const auto& b) { return a.free < b.free; });
      Planned plan{};
      Operation& operation = plan.operation;
      const std::int64_t start = client.free;
      const std::int64_t end = start + some_time();
      plan.moment = start + static_cast<std::int64_t>(random_.below(static_cast<std::uint64_t>(end - start)));
      client.free = end + 1 + static_cast<std::int64_t>(random_.below(100));
      operation.start = operation.intended = Instant(Duration(start));
      operation.end = Instant(Duration(end));
      operation.process = client.process;
      operation.key = random_.below(run_.keys);
      operation.outcome = Outcome::kOk;
      const double kind = random_.unit();
      operation.function = kind < run_.appends                 ? Function::kAppend
                           : kind < run_.appends + run_.writes ? Function::kWrite
                                                               : Function::kRead;
      if (operation.function != Function::kRead) {
        operation.value = number_of(run_.texts > 0 ? fmt::format("{} ", random_.below(run_.texts))
                                                   : fmt::format("{} of {}, ", i, client.process));
        if (random_.chance(run_.unknown)) {
          // Takes effect now, later, or never; its client goes on under another name.
          operation.outcome = Outcome::kUnknown;
          if (random_.chance(0.3)) plan.moment += 10 * some_time();
          if (random_.chance(0.3)) plan.moment = INT64_MAX;
          client.process = processes++;
        }
      }
      planned_.push_back(plan);
    }
  }

  void take_effect(Operation& operation) {
    Key& key = keys_[operation.key];
    const auto is_due = [&](KvWrong wrong) { return late_ && run_.wrong == wrong; };
    if (operation.function == Function::kRead) {
      operation.value = number_of(is_due(run_.wrong) ? wrong_text(key, operation.start) : key.text);
      return;
    }
    const std::string& text = history_.texts[static_cast<std::size_t>(*operation.value - kTextValue)];
    if (operation.function == Function::kWrite) {
      key = {text, key.text, operation.end, {}};
    } else if (is_due(KvWrong::kLostAppend) && operation.outcome == Outcome::kOk) {
      run_.wrong = KvWrong::kNothing;
    } else {
      key.text += text;
      key.pieces.push_back(text);
    }
  }

  // What a read shows in place of the key's text, once; the text itself when there is nothing yet to be wrong about.
  std::string wrong_text(const Key& key, Instant start) {
    std::string wrong = key.text;
    if (run_.wrong == KvWrong::kStaleRead && key.replaced < start && !key.before.empty()) wrong = key.before;
    if (run_.wrong == KvWrong::kUnwritten) wrong += "nobody's";
    if (run_.wrong == KvWrong::kReordered && key.pieces.size() > 1) {
      const std::string& last = key.pieces.back();
      const std::string& other = key.pieces[key.pieces.size() - 2];
      wrong.resize(wrong.size() - last.size() - other.size());
      wrong += last + other;
    }
    if (wrong != key.text) run_.wrong = KvWrong::kNothing;
    return wrong;
  }

  std::optional<std::int64_t> number_of(const std::string& text) {
    if (text.empty()) return std::nullopt;
    const auto [found, added] = numbers_.emplace(text, kTextValue + static_cast<std::int64_t>(history_.texts.size()));
    if (added) history_.texts.push_back(text);
    return found->second;
  }

  Random& random_;
  KvRun run_;
  std::vector<Key> keys_;
  std::vector<Planned> planned_;
  History history_;
  std::unordered_map<std::string, std::int64_t> numbers_;  // of history_.texts
  bool late_ = false;
};

inline History kv_history(Random& random, const KvRun& run) {
  return KvHistory(random, run).draw();
}

}  // namespace chamber
