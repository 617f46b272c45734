#include "harness/check/service/downtime.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <span>

#include "harness/check/baseline/baseline.h"
#include "harness/check/exemptions.h"
#include "harness/check/run_facts.h"
#include "harness/check/service/kinds.h"
#include "harness/check/service/latency.h"
#include "harness/check/service/request_timer.h"
#include "harness/check/service/scattered.h"
#include "harness/check/time/window_index.h"
#include "harness/check/violations.h"

namespace chamber {
namespace {

// The bad requests in groups of any size. One that does not count is a group of its own.
auto bad_groups(const RequestStream& stream, Duration window, double share, bool with_slow) {
  const auto is_bad = [&](std::size_t i) {
    return (stream[i].failed && !stream[i].by_chance) || (with_slow && stream[i].slow);
  };
  std::vector<bool> counts(stream.size());
  for (std::size_t last = 0, first = 0, marked = 0, good = 0; last < stream.size(); ++last) {
    good += is_bad(last) ? 0 : 1;
    while (first < last && stream[last].at - stream[first].at >= window) good -= is_bad(first++) ? 0 : 1;
    if (static_cast<double>(good) >= share * static_cast<double>(last - first + 1)) continue;
    for (marked = std::max(marked, first); marked <= last; ++marked) counts[marked] = true;
  }
  std::vector<std::vector<std::size_t>> groups(1);
  for (std::size_t i = 0, open = 0; i < stream.size(); ++i) {
    if (!is_bad(i)) continue;
    const std::size_t next = groups[open].empty() ? i : groups[open].back() + 1;
    if (counts[i] && (next == i || stream[i - 1].at - stream[next].at < window)) {
      groups[open].push_back(i);
    } else {
      if (counts[i]) open = groups.size();
      groups.push_back({i});
    }
  }
  return groups;
}

// Whether independent errors at `rate` could come as close together as any part of the group, somewhere in the stream.
bool is_chance_cluster(std::span<const std::size_t> group, std::size_t requests, double rate) {
  constexpr double kOnceInRuns = 1e-3;
  constexpr std::size_t kNeverChance = 64;
  if (rate == 0 || group.size() >= kNeverChance) return false;
  const double tries = std::max(1.0, rate * static_cast<double>(requests));
  for (std::size_t first = 0; first < group.size(); ++first) {
    for (std::size_t last = first + 2; last < group.size(); ++last) {
      const FailureCount following{group[last] - group[first], last - first};
      if (following.share() > rate && tries * chance_of(following, rate) < kOnceInRuns) return false;
    }
  }
  return true;
}

// A burst has one or two failures, or its kind is served again within a second.
std::vector<RequestFate> fates_of(const RequestStream& stream) {
  struct Row {
    std::size_t first = 0;
    std::size_t length = 0;
  };
  std::vector fates(stream.size(), RequestFate::kServed);
  std::map<RequestKind, Row> rows;
  for (std::size_t i = 0; i < stream.size(); ++i) {
    Row& row = rows[stream[i].kind];
    if (stream[i].failed && row.length++ == 0) row.first = i;
    if (stream[i].failed) fates[i] = row.length == 1 ? RequestFate::kStartsBurst : RequestFate::kFailed;
    if (row.length > 2 && stream[i].at - stream[row.first].at >= std::chrono::seconds(1))
      fates[row.first] = RequestFate::kFailed;
    if (!stream[i].failed) row.length = 0;
  }
  return fates;
}

struct DowntimeFinder {
  const DowntimeRule& rule;
  RequestStream load;
  WindowIndex faults = {};
  std::set<Instant> fault_edges = {};  // their starts and their undoing
  std::vector<Outage> found = {};

