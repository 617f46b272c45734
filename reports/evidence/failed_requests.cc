#include "reports/evidence/failed_requests.h"

#include <fmt/ranges.h>

#include <ranges>

#include "chaos/fault.h"
#include "harness/base/utf8.h"
#include "harness/cell/target_list.h"
#include "harness/check/service/downtime.h"
#include "harness/check/service/kinds.h"
#include "harness/check/service/passes.h"
#include "harness/check/windows.h"
#include "harness/history/events.h"
#include "reports/answer/observations.h"
#include "reports/format/figures.h"
#include "reports/run/failure_time.h"
#include "reports/run/report.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

constexpr Duration kLateAnswer = std::chrono::seconds(1);
// Failures that are further apart belong to different groups.
constexpr Duration kQuietGap = std::chrono::seconds(5);
constexpr std::size_t kMostTroubles = 20;  // of a workload

// Requests with one class of error, or served late, at about the same time.
struct Trouble {
  std::uint16_t error = 0;
  std::set<std::uint16_t> nodes = {};
  std::uint64_t count = 0;
  std::uint64_t reads = 0;
  Instant first = Instant::max();  // by intended start, like `last`
  Instant last = Instant::min();
  Instant end = Instant::min();
  Duration longest{};
  bool is_late = false;
  bool is_refusal = true;
  // Of the same kind, in the same time.
  std::uint64_t all = 0;
  std::map<std::uint16_t, std::pair<std::uint64_t, std::uint64_t>> others = {};  // by node: served in time, and all

  void merge(const Trouble& other) {
    nodes.insert_range(other.nodes);
    count += other.count;
    reads += other.reads;
    first = std::min(first, other.first);
    last = std::max(last, other.last);
    end = std::max(end, other.end);
    longest = std::max(longest, other.longest);
    is_refusal = is_refusal && other.is_refusal;
  }
  [[nodiscard]] bool is_most() const { return 2 * count >= all; }
};

// A node without data passes on what other servers answer, so an error that it returned need not be its own.
bool are_proxies(const std::set<std::string>& nodes) {
  return std::ranges::any_of(nodes, [](const std::string& node) {
    const language::ComponentSpec* const spec = language::standard_vocabulary().component(component_named_by(node));
    return spec != nullptr && !spec->has_volume && !spec->has_data_directory;
  });
}

class TroubleFinder {
 public:
  TroubleFinder(const History& history, const Report& report, std::string workload, std::vector<const Operation*> load)
      : history_(history), report_(report), workload_(std::move(workload)), load_(load_in_order(std::move(load))) {}

  [[nodiscard]] std::vector<Trouble> find() const {
    std::vector<Trouble> all = by_node();
    std::ranges::stable_sort(all, std::greater(), &Trouble::count);
    all.resize(std::min(all.size(), 5 * kMostTroubles));
    std::vector<Trouble> merged;
    for (Trouble& one : all) {
      count_around(one);
      const auto alike = std::ranges::find_if(merged, [&](const Trouble& other) { return are_alike(one, other); });
      if (alike != merged.end()) {
        alike->merge(one);
        count_around(*alike);
      } else if (merged.size() < kMostTroubles) {
        merged.push_back(one);
      }
    }
    return merged;
  }

  // It is no surprise that such a node refuses.
  [[nodiscard]] bool is_of_stopped_node(const Trouble& one) const {
    return std::ranges::any_of(report_.timeline.faults, [&](const FaultSpan& fault) {
      return effects_of(fault.kind).ends_processes && fault.start_s <= at_s(one.end) &&
             at_s(one.last) <= fault.end_s.value_or(at_s(one.last)) &&
             std::ranges::contains(fault.nodes, history_.name(*one.nodes.begin()));
    });
  }

