#include "harness/explore/cell_runner.h"

#include <fcntl.h>
#include <signal.h>

#include <fstream>

#include "fixtures/servers/surroundings.h"
#include "harness/base/eventually.h"
#include "harness/base/random.h"
#include "harness/base/whole_file.h"
#include "harness/explore/findings/classify.h"
#include "harness/explore/plan/scenario_text.h"
#include "harness/process/error_json.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/host/cell_host.h"
#include "harness/session/plan_run.h"
#include "harness/session/typed.h"
#include "harness/session/wire_format.h"
#include "matrix/environment.h"
#include "matrix/run/machine_use.h"
#include "reports/run/render.h"
#include "scenarios/language/steps/step_list.h"
#include "scenarios/words/warnings.h"

namespace chamber::explore {
namespace {

// For the nodes' recovery, the final reads and the checks of a trial.
constexpr Duration kLongestAftermath = std::chrono::minutes(15);
constexpr Duration kLookEvery = std::chrono::milliseconds(50);
constexpr Duration kCpuWindow = std::chrono::seconds(5);
constexpr double kMostCpuShare = 0.75;
constexpr int kMostCellsOfCpu = 3;
constexpr double kLeastFreeMebibytes = 1024;

Result<Fd> created_file(const std::string& path) {
  Fd file(open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  if (!file.valid()) return fail_errno(errno, "creating {}", path);
  return file;
}

// The answer to the channel's command. Nothing if it has not come yet.
std::optional<Result<void>> answer_on(Channel& channel) {
  while (true) {
    const Result<Message> message = channel.receive(Deadline::in(std::chrono::milliseconds(1)));
    if (!message && message.error().kind() == ErrorKind::kTimeout) return std::nullopt;
    if (!message) return Result<void>(std::unexpected(message.error().context("the cell ended before it answered")));
    if (message->body.contains("error"))
      return Result<void>(std::unexpected(error_from_json(message->body.at("error"))));
    if (message->body.contains("done")) return Result<void>();
  }
}

}  // namespace

Duration CellRunner::elapsed() const {
  return std::chrono::round<std::chrono::milliseconds>(now() - begin_);
}

bool CellRunner::is_interrupted() const {
  return interrupted();
}

std::set<int> CellRunner::running() const {
  std::set<int> numbers;
  for (const auto& [number, cell] : cells_) {
    if (cell.episode) numbers.insert(cell.episode->record.number);
  }
  return numbers;
}

std::set<int> CellRunner::cells() const {
  std::set<int> numbers;
  for (const auto& [number, cell] : cells_) numbers.insert(number);
  return numbers;
}

void CellRunner::sample_cpu() {
  if (!cpu_.empty() && elapsed() < cpu_.back().first + kCpuWindow / 10) return;
  if (const std::optional<load::MachineTime> time = load::machine_time()) cpu_.emplace_back(elapsed(), *time);
  while (cpu_.size() > 2 && cpu_[1].first < elapsed() - kCpuWindow) cpu_.pop_front();
}

bool CellRunner::has_spare_cpu() const {
  if (cpu_.size() < 2 || elapsed() < last_cell_started_ + kCpuWindow) return false;
  const load::MachineTime& from = cpu_.front().second;
  const load::MachineTime& to = cpu_.back().second;
  const double busy = seconds(to.busy - from.busy);
  const double all = busy + seconds(to.idle - from.idle);
  const matrix::Machine machine = matrix::this_machine();
  // A cell's need is not known until it is up. This process may be limited to some of the CPUs.
  const auto starting =
      std::ranges::count_if(cells_, [](const auto& one) { return one.second.episode && !one.second.episode->channel; });
  return busy * to.cpus < kMostCpuShare * all * machine.cpus && starting < std::max(1, machine.cpus / 2) &&
         std::ssize(cells_) < std::ptrdiff_t{kMostCellsOfCpu} * machine.cpus &&
         machine.available_mib > kLeastFreeMebibytes;
}

Result<Process> CellRunner::spawn_cell(const Record& record) const {
  const std::string run = directory_.path() / run_path(record.number);
  const std::string cell = directory_.path() / cell_path(record.cell);
  const Fd log = CHAMBER_TRY(created_file(run + ".log"));
  const Fd said = CHAMBER_TRY(created_file(cell + ".json"));
  std::vector<std::string> words{"--json", "up", run + ".yaml",   "--attached",
                                 "--out",  cell, "--environment", matrix::kAsWritten};
  for (const std::string& setting : settable(record.equipment)) words.insert(words.end(), {"--set", setting});
  SpawnOptions spawn;
  spawn.arguments = program_with(common_, words);
  spawn.environment = servers::Surroundings::of_process().environment;
  spawn.environment[kErrorFileVariable] = error_file_beside(run + ".log");
  spawn.working_directory = std::filesystem::current_path();
  spawn.standard_output = said.get();
  spawn.standard_error = log.get();
  spawn.die_with_parent = true;
  return Process::spawn(spawn);
}

Result<void> CellRunner::start(const Record& record) {
  const std::string file = (directory_.path() / run_path(record.number)).string() + ".yaml";
  const std::string name = fmt::format("trial-{}", record.number);
  const std::string text = CHAMBER_TRY(scenario_text(space_, record.trial, name, record.trial.text()));
  CHAMBER_CHECK(write_whole(file, text, {.synced = false}));
  // A finding has no seed, so each of its runs must have another one.
  const std::uint64_t seed = Random(directory_.seed()).fork(name).below(UINT32_MAX);
  language::Plan plan =
      CHAMBER_TRY(language::make_plan({.file = file, .text = text, .drawn_seed = seed}, *space_.reader));
  if (record.stage == Stage::kBaseline && record.trial.variant == kAsWritten)
    CHAMBER_CHECK(language::require_supported_versions(plan));
  if (record.has_new_cell()) {
    cells_.emplace(record.cell, Cell{CHAMBER_TRY(spawn_cell(record))});
    last_cell_started_ = elapsed();
  }
  const Duration limit = *plan.timeouts.start + *plan.duration +
                         language::longest_delay_by_steps(plan.faults, plan.stack) + kLongestAftermath;
  cells_.at(record.cell).episode = Episode{record, std::move(plan), elapsed(), limit};
  return {};
}

Result<void> CellRunner::begin_load(Episode& episode) const {
  const std::filesystem::path run = directory_.path() / run_path(episode.record.number);
  episode.folder = CHAMBER_TRY(RunFolder::create(run));
  const Fd opened(open(run.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!opened.valid()) return fail_errno(errno, "opening {}", run.string());
  const std::string command =
      fmt::format("{} {} --seed {}", run_command_of(common_), shell_word(run.string() + ".yaml"), *episode.plan.seed);
  nlohmann::json message = run_message({common_, episode.plan, command, run}, run, wall_time_utc());
  // A server's locks may outlast the load, and only its final reads can show a loss.
  message["is_trial"] = true;
  message["hurries_dead_load"] = space_.is_of_service();
  const Fd plan = CHAMBER_TRY(plan_file(episode.plan));
  episode.channel = CHAMBER_TRY(Channel::connect(directory_.path() / cell_path(episode.record.cell) / kControlSocket));
  return episode.channel->send(message, {plan.get(), opened.get()});
}

Result<TrialResult> CellRunner::judged(Episode& episode) const {
  const std::filesystem::path run = episode.folder->path();
  CHAMBER_CHECK(episode.folder->close());
  Report report = CHAMBER_TRY(load_report(run));
  report.record.cleanup = RunRecord::Cleanup{true, {}};
  TrialResult result = CHAMBER_TRY(classify_run(space_, episode.record.trial, report, run));
  // Any other run is removed at once.
  if (result.ending != Ending::kPassed || result.data_loss == LossState::kLost || !result.failed_steps.empty()) {
    CHAMBER_CHECK(write_whole(run / kRunFile, to_json(report.record).dump(2)));
    CHAMBER_CHECK(write_all(report, run));
  }
  return result;
}

Result<TrialResult> CellRunner::without_verdict(const Record& record, const Error& why) const {
  // Every other trial would have the same mistake.
  if (why.kind() == ErrorKind::kInput && record.stage == Stage::kBaseline && record.trial.variant == kAsWritten)
    return fail(ErrorKind::kInput, "the stack and load cannot run: {}", why.message());
  const std::string log = (directory_.path() / run_path(record.number)).string() + ".log";
  std::ofstream(log, std::ios::app) << why.message() << '\n';
  return TrialResult{.ending = Ending::kError, .why = why.first_line(), .leaves_cell_usable = false};
}

Result<std::optional<TrialResult>> CellRunner::look_at(Cell& cell) const {
  Episode& episode = *cell.episode;
  const Record& record = episode.record;
  const std::filesystem::path run = directory_.path() / run_path(record.number);
  const std::filesystem::path of_cell = directory_.path() / cell_path(record.cell);
  const auto failed = [&](const Error& why) -> Result<std::optional<TrialResult>> {
    return std::optional(CHAMBER_TRY(without_verdict(record, why)));
  };
  if (elapsed() > episode.started + episode.limit) return failed({ErrorKind::kTimeout, "the cell does not answer"});
  if (episode.channel) {
    const std::optional<Result<void>> answer = answer_on(*episode.channel);
    if (!answer) return std::optional<TrialResult>();
    Result<TrialResult> result = *answer ? judged(episode) : std::unexpected(answer->error());
    return result ? std::optional(*std::move(result)) : failed(result.error());
  }
  std::error_code none;
  if (const std::optional<ExitStatus> status = cell.owner.exit_status()) {
    // The owner has removed the secrets from them.
    std::filesystem::create_directory(run, none);
    if (status->signal == 0) std::filesystem::rename(of_cell / "logs", run / "logs", none);
    const std::optional<Error> why = error_of_child(run.string() + ".log");
    return failed({status->shell_code() == 2 ? ErrorKind::kInput : ErrorKind::kHarness,
                   to_string(*status) + (why ? ": " + why->first_line() : "")});
  }
  // The owner prints one line when the cell is up.
  if (std::filesystem::is_empty(of_cell.string() + ".json", none)) return std::optional<TrialResult>();
  const Result<void> begun = begin_load(episode);
  return begun ? std::optional<TrialResult>() : failed(begun.error());
}

Result<std::optional<Record>> CellRunner::wait(Duration until) {
  while (elapsed() < until && !interrupted()) {
    sample_cpu();
    for (auto& [number, cell] : cells_) {
      if (!cell.episode) continue;
      std::optional<TrialResult> result = CHAMBER_TRY(look_at(cell));
      if (!result || interrupted()) continue;
      Record record = std::move(cell.episode->record);
      record.took = elapsed() - cell.episode->started;
      record.result = *std::move(result);
      cell.episode.reset();
      return std::optional(std::move(record));
    }
    static_cast<void>(sleep_until(now() + kLookEvery, {}));
  }
  return std::optional<Record>();
}

// Nothing of it is kept, so nothing needs a tidy end.
Result<void> CellRunner::end_cell(int cell) {
  const auto ended = cells_.extract(cell);
  CHAMBER_CHECK(ended.mapped().owner.signal(SIGKILL));
  CHAMBER_TRY(ended.mapped().owner.wait(Deadline::in(std::chrono::minutes(1))));
  return {};
}

Result<void> CellRunner::kill_all() {
  for (const int cell : cells()) CHAMBER_CHECK(end_cell(cell));
  return {};
}

std::string run_command_of(const CommonOptions& common) {
  std::string command = "chamber";
  for (const auto& [name, path] : common.servers) command += " --server " + shell_word(name + "=" + path.string());
  return command + " run";
}

}  // namespace chamber::explore