  void add(RequestStream stream, const std::optional<std::string>& kind, double stray_rate = 0) {
    constexpr std::size_t kLeastGroup = 3;
    const bool are_probes = kind == to_string(Function::kConnect);
    const Duration window = are_probes ? Duration::zero() : rule.window;
    for (const auto& group : bad_groups(stream, window, rule.share, /*with_slow=*/false)) {
      if (group.size() < kLeastGroup) continue;
      if (is_chance_cluster(group, stream.size(), stray_rate)) {
        for (const std::size_t i : group) {
          stream[i].by_chance = true;
          add_stray(stream[i], stream[i], kind);
        }
      } else {
        add_failures(stream, group, kind);
      }
    }
    // A rule with a latency limit or a lower share says itself how many requests may fail.
    if (!are_probes && !rule.slower_than && rule.share >= DowntimeRule().share) add_episodes(stream, kind);
    for (const auto& group : bad_groups(stream, window, rule.share, /*with_slow=*/true)) {
      if (group.size() >= kLeastGroup) {
        add_stalls(stream, group, kind);
        add_slowdown(stream, group, kind);
      } else if (!are_probes && !rule.slower_than) {
        for (const std::size_t i : group) add_stray(stream[i], stream[group.back()], kind);
      }
    }
  }

  [[nodiscard]] std::size_t edges_with_failure(const RequestStream& stream, const Outage& period) const {
    constexpr Duration kReaction = std::chrono::seconds(1);
    std::size_t count = 0;
    Instant claimed = Instant::min();  // no failure counts for two edges
    for (auto edge = fault_edges.lower_bound(period.from - kReaction); edge != fault_edges.upper_bound(period.to);
         ++edge) {
      const auto first =
          std::ranges::lower_bound(stream, std::max(claimed, *edge - rule.patience), {}, &TimedRequest::at);
      claimed = *edge + kReaction;
      count += std::any_of(first, std::ranges::lower_bound(stream, claimed, {}, &TimedRequest::at),
                           std::mem_fn(&TimedRequest::failed))
                   ? 1
                   : 0;
    }
    return count;
  }

  // Like the others, the last failure stands for the requests until the next one was due.
  void add_episodes(const RequestStream& stream, const std::optional<std::string>& kind) {
    constexpr std::size_t kGapsToShowTheEnd = 3;
    for (const FailureEpisode& episode : failure_episodes(fates_of(stream), 1 - DowntimeRule().share)) {
      const TimedRequest& last = stream[episode.last];
      const Instant next_due = stream[std::min(episode.last + episode.usual_gap + 1, stream.size() - 1)].at;
      Outage period{stream[episode.first].at, std::max(relief(last), next_due), end_after(last.at), episode.failed};
      // A brief outage at the start and at the end of each fault looks the same. Two can be the episode's own.
      if (episode.bursts + 2 < kLeastBursts + edges_with_failure(stream, period)) continue;
      if (episode.last + kGapsToShowTheEnd * episode.usual_gap >= stream.size())
        period.end = std::max(period.end, Outage::End::kUnconfirmed);
      period.kind = kind;
      found.push_back(period);
    }
  }

  // A chain of failed probes is one outage if it has several short runs of failures that the load does not share:
  //
  //     probes   ..xxxxxxxxxxxx.x..xx.x...x.xx......      ..xxxxxxxxxx......xxxxxxxxxx....x...
  //     outages    [--------------------------]             [--------]      [--------]
  void add_partial(const RequestStream& probes, double stray_rate) {
    constexpr std::size_t kMostBetween = 15;  // with a third refused, one gap in 650 is longer
    std::vector<std::vector<std::size_t>> chains;
    for (std::size_t i = 0; i < probes.size(); ++i) {
      if (!probes[i].failed) continue;
      if (chains.empty() || i - chains.back().back() > kMostBetween + 1) chains.emplace_back();
      chains.back().push_back(i);
    }
    for (const std::vector<std::size_t>& chain : chains) {
      if (!is_scattered(probes, chain) || is_chance_cluster(chain, probes.size(), stray_rate)) continue;
      constexpr std::size_t kShowTheEnd = 4;
      Outage period{probes[chain.front()].at, relief(probes[chain.back()]), end_after(probes[chain.back()].at),
                    chain.size()};
      if (probes.size() - chain.back() <= kShowTheEnd) period.end = std::max(period.end, Outage::End::kUnconfirmed);
      period.kind = to_string(Function::kConnect);
      period.is_partial = true;
      found.push_back(period);
    }
  }

