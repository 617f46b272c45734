#include "harness/explore/cell_runner.h"

#include <fcntl.h>
#include <signal.h>

#include <fstream>

#include "fixtures/servers/surroundings.h"
#include "harness/base/random.h"
#include "harness/base/whole_file.h"
#include "harness/explore/findings/classify.h"
#include "harness/explore/plan/scenario_text.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/typed.h"

namespace chamber::explore {
namespace {

// For the nodes' recovery, the final reads and the checks of a trial.
constexpr Duration kLongestAftermath = std::chrono::minutes(15);
constexpr Duration kLookEvery = std::chrono::milliseconds(50);

std::string first_line_of(const std::filesystem::path& log) {
  std::ifstream file(log);
  for (std::string line; std::getline(file, line);) {
    if (!line.empty() && !line.starts_with("warning: ")) return line;
  }
  return "it printed nothing";
}

}  // namespace

Duration CellRunner::elapsed() const {
  return std::chrono::round<std::chrono::milliseconds>(now() - begin_);
}

std::set<int> CellRunner::running() const {
  std::set<int> numbers;
  for (const Child& child : children_) numbers.insert(child.record.number);
  return numbers;
}

Result<void> CellRunner::start(const Record& record) {
  const std::string run = directory_.path() / run_path(record.number);
  const std::string name = fmt::format("trial-{}", record.number);
  const std::string text = CHAMBER_TRY(scenario_text(space_, record.trial, name, record.trial.text()));
  CHAMBER_CHECK(write_whole(run + ".yaml", text, {.synced = false}));
  const Fd log(open((run + ".log").c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  if (!log.valid()) return fail_errno(errno, "creating {}.log", run);
  // A finding has no seed, so each of its runs must have another one.
  const std::string seed = std::to_string(Random(directory_.seed()).fork(name).below(UINT32_MAX));
  SpawnOptions spawn;
  spawn.arguments = program_with(common_, {"--json", "run", run + ".yaml", "--out", run, "--seed", seed});
  spawn.environment = servers::Surroundings::of_process().environment;
  spawn.environment["CHAMBER_RESULTS"] = "none";
  spawn.working_directory = std::filesystem::current_path();
  spawn.standard_error = log.get();
  spawn.die_with_parent = true;
  const Duration bring_up = *CHAMBER_TRY(read_trial(space_, record.trial)).scenario.timeouts.start;
  Process process = CHAMBER_TRY(Process::spawn(spawn));
  children_.push_back({record, std::move(process), elapsed(), bring_up + record.trial.duration() + kLongestAftermath});
  return {};
}

Result<TrialResult> CellRunner::result_of(const Record& record, const ExitStatus& status) const {
  const std::string run = directory_.path() / run_path(record.number);
  for (const Judgement judgement : {Judgement::kPass, Judgement::kFail, Judgement::kInconclusive}) {
    if (status.shell_code() != exit_code(judgement)) continue;
    Result<TrialResult> result = classify_run(space_, record.trial, run);
    return result ? *std::move(result) : TrialResult{Ending::kError, result.error().message()};
  }
  // Every other trial would have the same mistake.
  if (status.shell_code() == 2 && record.stage == Stage::kBaseline && record.trial.variant == kAsWritten)
    return fail(ErrorKind::kInput, "the stack and load cannot run: {}", first_line_of(run + ".log"));
  return TrialResult{Ending::kError, fmt::format("{}: {}", to_string(status), first_line_of(run + ".log"))};
}

Result<std::optional<Record>> CellRunner::wait(Duration until) {
  while (!children_.empty() && elapsed() < until && !interrupted()) {
    for (auto child = children_.begin(); child != children_.end(); ++child) {
      const Result<ExitStatus> status = child->process.wait(Deadline::in(kLookEvery));
      if (!status && elapsed() > child->started + child->limit) CHAMBER_CHECK(child->process.signal(SIGKILL));
      if (!status || interrupted()) continue;
      Record record = std::move(child->record);
      record.took = elapsed() - child->started;
      children_.erase(child);
      record.result = CHAMBER_TRY(result_of(record, *status));
      return std::optional(std::move(record));
    }
  }
  return std::optional<Record>();
}

Result<void> CellRunner::kill_all() {
  for (const Child& child : children_) CHAMBER_CHECK(child.process.signal(SIGKILL));
  for (const Child& child : std::exchange(children_, {}))
    CHAMBER_TRY(child.process.wait(Deadline::in(std::chrono::minutes(1))));
  return {};
}

}  // namespace chamber::explore
