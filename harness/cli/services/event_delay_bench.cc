// The delay from a log line to the effect of the fault that waits for it, in a cell with three Vault nodes under load.
// A key rotation causes each line. A delay counts from the last look at the log that lacked the line.
#include <benchmark/benchmark.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "fixtures/servers/surroundings.h"
#include "harness/base/test_built_program.h"
#include "harness/check/events/event_notes.h"
#include "harness/history/reader.h"
#include "harness/process/process.h"

namespace chamber {
namespace {

constexpr int kDelayRounds = 11;
constexpr double kMostMedianMs = 50;

Result<std::vector<Duration>> measured_delays(const char* fault, int every_s) {
  const auto folder = std::filesystem::temp_directory_path() / fmt::format("chamber-event-bench-{}", getpid());
  std::filesystem::create_directories(folder);
  std::string text = fmt::format(
      "about: A benchmark.\nstack: {{vault: 3}}\nload: [{{workload: vault.register, rate: 50/s}}]\n"
      "checks: [{{linearizable: vault.register}}]\nduration: {}s\nfaults:\n",
      kDelayRounds * every_s + 2);
  for (int at_s = 0; at_s < kDelayRounds * every_s; at_s += every_s) {
    text += fmt::format("- {{at: {}s, when: vault.key_rotated, within: 2s, for: 300ms, {}}}\n", at_s, fault);
    text += fmt::format("- {{at: {}ms, do: vault.rotate-barrier}}\n", 1000 * at_s + 500);
  }
  std::ofstream(folder / "delays.yaml") << text;
  SpawnOptions options;
  options.arguments = {built_program(), "run", folder / "delays.yaml", "--out", folder / "run"};
  options.environment = servers::Surroundings::of_process().environment;
  const Result<CommandOutput> ended = run_program(options, "", Deadline::in(std::chrono::minutes(5)));
  const Result<History> history = load_history(folder / "run/history.bin");
  std::filesystem::remove_all(folder);
  if (!ended) return std::unexpected(ended.error());
  std::vector<Duration> delays = history ? event_delays(*history) : std::vector<Duration>();
  if (std::ssize(delays) != kDelayRounds) return fail(ErrorKind::kHarness, "{}", ended->output);
  std::ranges::sort(delays);
  return delays;
}

void line_to_effect(benchmark::State& state, const char* fault, int every_s) {
  for ([[maybe_unused]] const auto round : state) {
    const auto delays = measured_delays(fault, every_s);
    if (!delays) return state.SkipWithError(delays.error().message().c_str());
    const double median_ms = 1000 * seconds(delays->at(kDelayRounds / 2));
    state.counters["median_ms"] = median_ms;
    state.counters["max_ms"] = 1000 * seconds(delays->back());
    if (median_ms > kMostMedianMs)
      return state.SkipWithError(fmt::format("the median is {:.1f} ms, above {} ms", median_ms, kMostMedianMs).c_str());
  }
}
BENCHMARK_CAPTURE(line_to_effect, pause, "do: pause, target: vault.event_node", 2)
    ->Iterations(1)
    ->Unit(benchmark::kSecond);
BENCHMARK_CAPTURE(line_to_effect, pause_by_role, "do: pause, target: vault.leader", 2)
    ->Iterations(1)
    ->Unit(benchmark::kSecond);
BENCHMARK_CAPTURE(line_to_effect, partition, "do: partition, target: vault.event_peers.one", 2)
    ->Iterations(1)
    ->Unit(benchmark::kSecond);
BENCHMARK_CAPTURE(line_to_effect, kill, "do: kill, target: vault.event_peers.one", 5)
    ->Iterations(1)
    ->Unit(benchmark::kSecond);

}  // namespace
}  // namespace chamber