  [[nodiscard]] RequestGroup described(const Trouble& one) const {
    RequestGroup group{workload_, names_of(one.nodes), at_s(one.first), at_s(one.end)};
    const std::string error(history_.name(one.error));
    const char* const kind = load_.front()->function == Function::kConnect ? "new connection"
                             : one.reads == one.count                      ? "read"
                             : one.reads == 0                              ? "write"
                                                                           : "request";
    const std::string share = fmt::format("{} of {}{}", count_text(one.count), plural(one.all, kind),
                                          report_.timeline.workloads.size() > 1 ? " of " + workload_ : "");
    const std::string nodes = spoken_list({group.nodes.begin(), group.nodes.end()});
    if (one.is_late) {
      // The node need not be what they waited for.
      const char* const way = are_proxies(group.nodes) ? " through " : " to ";
      group.text = fmt::format("{}{}{} {} answered late", share, nodes.empty() ? "" : way, nodes,
                               one.count == 1 ? "was" : "were");
    } else if (nodes.empty()) {
      group.text = share + " failed";
    } else if (are_proxies(group.nodes)) {
      group.text = fmt::format("{} through {} failed", share, nodes);
    } else {
      group.text = fmt::format("{} {} {}", nodes,
                               one.is_refusal       ? "refused"
                               : error == "timeout" ? "did not answer"
                                                    : "failed",
                               share);
    }
    if (!error.empty()) group.text += fmt::format(" (\"{}\")", utf8::shortened(error, 60));
    group.text += group.until_s - group.from_s < 0.1
                      ? fmt::format(" at {:.1f} s", group.from_s)
                      : fmt::format(" from {:.1f} s to {:.1f} s", group.from_s, group.until_s);
    if (one.longest >= kLateAnswer) group.text += ", each for up to " + seconds_text(seconds(one.longest));
    const std::string elsewhere = served_elsewhere(one);
    group.text += elsewhere + ".";
    if (error == "connection lost") group.lost_after_s = seconds(one.longest);
    group.is_partial = !elsewhere.empty() || !one.is_most();
    for (const ErrorExample& example : report_.errors) {
      if (example.workload == workload_ && example.error == error && example.exchange.size() > 1 && error != "timeout")
        group.answer = example.exchange[1];
    }
    return group;
  }

 private:
  [[nodiscard]] double at_s(Instant at) const { return seconds(at - history_.origin); }
  [[nodiscard]] Instant end_of(const Operation& one) const { return std::min(one.end, history_.complete_until); }
  [[nodiscard]] bool is_good(const Operation& one) const {
    return served(history_, one) && end_of(one) - one.intended < kLateAnswer;
  }

  [[nodiscard]] std::set<std::string> names_of(const std::set<std::uint16_t>& nodes) const {
    std::set<std::string> names;
    for (const std::uint16_t node : nodes) names.emplace(history_.name(node));
    names.erase("");
    return names;
  }

  [[nodiscard]] std::vector<Trouble> by_node() const {
    std::vector<Trouble> all;
    std::map<std::tuple<bool, std::uint16_t, std::uint16_t>, std::size_t> open;
    for (const Operation* const one : load_) {
      if (is_good(*one)) continue;
      const bool is_late = served(history_, *one);
      const std::uint16_t error = is_late ? 0 : one->error;
      const auto [place, is_new] = open.try_emplace({is_late, error, one->node});
      if (is_new || one->intended > all[place->second].end + kQuietGap) {
        place->second = all.size();
        all.push_back({.error = error, .nodes = {one->node}, .is_late = is_late});
      }
      const Duration took = end_of(*one) - one->intended;
      all[place->second].merge({.count = 1,
                                .reads = one->function == Function::kRead ? 1U : 0U,
                                .first = one->intended,
                                .last = one->intended,
                                .end = end_of(*one),
                                .longest = took,
                                .is_refusal = took < kLateAnswer && history_.name(error) != "connection lost"});
    }
    return all;
  }

  void count_around(Trouble& trouble) const {
    trouble.all = 0;
    trouble.others.clear();
    const auto from = std::ranges::lower_bound(load_, trouble.first, {}, &Operation::intended);
    const auto until = std::ranges::upper_bound(load_, trouble.last, {}, &Operation::intended);
    for (const Operation* const one : std::ranges::subrange(from, until)) {
      if (trouble.reads == (one->function == Function::kRead ? 0 : trouble.count)) continue;  // of another kind
      if (trouble.nodes.contains(one->node) || trouble.nodes.contains(0)) {
        ++trouble.all;
      } else if (one->node != 0) {
        trouble.others[one->node].first += is_good(*one) ? 1 : 0;
        ++trouble.others[one->node].second;
      }
    }
  }

  [[nodiscard]] bool are_alike(const Trouble& one, const Trouble& other) const {
    const Duration overlap = std::min(one.end, other.end) - std::max(one.first, other.first);
    return one.error == other.error && one.is_late == other.is_late && one.is_most() == other.is_most() &&
           one.nodes.contains(0) == other.nodes.contains(0) && is_of_stopped_node(one) == is_of_stopped_node(other) &&
           2 * overlap >= std::max(one.end - one.first, other.end - other.first);
  }

  [[nodiscard]] std::string served_elsewhere(const Trouble& trouble) const {
    std::set<std::uint16_t> nodes;
    std::pair<std::uint64_t, std::uint64_t> sum;
    for (const auto& [node, counts] : trouble.others) {
      if (2 * counts.first <= counts.second) continue;
      nodes.insert(node);
      sum = {sum.first + counts.first, sum.second + counts.second};
    }
    if (nodes.empty() || !trouble.is_most()) return "";
    return fmt::format("; in that time {} served {} of the {} sent there",
                       spoken_list(std::ranges::to<std::vector>(names_of(nodes))), count_text(sum.first),
                       count_text(sum.second));
  }