  [[nodiscard]] bool is_scattered(const RequestStream& probes, std::span<const std::size_t> chain) const {
    constexpr std::size_t kLeastRuns = 4;
    constexpr std::size_t kLongRun = 8;
    constexpr std::size_t kMostServedForEach = 8;
    const auto is_alone = [&](std::size_t i) {
      const auto next = std::ranges::upper_bound(load, probes[i].at, {}, &TimedRequest::at);
      return next != load.begin() && next != load.end() && next->is_good() && std::prev(next)->is_good();
    };
    std::size_t runs = 0;
    for (std::size_t first = 0, end = 1; first < chain.size(); first = end++) {
      while (end < chain.size() && chain[end] == chain[end - 1] + 1) ++end;
      runs += end - first < kLongRun && std::ranges::any_of(chain.subspan(first, end - first), is_alone) ? 1 : 0;
    }
    return runs >= kLeastRuns && chain.back() + 1 - chain.front() - chain.size() <= kMostServedForEach * runs;
  }

  // The first answer to a request of any kind that was intended at this instant or later.
  [[nodiscard]] Instant next_answer(Instant at) const {
    const auto next = std::ranges::lower_bound(load, at, {}, &TimedRequest::at);
    return next == load.end() ? kNever : next->next_answer;
  }

  [[nodiscard]] Instant relief(const TimedRequest& request) const {
    const Instant any = next_answer(request.at);
    return any == kNever ? request.end : std::max(any, std::min(request.end, request.next_answer));
  }

  [[nodiscard]] Outage::End end_after(Instant last_bad) const {
    if (last_bad > load.back().at - std::min(rule.window, kSustainedFor)) return Outage::End::kStillDown;
    return last_bad > load.back().at - rule.window ? Outage::End::kUnconfirmed : Outage::End::kRecovered;
  }

  // Whether the load goes on as usual right after a failure. Away from faults that is so if its next request is good,
  // however low the rate is.
  [[nodiscard]] bool load_goes_on(const TimedRequest& failure) const {
    auto next = std::ranges::upper_bound(load, failure.at, {}, &TimedRequest::at);
    if (next == load.end() || (next->is_good() && !faults.overlaps(failure.at, failure.end))) return true;
    for (; next != load.end() && next->at - failure.at <= rule.patience; ++next) {
      if (next->is_good()) return true;
    }
    return false;
  }

  // If the other of a pair had to wait at the same time, answers to other kinds are no relief.
  void add_stray(const TimedRequest& request, const TimedRequest& other, const std::optional<std::string>& kind) {
    Outage stray{request.at, next_answer(request.at), Outage::End::kRecovered, 1, request.failed ? 0U : 1U};
    if (&other == &request + 1 && std::max(other.at, stray.to) < relief(request) - rule.patience) {
      stray.to = relief(request);
      stray.kind = kind;
    } else if (request.failed && load_goes_on(request)) {
      return;
    }
    if (stray.to > load.back().at + rule.patience) stray.end = Outage::End::kStillDown;
    if (stray.to == kNever) stray.to = std::max(request.end, load.back().at);
    if (stray.length() > std::max(rule.patience, request.patience)) found.push_back(stray);
  }

  void add_failures(RequestStream& stream, std::span<const std::size_t> group, const std::optional<std::string>& kind) {
    Outage period{.from = stream[group.front()].at, .to = Instant::min(), .failed = group.size(), .kind = kind};
    for (const std::size_t i : group) {
      stream[i].among_failures = true;
      period.to = std::max(period.to, relief(stream[i]));
    }
    const std::size_t next = group.back() + 1;
    if (next < stream.size() && stream[next].slow) period.to = std::max(period.to, stream[next].at);
    period.end = end_after(next == stream.size() ? kNever : stream[group.back()].at);
    found.push_back(period);
  }

  // An answer to a later request ends a wait, unless the wait is long and some of the following requests share it.
  [[nodiscard]] Instant end_of_wait(const RequestStream& stream, const TimedRequest& request) const {
    if (request.failed || request.end - request.at <= 2 * rule.patience) return request.next_answer;
    constexpr std::ptrdiff_t kFollowers = 20;  // one of them is 5 %
    const auto later = std::ranges::lower_bound(stream, request.at + kSustainedFor, {}, &TimedRequest::at);
    const auto waits_too = [&](const TimedRequest& other) { return other.end >= request.end - 2 * kSustainedFor; };
    const bool is_shared = std::any_of(later, std::ranges::next(later, kFollowers, stream.end()), waits_too);
    return is_shared ? request.end : request.next_answer;
  }

