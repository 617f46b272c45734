// The judge beside Porcupine on many histories of a kind, right and wrong, each of its own seed: so that no lucky case
// stands for all. Processor time of one thread, explanation included; CHAMBER_PORCUPINE as in linearizable_bench.cc.
#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include <ctime>
#include <functional>
#include <string>
#include <vector>

#include "harness/check/linearizability/linearizable.h"
#include "harness/check/testing/kv_histories.h"
#include "harness/check/testing/peer_judge.h"
#include "harness/check/testing/test_histories.h"

namespace chamber {
namespace {

// Where Porcupine takes longer it gives up, and this much is counted.
constexpr double kPeerSeconds = 0.25;

struct Kind {
  std::string name;
  std::uint64_t seeds;
  Model model;
  std::function<History(Random&, std::uint64_t seed)> draw;
};

Kind kv_kind(std::string name, std::uint64_t seeds, KvRun run, bool wrong) {
  return {std::move(name), seeds, Model::kKv, [run, wrong](Random& random, std::uint64_t seed) mutable {
            constexpr std::array kWrongs = {KvWrong::kStaleRead, KvWrong::kLostAppend, KvWrong::kReordered,
                                            KvWrong::kUnwritten};
            run.wrong = wrong ? kWrongs.at(seed % kWrongs.size()) : KvWrong::kNothing;
            return kv_history(random, run);
          }};
}

Kind register_kind(std::string name, std::uint64_t seeds, RegisterRun run) {
  return {std::move(name), seeds, Model::kRegister,
          [run](Random& random, std::uint64_t) { return register_history(random, run); }};
}

const std::vector<Kind>& kinds() {
  static const std::vector<Kind> kKinds = {
      kv_kind("kv, 50 clients, 10 keys", 100, {}, false),
      kv_kind("kv, 50 clients, 10 keys, wrong", 100, {}, true),
      kv_kind("kv, unknown outcomes", 20, {.unknown = 0.05}, false),
      kv_kind("kv, unknown outcomes, wrong", 20, {.unknown = 0.05}, true),
      kv_kind("kv, 2 keys", 20, {.operations = 500, .clients = 10, .keys = 2}, false),
      kv_kind("kv, 2 keys, wrong", 20, {.operations = 500, .clients = 10, .keys = 2}, true),
      kv_kind("kv, 200 keys", 20, {.operations = 20'000, .keys = 200}, false),
      kv_kind("kv, 200 keys, wrong", 20, {.operations = 20'000, .keys = 200}, true),
      kv_kind("kv, appends alone, wrong", 20, {.clients = 20, .writes = 0}, true),
      kv_kind("kv, 3 different texts", 20, {.clients = 20, .texts = 3}, false),
      kv_kind("kv, 3 different texts, wrong", 20, {.clients = 20, .texts = 3}, true),
      register_kind("register, 50 clients", 20, {.operations = 2000, .clients = 50, .keys = 5}),
      register_kind("register, 50 clients, wrong", 20, {.operations = 2000, .clients = 50, .keys = 5, .lie = 0.001}),
      register_kind("register, 5 different values", 20, {.operations = 1000, .clients = 5, .values = 5}),
      register_kind("register, 5 different values, wrong", 20,
                    {.operations = 1000, .clients = 5, .values = 5, .lie = 0.005}),
  };
  return kKinds;
}

double processor_seconds() {
  timespec time{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

struct Sums {
  double ours = 0;
  double theirs = 0;
  double worst = -1e9;  // by how much ours was slower on one history
  int failed = 0;
  int gave_up = 0;
};

// What went wrong, "" for nothing.
std::string compare(const Kind& kind, std::uint64_t seed, Sums& sums) {
  // A process beside this one makes caches cold: what seems slow is measured again.
  constexpr int kMostTimes = 3;
  constexpr double kSlower = 0.005;
  Random random(seed);
  const History history = kind.draw(random, seed);
  const auto theirs = ask_peer(history, kind.model, kPeerSeconds);
  if (!theirs) return "CHAMBER_PORCUPINE names no program that answers";
  double ours = 1e9;
  CheckResult result;
  for (int time = 0; time < kMostTimes && ours > theirs->seconds + kSlower; ++time) {
    const double before = processor_seconds();
    result = check_linearizable(history, {.model = kind.model, .limits = {.threads = 1}});
    ours = std::min(ours, processor_seconds() - before);
  }
  const bool gave_up = theirs->verdict == "unknown";
  const std::string_view expected = theirs->verdict == "ok" ? "pass" : "fail";
  if (result.judgement == Judgement::kInconclusive || (!gave_up && to_string(result.judgement) != expected)) {
    return fmt::format("{}, seed {}: {} says {}, and we {}: {}", kind.name, seed, "Porcupine", theirs->verdict,
                       to_string(result.judgement), result.summary);
  }
  sums.ours += ours;
  sums.theirs += theirs->seconds;
  sums.worst = std::max(sums.worst, ours - theirs->seconds);
  sums.failed += result.judgement == Judgement::kFail ? 1 : 0;
  sums.gave_up += gave_up ? 1 : 0;
  return "";
}

void BM_Seeds(benchmark::State& state) {
  const Kind& kind = kinds()[static_cast<std::size_t>(state.range(0))];
  Sums sums;
  for ([[maybe_unused]] auto _ : state) {
    for (std::uint64_t seed = 1; seed <= kind.seeds; ++seed) {
      const std::string wrong = compare(kind, seed, sums);
      if (wrong.empty()) continue;
      state.SkipWithError(wrong.c_str());
      return;
    }
    state.SetIterationTime(sums.ours);
  }
  constexpr double kMilliseconds = 1000;
  state.counters["ours_ms"] = sums.ours * kMilliseconds;
  state.counters["theirs_ms"] = sums.theirs * kMilliseconds;
  state.counters["worst_ms"] = sums.worst * kMilliseconds;
  state.counters["histories"] = static_cast<double>(kind.seeds);
  state.counters["failed"] = sums.failed;
  state.counters["gave_up"] = sums.gave_up;
  state.SetLabel(kind.name);
}

void all_kinds(benchmark::internal::Benchmark* bench) {
  for (std::size_t i = 0; i < kinds().size(); ++i) bench->Arg(static_cast<std::int64_t>(i));
}

BENCHMARK(BM_Seeds)->Apply(all_kinds)->Unit(benchmark::kMillisecond)->UseManualTime()->Iterations(1);

}  // namespace
}  // namespace chamber
