// Eight hours of the default chaos load, from the files of the run to its verdict and reports.
#include <benchmark/benchmark.h>

#include "harness/check/testing/bench_memory.h"
#include "harness/history/test_files.h"
#include "harness/session/test_night.h"

namespace chamber {
namespace {

void BM_Night(benchmark::State& state) {
  const TestFolder folder;
  const language::Plan plan = night_plan(std::chrono::hours(8));
  if (const Result<void> saved = MadeUpNight(plan, state.range(0) != 0).save(folder / "run"); !saved) {
    state.SkipWithError(saved.error().message().c_str());
    return;
  }
  reset_memory_peak();
  for ([[maybe_unused]] auto _ : state) {
    const Result<Report> report = check_and_report(folder / "run");
    if (!report) {
      state.SkipWithError(report.error().message().c_str());
      return;
    }
    state.SetLabel(std::string(to_string(report->verdict.overall)));
    state.counters["operations"] = static_cast<double>(report->verdict.results.front().operations);
  }
  state.counters["faults"] = static_cast<double>(plan.faults.size());
  state.counters["peak_mb"] = static_cast<double>(memory_peak()) / kMegabyte;
  state.counters["history_mb"] = static_cast<double>(file_size(folder / "run" / kHistoryFile)) / kMegabyte;
  state.counters["page_mb"] = static_cast<double>(file_size(folder / "run" / kHtmlFile)) / kMegabyte;
}
BENCHMARK(BM_Night)
    ->ArgName("broken")
    ->Arg(0)
    ->Arg(1)
    ->MeasureProcessCPUTime()
    ->Unit(benchmark::kSecond)
    ->Iterations(1);

}  // namespace
}  // namespace chamber