  const History& history_;
  const Report& report_;
  std::string workload_;
  std::vector<const Operation*> load_;
};

// Whether the load's own requests met the same as these probes, for at least half of their time.
bool is_shown_by_load(const Trouble& probes, const std::vector<Trouble>& of_load) {
  return std::ranges::any_of(of_load, [&](const Trouble& load) {
    const Duration overlap =
        std::min(probes.end, load.end + kLateAnswer) - std::max(probes.first, load.first - kLateAnswer);
    return (probes.is_late || probes.error == load.error) && (load.is_most() || !probes.is_most()) &&
           2 * overlap >= probes.end - probes.first;
  });
}

// None unless a round failed. The check's own summary has the output.
std::optional<RequestGroup> failed_rounds(const History& history, const CheckResult& check) {
  std::vector<RecordedRound> rounds;
  try {
    rounds = rounds_of(history, check.is("passes") ? check.subject() : check.check.text);
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;  // the check says why
  }
  const auto first = std::ranges::find(rounds, Judgement::kFail, &RecordedRound::judgement);
  if (first == rounds.end() || rounds.size() < 2) return std::nullopt;
  const auto last = std::ranges::find_last(rounds, Judgement::kFail, &RecordedRound::judgement).begin();
  RequestGroup group{check.check, {}, seconds(first->start - history.origin), seconds(last->end() - history.origin)};
  group.text = fmt::format("\"{}\" failed {} of {} from {:.1f} s to {}.", check.check,
                           std::ranges::count(rounds, Judgement::kFail, &RecordedRound::judgement),
                           plural(static_cast<std::uint64_t>(last - first) + 1, "round"), group.from_s,
                           last + 1 == rounds.end() ? "the end" : fmt::format("{:.1f} s", group.until_s));
  return group;
}

}  // namespace

std::vector<RequestGroup> failed_requests(const History& history, const Report& report) {
  const std::optional<FailureTime> failure = failure_time(report.verdict, report.timeline);
  // By: it is of the gravest failed check, and of its time; its node was running; the seconds of service that it took.
  std::multimap<std::tuple<bool, bool, bool, double>, RequestGroup, std::greater<>> ranked;
  for (const WorkloadTimeline& workload : report.timeline.workloads) {
    std::vector<Trouble> of_load;
    for (const bool are_probes : {false, true}) {
      const TroubleFinder finder(
          history, report, workload.name,
          are_probes ? probes_of(history, workload.name) : operations_of(history, workload.name));
      for (const Trouble& one : finder.find()) {
        if (are_probes && is_shown_by_load(one, of_load)) continue;
        if (!are_probes) of_load.push_back(one);
        RequestGroup group = finder.described(one);
        const double share = static_cast<double>(one.count) / static_cast<double>(one.all);
        const bool is_in_time = failure && group.from_s < failure->until_s && group.until_s > failure->from_s;
        const std::tuple rank(is_in_time && failure->check->subject() == workload.name, is_in_time,
                              !one.is_refusal || !finder.is_of_stopped_node(one),
                              (group.until_s - group.from_s) * share);
        ranked.emplace(rank, std::move(group));
      }
    }
  }
  for (const CheckResult& check : report.verdict.results) {
    if (check.judgement != Judgement::kFail || !failure) continue;
    if (const std::optional<RequestGroup> group = failed_rounds(history, check))
      ranked.emplace(std::tuple(failure->check == &check, true, true, group->until_s - group->from_s), *group);
  }
  return ranked | std::views::values | std::ranges::to<std::vector>();
}

std::string server_state(const History& history, const std::vector<RequestGroup>& groups) {
  std::map<double, std::map<std::string, std::string>> snapshots;  // by time, then by node
  for (const auto& [at, seen] : history.all<NodeStateSeen>())
    snapshots[seconds(at - history.origin)][seen.node] = seen.state;
  for (const RequestGroup& group : groups | std::views::take(3)) {
    const auto after = snapshots.upper_bound(group.until_s);
    if (after == snapshots.begin() || std::prev(after)->first < group.from_s) continue;
    // Nodes in the same state share a sentence, and the workload's own servers come first.
    std::map<std::tuple<bool, std::string, std::string>, std::vector<std::string>> states;
    for (const auto& [node, state] : std::prev(after)->second)
      states[{component_named_by(node) != component_named_by(group.workload), component_named_by(node), state}]
          .push_back(node);
    std::string text = fmt::format("At {:.1f} s:", std::prev(after)->first);
    for (const auto& [key, nodes] : states) text += fmt::format(" {}: {}.", fmt::join(nodes, ", "), std::get<2>(key));
    return text;
  }
  return "";
}

}  // namespace chamber