  // Another stall starts after the queue has emptied, or where its answers pause for longer than the requests did.
  void add_stalls(const RequestStream& stream, std::span<const std::size_t> group,
                  const std::optional<std::string>& kind) {
    std::vector<Outage> stalls;
    Instant answered = Instant::min();
    const TimedRequest& last = stream[group.back()];
    for (const std::size_t i : group) {
      const TimedRequest& request = stream[i];
      if (request.among_failures) continue;
      const Instant end = std::min(end_of_wait(stream, request), request.failed ? relief(last) : kNever);
      if (stalls.empty() || (request.at > answered && !stream[i - 1].slow) ||
          end - answered > request.at - stream[i - 1].at + rule.patience)
        stalls.push_back({.from = request.at, .to = request.at, .kind = kind});
      answered = std::max(answered, end);
      Outage& stall = stalls.back();
      stall.to = std::min(std::max(stall.to, stall.from + (end - request.at)), last.next_answer);
      stall.end = end_after(request.next_answer == kNever ? kNever : stall.to);
      stall.failed += request.at < stall.to ? 1 : 0;
      stall.held_up += request.at < stall.to && request.slow ? 1 : 0;
    }
    const bool has_failure = std::ranges::any_of(group, [&](std::size_t i) { return stream[i].failed; });
    for (const Outage& stall : stalls) {
      if ((has_failure && rule.share == 1) || stall.length() > rule.patience) found.push_back(stall);
    }
  }

