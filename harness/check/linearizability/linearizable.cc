#include "harness/check/linearizability/linearizable.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

#include "harness/check/enough_seen.h"
#include "harness/check/evidence.h"
#include "harness/check/linearizability/counterexample.h"
#include "harness/check/linearizability/key_search.h"
#include "harness/check/linearizability/model_judges.h"
#include "harness/check/linearizability/multi_register_model.h"
#include "harness/check/safety/failed_but_seen.h"
#include "harness/check/safety/missed_writes.h"
#include "harness/check/safety/write_fates.h"

namespace chamber {
namespace {

constexpr std::array<std::string_view, 5> kModelNames = {"register", "kv", "set", "queue", "multi-register"};

// What a model is made of, for the parts that don't care which it is.
struct ModelParts {
  PartitionJudge judge;
  std::vector<Function> functions;  // that it has
  std::vector<Function> lookers;    // without one of these that is ok, nothing was judged
};

ModelParts parts_of(const LinearizableOptions& options, const History& history) {
  switch (options.model) {
    case Model::kRegister:
      return {register_judge(),
              {Function::kRead, Function::kWrite, Function::kCas, Function::kDelete},
              {Function::kRead, Function::kCas}};
    case Model::kKv:
      return {kv_judge(history), {Function::kRead, Function::kWrite, Function::kAppend}, {Function::kRead}};
    case Model::kSet:
      return {set_judge(history), {Function::kRead, Function::kAdd, Function::kRemove}, {Function::kRead}};
    case Model::kQueue:
      return {queue_judge(), {Function::kEnqueue, Function::kDequeue}, {Function::kDequeue}};
    case Model::kMultiRegister:
      return {multi_register_judge(history, options.time), {Function::kTxn}, {Function::kTxn}};
  }
  return {};
}

// A value that is not of the model's kind would be taken for none: whoever wrote a list would have written nothing.
std::optional<std::string_view> misshapen(const History& history, Model model, const Operation& operation) {
  if (model == Model::kMultiRegister) {
    if (MultiRegisterModel::traits(history, operation).registers) return std::nullopt;
    return "a transaction on registers writes and reads single values";
  }
  const bool element = operation.function == Function::kAdd || operation.function == Function::kRemove ||
                       operation.function == Function::kEnqueue;
  if (element && !operation.value) return "an element has a value";
  const bool may_be_list = model == Model::kSet && operation.function == Function::kRead;
  if (operation.payload_size > 0 && !may_be_list) return "only the read of a set shows a list";
  return std::nullopt;
}

// Of more operations than can be looked at (shrinking came to its limit), the last: the conflict is at the end.
std::vector<Bar> draw(const History& history, std::span<const Operation* const> operations,
                      const OperationList& order) {
  constexpr std::size_t kMostBars = 100;
  std::vector<Bar> bars;
  for (const Operation* operation : operations.last(std::min(kMostBars, operations.size()))) {
    Bar bar;
    bar.process = operation->process;
    bar.label = history.call(*operation);
    bar.start = operation->start - history.origin;
    if (operation->end != kNever) bar.end = operation->end - history.origin;
    bar.outcome = to_string(operation->outcome);
    const auto place = std::find(order.begin(), order.end(), operation);
    if (place != order.end()) bar.rank = static_cast<std::uint32_t>(place - order.begin());
    bars.push_back(std::move(bar));
  }
  return bars;
}

void explain_failed_but_seen(const History& history, const FailedButSeen& found, CheckResult& result) {
  const Operation& failed = *found.failed.front();
  result.summary = fmt::format("{} had failed, and {} saw it", history.call(failed), history.call(*found.look));
  for (const Operation* operation : found.failed) result.evidence.push_back(history.describe(*operation));
  result.evidence.push_back(history.describe(*found.look));
  OperationList shown = found.failed;
  shown.push_back(found.look);
  result.drawing = draw(history, shown, {});
}

// `steps`: what the verdict took. Twice as much is what the help for the reader may take, and in any case what finds
// the end of the shortest prefix by halves.
void explain(const History& history, const ModelParts& parts, const Partition& partition, const Limits& limits,
             std::uint64_t steps, CheckResult& result) {
  constexpr std::size_t kMostLines = 40;
  constexpr std::uint64_t kLeastSteps = 30'000;
  constexpr std::uint64_t kStepsPerOperation = 32;
  const std::uint64_t most_steps = kLeastSteps + kStepsPerOperation * partition.operations.size() + 2 * steps;
  const Counterexample example = find_counterexample(parts.judge, partition.operations, limits, most_steps);
  const std::string key = history.key_text(partition.key);
  const bool transactions = partition.operations.front()->function == Function::kTxn;
  const std::string where = transactions && partition.key == 0 ? "" : fmt::format(" on key {}", key);
  result.summary = fmt::format(
      "the {}{} are not linearizable: by {} into the run, clients had answers that no order of them explains",
      transactions ? "transactions" : "operations", where, history.when(example.until));
  result.evidence.push_back(fmt::format("{} operations conflict, of the {}{}{}:", example.operations.size(),
                                        partition.operations.size(), where,
                                        example.smallest ? "" : " (this set may not be minimal)"));
  for (const Operation* operation : example.operations) {
    if (result.evidence.size() > kMostLines) {
      result.evidence.emplace_back("…");
      break;
    }
    result.evidence.push_back(history.describe(*operation));
  }
  std::string order;
  for (std::size_t i = 0; i < std::min(kMostLines, example.longest.size()); ++i) {
    if (!order.empty()) order += ", ";
    order += history.call(*example.longest[i]);
  }
  if (example.longest.size() > kMostLines) order += fmt::format(", … {} in all", example.longest.size());
  result.evidence.push_back(fmt::format("the longest valid order found: {}", order.empty() ? "none" : order));
  result.drawing = draw(history, example.operations, example.longest);
}

// The smallest conflict can be an early write and a late read, which does not say when the value vanished.
void add_time_of_loss(const History& history, const KeyRecord& record, CheckResult& result) {
  const std::vector<WriteFate> fates = write_fates(record, true);
  const auto lost = std::ranges::find(fates, Fate::kLost, &WriteFate::fate);
  if (lost == fates.end()) return;
  std::vector<std::string> lines;
  for (const QuotedOperation& quoted : when_vanished(history, record, *lost->write, *lost->missed_by))
    lines.push_back(quoted.words + history.describe(*quoted.operation));
  add_finding(result, lines.front(), {lines.begin() + 1, lines.end()}, SIZE_MAX);
}

// The search stops at the first key without an order. Missed writes are cheap to count on all keys, and the keys that
// have none may still be wrong in another way.
void count_violations(const History& history, const LinearizableOptions& options, const ModelParts& parts,
                      std::vector<Partition> keys, const KeySearch& found, CheckResult& result) {
  const std::uint64_t failed_key = keys[*found.failed].key;
  Limits limits = options.limits;
  limits.time = options.explanation;
  // A register that has an order has missed no write, and the order is found faster than the writes are counted.
  if (Meter meter(limits); options.model == Model::kRegister) keys = doubtful_keys(parts.judge, keys, found, meter);
  const auto only_adds_or_replaces = [](const Partition& key) {
    return std::ranges::none_of(key.operations, [](const Operation* one) {
      return one->function == Function::kRemove || one->function == Function::kAppend;
    });
  };
  std::set<std::uint64_t> counted;
  if (options.model != Model::kQueue && options.model != Model::kMultiRegister &&
      std::ranges::all_of(keys, only_adds_or_replaces)) {
    std::map<std::uint64_t, KeyRecord> records;
    for (const Partition& key : keys) records.merge(records_by_key(history, key.operations));
    const std::vector<StaleRead> reads = find_stale_reads(history, records);
    add_missed_writes(history, records, reads, Reads::kCurrent, ViolationClass::kWrongData, result);
    for (const StaleRead& one : reads) counted.insert(one.read->key);
  }
  if (counted.contains(failed_key)) {
    std::erase_if(keys, [&](const Partition& key) { return counted.contains(key.key); });
    Meter meter(limits);
    const KeySearch other = keys.empty() ? KeySearch() : search_keys(parts.judge, keys, limits.threads, meter);
    if (!other.failed) return;
    add_violation(result, ViolationClass::kWrongData);
    result.summary += fmt::format("; key {} has no order either", history.key_text(keys[*other.failed].key));
  } else if (!result.drawing.empty()) {
    add_violation(result, ViolationClass::kWrongData, history, history.origin + result.drawing.front().start,
                  history.origin + result.drawing.back().start);
  }
}

// An order explains any write that was overwritten before a read, whether it was stored or not.
void account_for_writes(const History& history, const std::string& workload, CheckResult& result) {
  std::map<std::uint64_t, KeyRecord> unread = records_by_key(history, workload);
  std::uint64_t writes = 0;
  std::uint64_t verified = 0;
  for (const auto& [key, record] : unread) {
    for (const WriteFate& write : write_fates(record, true)) {
      ++writes;
      verified += write.fate == Fate::kNeverRead ? 0 : 1;
    }
  }
  if (writes > 0 && seen_far_too_little(verified, writes)) {
    result.could_miss_loss = true;
    result.remark = fmt::format("only {} of {} acknowledged writes were read back", verified, writes);
  }
  std::erase_if(unread, [](const auto& entry) { return !entry.second.lacks_final_read(); });
  if (unread.empty()) return;
  result.judgement = Judgement::kInconclusive;
  result.summary +=
      fmt::format("; the last writes are not verified: {} of the keys had no final read, starting with key {}",
                  unread.size(), history.key_text(unread.begin()->first));
}

}  // namespace

std::string_view to_string(Model model) {
  return kModelNames.at(static_cast<std::size_t>(model));
}

std::optional<Model> model_from(std::string_view text) {
  const auto found = std::find(kModelNames.begin(), kModelNames.end(), text);
  if (found == kModelNames.end()) return std::nullopt;
  return static_cast<Model>(found - kModelNames.begin());
}

CheckResult check_linearizable(const History& history, const LinearizableOptions& options) {
  const Instant started = now();
  CheckResult result;
  result.check = {"linearizable", options.workload};
  const ModelParts parts = parts_of(options, history);

  const auto workload = options.workload.empty() ? std::nullopt : history.find_name(options.workload);
  OperationList operations;
  std::uint64_t looked = 0;
  for (const Operation& operation : history.operations) {
    if (!options.workload.empty() && operation.workload != workload) continue;
    if (!std::ranges::contains(parts.functions, operation.function)) {
      result.summary = fmt::format("a {} has no {}: {}", to_string(options.model), to_string(operation.function),
                                   history.describe(operation));
      return result;
    }
    if (const auto wrong = misshapen(history, options.model, operation)) {
      result.summary = fmt::format("{}: {}", *wrong, history.describe(operation));
      return result;
    }
    operations.push_back(&operation);
    if (operation.outcome != Outcome::kOk) continue;
    ++result.operations;
    const bool blind = operation.function == Function::kTxn && !MultiRegisterModel::traits(history, operation).sees;
    if (std::ranges::contains(parts.lookers, operation.function) && !blind) ++looked;
  }
  if (result.operations < options.least_operations || looked == 0) {
    result.summary =
        fmt::format("{} operations were ok, {} of them observed a value: too few to judge", result.operations, looked);
    if (looked > 0) result.undecided = Undecided::kTooShort;
    return result;
  }

  const Partitions partitions = partition_by_key(operations);
  Meter meter(options.limits);
  const KeySearch found = search_keys(parts.judge, partitions.partitions, options.limits.threads, meter);
  if (found.failed) {
    result.judgement = Judgement::kFail;
    const Partition& partition = partitions.partitions[*found.failed];
    if (const auto seen = find_failed_but_seen(history, options.model, partition.operations)) {
      explain_failed_but_seen(history, *seen, result);
    } else {
      Limits limits = options.limits;
      limits.time = options.explanation;
      explain(history, parts, partition, limits, found.steps, result);
      if (options.accounts_for_writes)
        add_time_of_loss(history, records_by_key(history, partition.operations)[partition.key], result);
    }
    count_violations(history, options, parts, partitions.partitions, found, result);
  } else if (found.gave_up) {
    result.gave_up = true;
    result.summary =
        fmt::format("gave up on key {} at {}", history.key_text(partitions.partitions[*found.gave_up].key), found.why);
  } else {
    result.judgement = Judgement::kPass;
    result.summary =
        fmt::format("{} operations on {} keys are linearizable", result.operations, partitions.partitions.size());
    result.could_miss_loss = !options.accounts_for_writes;
    if (options.accounts_for_writes) account_for_writes(history, options.workload, result);
  }
  result.took = now() - started;
  return result;
}

}  // namespace chamber
