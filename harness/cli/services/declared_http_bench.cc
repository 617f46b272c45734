// chamber's CPU for one request of a declared workload, beside the built-in vault.register, against the same real
// Vault. The cost is the difference between a run at 500/s and one at 10/s, so that the cell's own threads count for
// neither. Run it from the repository's root.
#include <benchmark/benchmark.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "fixtures/servers/surroundings.h"
#include "harness/base/test_built_program.h"
#include "harness/process/process.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;

struct Cost {
  double cpu_seconds;
  double requests;
};

Result<Cost> cost_at(const std::string& workload, int rate) {
  const fs::path out = fs::temp_directory_path() / fmt::format("chamber-declared-bench-{}", getpid());
  SpawnOptions options;
  options.arguments = {built_program(), "run", "both", "--out", out};
  for (const std::string& setting :
       {std::string("stack.vault=1"), std::string("faults=[]"), std::string("duration=10s"),
        fmt::format("load=[{{workload: {}, rate: {}/s, clients: 64}}]", workload, rate),
        fmt::format("checks=[{{linearizable: {}}}]", workload)})
    options.arguments.insert(options.arguments.end(), {"--set", setting});
  options.environment = servers::Surroundings::of_process().environment;
  options.environment["CHAMBER_PROJECT"] = fs::absolute("harness/cli/services/vault-kv");
  const CommandOutput ended = CHAMBER_TRY(run_program(options, "", Deadline::in(std::chrono::minutes(2))));
  const auto record = nlohmann::json::parse(std::ifstream(out / "result.json"), nullptr, false);
  fs::remove_all(out);
  if (!ended.status.success()) return fail(ErrorKind::kHarness, "{}", ended.output);
  const nlohmann::json& harness = record.at("run").at("harness");
  const nlohmann::json& counts = record.at("observed").at("workloads").at(0);
  // The kernel's work for the receiving nodes is charged to the thread that delivers their packets.
  return Cost{harness.at("cpu_seconds").get<double>() - harness.value("receivers_cpu_seconds", 0.0),
              counts.at("operations").get<double>()};
}

Result<double> microseconds_per_request(const std::string& workload) {
  const Cost idle = CHAMBER_TRY(cost_at(workload, 10));
  const Cost busy = CHAMBER_TRY(cost_at(workload, 500));
  return 1e6 * (busy.cpu_seconds - idle.cpu_seconds) / (busy.requests - idle.requests);
}

void declared_beside_built_in(benchmark::State& state) {
  for ([[maybe_unused]] const auto round : state) {
    const Result<double> built_in = microseconds_per_request("vault.register");
    const Result<double> declared = microseconds_per_request("kv.register");
    if (!built_in || !declared) {
      state.SkipWithError((built_in ? declared : built_in).error().message().c_str());
      return;
    }
    state.counters["built_in_us"] = *built_in;
    state.counters["declared_us"] = *declared;
    state.counters["ratio"] = *declared / *built_in;
  }
}
BENCHMARK(declared_beside_built_in)->Iterations(1)->Unit(benchmark::kSecond);

}  // namespace
}  // namespace chamber