  // The waits of a backlog shrink, and those of a service that has become slow do not.
  void add_slowdown(const RequestStream& stream, std::span<const std::size_t> group,
                    const std::optional<std::string>& kind) {
    constexpr Duration kAtTheEnd = std::chrono::seconds(2);
    std::vector<Duration> waits;  // outside the faults
    Duration lasted{};
    Outage period{.from = kNever, .to = stream[group.back()].at, .kind = kind, .is_slowdown = true};
    for (std::size_t i = 0; i < group.size(); ++i) {
      const TimedRequest& request = stream[group[i]];
      if (!request.slow) continue;
      period.from = std::min(period.from, request.at);
      period.failed = ++period.held_up;
      if (i == 0 || faults.overlaps(stream[group[i - 1]].at, request.at)) continue;
      lasted += request.at - stream[group[i - 1]].at;
      waits.push_back(request.end - request.at);
    }
    period.end = end_after(group.back() + 1 == stream.size() ? kNever : period.to);
    const std::size_t third = waits.size() / 3;
    if (third == 0 || lasted < (period.end == Outage::End::kStillDown ? kAtTheEnd : kLastingFor)) return;
    std::vector<Duration> early(waits.begin(), waits.begin() + static_cast<std::ptrdiff_t>(third));
    std::vector<Duration> late(waits.end() - static_cast<std::ptrdiff_t>(third), waits.end());
    const bool drains = 5 * exact_quantile(late, 0.5) < 4 * exact_quantile(early, 0.5);
    if (drains) period.from = period.to;  // it only shows that the service was not back
    if (!drains || period.end == Outage::End::kStillDown) found.push_back(period);
  }
};

// Streams share requests, so the counts of periods that overlap are not added.
void absorb(Outage& period, const Outage& later) {
  const bool follows = later.from >= period.to && later.from > period.from;
  const auto both = [&](std::uint64_t a, std::uint64_t b) { return follows ? a + b : std::max(a, b); };
  const bool hides_failures = period.failed > period.held_up && later.failed == later.held_up;
  if (later.length() > 2 * period.length() && !hides_failures) {
    period.kind = later.kind;
  } else if (2 * later.length() >= period.length() && later.kind != period.kind && later.failed > period.failed) {
    period.kind.reset();
  }
  const std::uint64_t unserved = both(period.failed - period.held_up, later.failed - later.held_up);
  period.held_up = both(period.held_up, later.held_up);
  period.failed = unserved + period.held_up;
  period.to = std::max(period.to, later.to);
  period.end = std::max(period.end, later.end);
  period.is_partial = period.is_partial || later.is_partial;
}

}  // namespace

std::vector<const Operation*> load_in_order(std::vector<const Operation*> operations) {
  std::erase_if(operations, [](const Operation* operation) { return operation->final; });
  std::ranges::stable_sort(operations, {}, &Operation::intended);
  return operations;
}

std::vector<Outage> downtime_by_stream(const History& history, const DowntimeRule& rule,
                                       const std::vector<const Operation*>& load) {
  const std::vector<const Operation*> probes = load_in_order(probes_of(history, rule.workload));
  const RequestTimer timer(history, rule, load, probes);
  DowntimeFinder finder{rule, timer.stream_of(load)};
  if (finder.load.empty()) return {};
  for (const FaultRecord& fault : disturbing_records(history)) {
    finder.faults.add(fault);
    finder.fault_edges.insert({fault.from, fault.removal()});
  }
  // A rule with a latency limit, or without any tolerance, says itself how many requests may fail.
  const Instant baseline_end = rule.slower_than || rule.share == 1 ? Instant::min() : end_of_baseline(history);
  const double stray_rate = stray_error_rate(history, ended_by(baseline_end, load));
  const auto add_part = [&](const std::vector<const Operation*>& part, const std::optional<std::string>& kind) {
    finder.add(timer.stream_of(part), kind,
               std::max(stray_rate, stray_error_rate(history, ended_by(baseline_end, part))));
  };
  for (const Which side : {Which::kReads, Which::kWrites}) {
    if (rule.which != Which::kAll && rule.which != side) continue;
    std::vector<const Operation*> own = load;
    std::erase_if(own, [&](const Operation* operation) { return !is(*operation, side); });
    const std::vector<OperationKind> kinds = kinds_of(history, own);
    for (const OperationKind& kind : kinds) add_part(kind.operations, kind.name);
    if (kinds.size() > 1) add_part(own, {});
  }
  if (rule.which == Which::kAll) finder.add(finder.load, {}, stray_rate);
  if (rule.slower_than) return std::move(finder.found);  // the load's latency limit does not fit a new connection
  RequestStream connections = timer.stream_of(probes);
  if (rule.which == Which::kWrites) {
    // A probe reads, so its failure says nothing about writes while the load's reads are down too.
    for (const Outage& reads : downtime_by_stream(history, {rule.workload, Which::kReads, rule.patience}, load)) {
      if (reads.kind == to_string(Function::kConnect)) continue;
      auto probe = std::ranges::lower_bound(connections, reads.from, {}, &TimedRequest::at);
      for (; probe != connections.end() && probe->at <= reads.to; ++probe) probe->failed = probe->slow = false;
    }
  }
  // A slow probe was served, so it does not join the failures around it.
  RequestStream answered = connections;
  std::erase_if(answered, [](const TimedRequest& probe) { return probe.failed; });
  for (TimedRequest& probe : connections) probe.slow = false;
  for (const auto* stream : {&connections, &answered}) finder.add(*stream, std::string(to_string(Function::kConnect)));
  if (rule.share >= DowntimeRule().share) finder.add_partial(connections, stray_rate);
  return std::move(finder.found);
}

std::vector<Outage> union_of(std::vector<Outage> periods, Duration window) {
  std::ranges::stable_sort(periods, {}, &Outage::from);
  std::vector<Outage> united;
  for (const Outage& period : periods) {
    if (!united.empty() && (period.from <= united.back().to || period.from < united.back().to + window)) {
      absorb(united.back(), period);
    } else {
      united.push_back(period);
    }
  }
  return united;
}

Violation& add_downtime(CheckResult& result, const History& history, const Outage& deciding) {
  Violation& violation = add_violation(result, ViolationClass::kDown, history, deciding.from, deciding.to);
  violation.ongoing = violation.ongoing || deciding.end == Outage::End::kStillDown;
  return violation;
}

}  // namespace chamber
