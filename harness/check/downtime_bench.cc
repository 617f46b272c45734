// Each check of downtime on a million operations, with refusals, a stall, its backlog and stray errors.
#include <benchmark/benchmark.h>

#include "harness/check/recovery/recovery.h"
#include "harness/check/recovery/served_again.h"
#include "harness/check/recovery/service_restored.h"
#include "harness/check/service/outage.h"
#include "harness/check/testing/made_up_load.h"

namespace chamber {
namespace {

void BM_Downtime(benchmark::State& state) {
  MadeUpLoad load(25'000);
  load.refuse(5, 8).stall(8, 12, 0.6).refuse(20, 30, [](const Operation& one) { return one.process % 99 == 0; });
  const Duration limit = std::chrono::seconds(5);
  const std::vector<std::function<CheckResult()>> checks = {
      [&] { return check_outage(load.history, {.workload = "w", .at_most = limit}); },
      [&] { return check_recovery(load.history, {.workload = "w", .slower_than = limit / 20, .at_most = limit}); },
      [&] { return check_served_again(load.history, {.outage = {.workload = "w"}, .within = limit}); },
      [&] { return check_service_restored(load.history, "w"); }};
  while (state.KeepRunning()) state.SetLabel(checks.at(static_cast<std::size_t>(state.range(0)))().check);
}
BENCHMARK(BM_Downtime)->DenseRange(0, 3)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace chamber
