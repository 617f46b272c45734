#include "matrix/run/run.h"

#include <algorithm>
#include <fstream>
#include <limits>
#include <memory>
#include <span>

#include "fixtures/platform/files/broken_files.h"
#include "harness/base/clock.h"
#include "harness/base/not_run.h"
#include "harness/load/starvation_watch.h"
#include "harness/process/error_json.h"
#include "matrix/run/case_folders.h"
#include "matrix/run/child.h"
#include "matrix/run/cpu_room.h"
#include "matrix/run/journal.h"
#include "matrix/run/outcome.h"
#include "matrix/run/scheduler.h"
#include "matrix/run/shared_cell.h"
#include "matrix/run/violations.h"

namespace chamber::matrix {
namespace {

namespace fs = std::filesystem;

constexpr Duration kLook = std::chrono::milliseconds(500);
constexpr Duration kTurn = std::chrono::milliseconds(20);  // the most that an end goes unnoticed
constexpr const char* kShared = "shared";                  // the folder of cells that cases share

// One running of a case.
struct Running {
  std::size_t test = 0;  // its place in the plan
  int attempt = 1;
  std::string started;
  fs::path folder;
  Child child;
  double prepared_s = 0;  // for how long it waited for a SharedCell
};

// Cases that run one after the other, beside other lanes. What they share is a cell that `host` keeps up.
struct Lane {
  Job job;
  std::size_t next = 0;  // of the job's cases
  std::optional<Child> host = {};
  fs::path cell = {};  // the folder of the shared one
  Instant opened = now();
  bool is_up = false;
  std::optional<Running> running = {};
};

class Runner {
 public:
  Runner(const Plan& plan, const RunOptions& options, Watcher& watcher)
      : plan_(plan),
        options_(options),
        watcher_(watcher),
        staggers_(options.staggers && options.jobs == 0),
        room_(options.machine.cpus),
        scheduler_(options.machine, staggers_ ? std::numeric_limits<int>::max() : options.jobs) {}

  Result<MatrixResult> run() {
    const JournalHead head{plan_.matrix, plan_.digest(), options_.shard, options_.of};
    journal_ = std::make_unique<Journal>(CHAMBER_TRY(Journal::open(options_.folder, head, options_.resume)));
    mine_ = shard_cases(plan_, options_.shard, options_.of);
    started_ = wall_time_utc();
    if (options_.resume) CHAMBER_CHECK(clean_up_runs(options_.folder / kShared));
    std::map<std::string, Job> shared;
    for (const std::size_t test : mine_) CHAMBER_CHECK(enlist(test, shared));
    for (const auto& [name, job] : shared) scheduler_.add(job);
    look();
    while (!lanes_.empty() || more_to_start()) {
      open_lanes();
      CHAMBER_CHECK(advance_all());
      wait_for_something();
      end_what_must();
    }
    CHAMBER_CHECK(clean_up_runs(options_.folder / kShared));
    if (interrupted_) CHAMBER_CHECK(journal_->interrupt());
    if (broken_files_) return std::unexpected(*broken_files_);
    return conclude();
  }

 private:
  [[nodiscard]] bool more_to_start() const { return !stopping_ && !scheduler_.waiting().empty(); }

  // What an earlier run knows of a case; what is left of it is removed, and it is queued unless it is done: with those
  // that it shares a cell with in one job.
  Result<void> enlist(std::size_t index, std::map<std::string, Job>& shared) {
    const Case& test = plan_.cases[index];
    State& state = states_[index];
    if (const auto known = journal_->cases().find(test.id); known != journal_->cases().end()) {
      state.attempts = known->second.attempts;
      if (plan_.is_measurement) std::ranges::for_each(state.attempts, judge_as_measurement);
      state.begun = known->second.begun;
      state.interrupted = known->second.cut_short;
      if (known->second.cut_short > 0) CHAMBER_CHECK(clean_up_runs(folder_of(test)));
    }
    if (survives_resume(state.attempts, plan_.retries)) {
      count(state);
      return {};
    }
    std::optional<std::string> why = test.cannot;
    if (!why && options_.cannot) why = options_.cannot(test);
    if (why) {
      give_up(state, *why);
    } else if (!test.shares && options_.shared == nullptr) {
      scheduler_.add(job_of(index));
    } else if (const auto [job, is_first] = shared.try_emplace(test.shares.value_or(""), job_of(index)); !is_first) {
      job->second.add(job_of(index));
    }
    return {};
  }

  [[nodiscard]] Job job_of(std::size_t index) const {
    const Case& test = plan_.cases[index];
    return {{index}, test.priority, options_.costs.of(test), test.round};
  }

  struct State {
    std::vector<Attempt> attempts;
    int begun = 0;
    int interrupted = 0;
    std::string why_not;
  };

  [[nodiscard]] bool is_done(const State& state) const { return is_settled(state.attempts, plan_.retries); }

  void count(const State& state) {
    ++done_;
    failed_ += status_of(state.attempts) == Status::kPassed ? 0 : 1;
  }

  // What earlier attempts said stands.
  void give_up(State& state, const std::string& why) {
    state.why_not = why;
    ++done_;
    ++failed_;
  }

  [[nodiscard]] fs::path folder_of(const Case& test) const { return options_.folder / "cells" / test.id; }

  // A run begins its history when its servers are up.
  [[nodiscard]] bool has_cpu() const {
    if (!staggers_ || lanes_.empty()) return true;
    const auto is_starting = [](const Lane& lane) {
      std::error_code not_yet;
      return !lane.running || !fs::exists(lane.running->folder / "history.bin", not_yet);
    };
    return room_.has_room(now(), static_cast<int>(std::ranges::count_if(lanes_, is_starting)));
  }

  void open_lanes() {
    while (more_to_start() && has_cpu()) {
      std::optional<Job> job = scheduler_.next();
      if (!job) return;
      room_.started(now());
      lanes_.push_back({.job = *std::move(job)});
    }
  }

  Result<void> advance_all() {
    for (auto lane = lanes_.begin(); lane != lanes_.end();) {
      if (CHAMBER_TRY(advance(*lane))) {
        scheduler_.done(lane->job);
        lane = lanes_.erase(lane);
        look();
      } else {
        ++lane;
      }
    }
    return {};
  }

  // As far as it goes without waiting; true when nothing of it runs any more.
  Result<bool> advance(Lane& lane) {
    if (lane.running) {
      const std::optional<ExitStatus> exit = lane.running->child.exit_status();
      if (!exit) return false;
      const Running gone = *std::exchange(lane.running, std::nullopt);
      CHAMBER_CHECK(conclude_attempt(gone, *exit));
    }
    const std::optional<std::string>& shares = plan_.cases[lane.job.cases.front()].shares;
    if (shares && !lane.host && !stopping_) CHAMBER_CHECK(start_host(lane, *shares));
    if (lane.host) {
      const std::optional<ExitStatus> exit = lane.host->exit_status();
      if (exit) {
        CHAMBER_CHECK(conclude_without_host(lane, *exit));
        return true;
      }
      lane.is_up = lane.is_up || fs::file_size(answer_of(lane)) > 0;
      if (!lane.is_up && !stopping_) return false;
    }
    while (lane.next < lane.job.cases.size() && !stopping_) {
      if (CHAMBER_TRY(start(lane, lane.job.cases[lane.next++]))) return false;
    }
    if (!lane.host) return true;
    lane.host->end();
    return false;
  }

  // `chamber up --attached` says the cell's name once it is up.
  [[nodiscard]] static fs::path answer_of(const Lane& lane) { return lane.cell.string() + ".up"; }

  Result<void> start_host(Lane& lane, const std::string& name) {
    const fs::path parent = options_.folder / kShared;
    CHAMBER_CHECK(make_case_folder(parent));
    int number = 1;
    do {
      lane.cell = parent / fmt::format("{}-{}", name, number++);
    } while (fs::exists(lane.cell) || fs::exists(answer_of(lane)));
    const Case& first = plan_.cases[lane.job.cases.front()];
    ChildOptions host{options_.host, options_.environment, lane.cell.string() + ".log", answer_of(lane)};
    host.arguments.append_range(first.arguments);
    host.arguments.insert(host.arguments.end(), {"--out", lane.cell.string()});
    lane.host = CHAMBER_TRY(Child::start(host));
    return {};
  }

  // False when the case is not to be run any more.
  Result<bool> start(Lane& lane, std::size_t index) {
    const Case& test = plan_.cases[index];
    State& state = states_[index];
    if (const std::optional<std::string> why = options_.changed(test)) {
      give_up(state, *why);
      watcher_.ended(result(index));
      return false;
    }
    const int attempt = ++state.begun;
    CHAMBER_CHECK(make_case_folder(folder_of(test)));
    const Instant began = now();
    if (options_.shared != nullptr && !CHAMBER_TRY(prepare_shared_cell(lane, index))) return false;
    const fs::path folder = folder_of(test) / std::to_string(attempt);
    ChildOptions run{options_.runner, options_.environment, folder.string() + ".log", {}};
    run.arguments.append_range(test.arguments);
    if (!lane.cell.empty()) run.arguments.insert(run.arguments.end(), {"--in", lane.cell.string()});
    run.arguments.insert(run.arguments.end(), {"--out", folder.string()});
    CHAMBER_CHECK(journal_->begin(test.id, attempt));
    Child child = CHAMBER_TRY(Child::start(run));
    lane.running.emplace(Running{index, attempt, wall_time_utc(), folder, std::move(child), seconds(now() - began)});
    most_ = std::max(most_, static_cast<int>(lanes_.size()));
    watcher_.began(test, attempt);
    look();
    return true;
  }

  // False when the case has ended without a run.
  Result<bool> prepare_shared_cell(Lane& lane, std::size_t index) {
    const Case& test = plan_.cases[index];
    const auto cell = await_cell(*options_.shared, test, options_.folder / "cluster", [this] { look(); });
    end_what_must();
    if (cell) lane.cell = *cell;
    if (cell || interrupted_) return !interrupted_;
    if (const auto* const refusal = cell.error().cause<NotRun>()) {
      give_up(states_[index], refusal->why);
      watcher_.ended(result(index));
      return false;
    }
    const fs::path folder = fs::path("cells") / test.id / std::to_string(states_[index].begun);
    Attempt attempt = CHAMBER_TRY(attempt_without_cell(cell.error(), options_.folder / (folder.string() + ".log")));
    attempt.number = states_[index].begun;
    attempt.folder = folder.string();
    CHAMBER_CHECK(journal_->begin(test.id, attempt.number));
    CHAMBER_CHECK(note(index, std::move(attempt)));
    return false;
  }

  // Until one of them ends, or it is time to see whether another has; and now and then to look at all of them.
  void wait_for_something() {
    if (lanes_.empty()) return;
    const Lane& first = lanes_.front();
    if (first.running) {
      first.running->child.wait(kTurn);
    } else if (first.host) {
      first.host->wait(kTurn);
    }
    if (now() < last_look_ + kLook) return;
    const ProcessForest processes;
    for (Lane& lane : lanes_) {
      if (!lane.running) continue;
      Child& child = lane.running->child;
      const double before_s = child.most().cpu_s;
      child.look(processes);
      cpu_s_ += child.most().cpu_s - before_s;
    }
    const auto idle_s = load::machine_time().transform([](const load::MachineTime& all) { return seconds(all.idle); });
    room_.note({now(), cpu_s_, idle_s});
    look();
  }

  // Files that do not work are the answer of all cases, if those differ only in their scenario.
  void stop_at_broken_files(const fs::path& log) {
    const std::optional<Error> error = error_of_child(log);
    if (broken_files_ || !error || error->kind() != ErrorKind::kInput || !says_files_do_not_work(error->message()))
      return;
    const auto setup_of = [](const Case& test) { return std::span(test.values).first(test.values.size() - 1); };
    const auto is_like_first = [&](const Case& test) {
      return std::ranges::equal(setup_of(test), setup_of(plan_.cases.front()));
    };
    if (!std::ranges::all_of(plan_.cases, is_like_first)) return;
    broken_files_ = error;
    interrupted_ = stopping_ = true;
  }

  Result<void> conclude_attempt(const Running& gone, const ExitStatus& exit) {
    stop_at_broken_files(gone.child.log());
    const Case& test = plan_.cases[gone.test];
    const Child& child = gone.child;
    State& state = states_[gone.test];
    // Ended because the user wanted it: nothing was found out about the case.
    if (broken_files_ || (interrupted_ && child.asked_to_end() && !child.over_limit())) {
      ++state.interrupted;
      return clean_up_runs(folder_of(test));
    }
    const auto limit = child.over_limit() ? std::optional(test.limit_s) : std::nullopt;
    const Ended ended{gone.folder, child.log(), exit, limit, test.is_broken(), plan_.is_measurement};
    Attempt attempt = attempt_of(ended);
    if (options_.shared != nullptr) options_.shared->ended(attempt);
    // What a platform can't carry may be known only once it is installed. That is no attempt, and another is of no use.
    if (const auto why = why_not_run(ended); why && attempt.status == Status::kError) {
      give_up(state, *why);
      watcher_.ended(result(gone.test));
      return {};
    }
    attempt.number = gone.attempt;
    attempt.started = gone.started;
    attempt.seconds = gone.prepared_s + child.seconds_so_far();
    attempt.memory_mib = child.most().memory_mib;
    attempt.cpu_s = child.most().cpu_s;
    attempt.folder = fs::relative(gone.folder, options_.folder).string();
    if (exit.signal != 0 || child.over_limit()) CHAMBER_CHECK(clean_up_runs(folder_of(test)));
    return note(gone.test, std::move(attempt));
  }

  // The shared cell is gone. When it went before all had run, what it said last is what became of the rest.
  Result<void> conclude_without_host(Lane& lane, const ExitStatus& exit) {
    stop_at_broken_files(lane.host->log());
    for (; lane.next < lane.job.cases.size() && !stopping_; ++lane.next) {
      const std::size_t index = lane.job.cases[lane.next];
      const Case& test = plan_.cases[index];
      CHAMBER_CHECK(make_case_folder(folder_of(test)));
      const int number = ++states_[index].begun;
      const fs::path folder = folder_of(test) / std::to_string(number);
      std::error_code problem;
      fs::copy_file(lane.host->log(), folder.string() + ".log", problem);
      if (problem) return fail(ErrorKind::kHarness, "copying {}: {}", lane.host->log().string(), problem.message());
      CHAMBER_CHECK(journal_->begin(test.id, number));
      const auto limit = lane.host->over_limit() ? std::optional(test.limit_s) : std::nullopt;
      Attempt attempt = attempt_of({folder, lane.host->log(), exit, limit, test.is_broken()});
      attempt.number = number;
      attempt.started = wall_time_utc();
      attempt.folder = fs::relative(folder, options_.folder).string();
      CHAMBER_CHECK(note(index, std::move(attempt)));
    }
    return {};
  }

  Result<void> note(std::size_t index, Attempt attempt) {
    const Case& test = plan_.cases[index];
    State& state = states_[index];
    CHAMBER_CHECK(journal_->end(test.id, attempt));
    note_cost(test, attempt);
    state.attempts.push_back(std::move(attempt));
    if (is_done(state)) {
      count(state);
      const CaseResult ended = result(index);
      watcher_.ended(ended);
      if (options_.stop_at_first_failure && (ended.fails_matrix() || !is_expected(ended.status))) {
        stopping_ = true;
        stopped_by_ = test.id;
      }
    } else {
      watcher_.retried(test, state.attempts.back());
      scheduler_.add(job_of(index));
    }
    return {};
  }

  void note_cost(const Case& test, const Attempt& attempt) const {
    if (attempt.status == Status::kError) return;  // it says nothing about a whole run
    const double memory = attempt.memory_mib > 0 ? attempt.memory_mib : test.estimate.memory_mib;
    const double cores =
        attempt.cpu_s > 0 && attempt.seconds > 0 ? attempt.cpu_s / attempt.seconds : test.estimate.cores;
    options_.costs.note(test, {attempt.seconds, memory, cores});
  }

  // Over its limit, or the user wants to stop.
  void end_what_must() {
    if (!interrupted_ && options_.interrupted()) interrupted_ = stopping_ = true;
    for (Lane& lane : lanes_) {
      if (lane.running) {
        Child& child = lane.running->child;
        const bool late = child.seconds_so_far() > plan_.cases[lane.running->test].limit_s;
        if (late || interrupted_ || child.asked_to_end()) child.end(late);
      }
      if (lane.host && !lane.is_up) {
        const bool late = lane.host->seconds_so_far() > plan_.cases[lane.job.cases.front()].limit_s;
        if (late || lane.host->asked_to_end()) lane.host->end(late);
      }
    }
  }

  void look() {
    last_look_ = now();
    Progress progress{.done = done_, .total = mine_.size(), .failed = failed_};
    double longest = 0;
    for (const Lane& lane : lanes_) {
      double so_far = lane.host || options_.shared != nullptr ? seconds(now() - lane.opened) : 0;
      if (lane.running) {
        progress.running.push_back(
            {plan_.cases[lane.running->test].id, lane.running->attempt, lane.running->child.seconds_so_far()});
        so_far = std::max(so_far, lane.running->child.seconds_so_far());
      }
      longest = std::max(longest, lane.job.cost.seconds - so_far);
    }
    if (options_.shared != nullptr) progress.preparing = options_.shared->doing();
    progress.remaining_s = std::max(0.0, longest) + scheduler_.waiting_s();
    watcher_.look(progress);
  }

  [[nodiscard]] CaseResult result(std::size_t index) const {
    const State& state = states_.at(index);
    CaseResult result = result_of(plan_.cases[index], state.attempts);
    result.interrupted = state.interrupted;
    if (!state.why_not.empty()) {
      result.why = state.why_not;
    } else if (state.attempts.empty()) {
      result.why = interrupted_ ? "interrupted" : fmt::format("stopped after the first failure: {}", stopped_by_);
    }
    return result;
  }

  MatrixResult conclude() const {
    MatrixResult all{.matrix = plan_.matrix, .about = plan_.about, .digest = plan_.digest(), .axes = plan_.axes};
    all.interrupted = interrupted_ && done_ < mine_.size();
    all.shard = options_.shard;
    all.of = options_.of;
    all.started = started_;
    all.wall_s = journal_->elapsed_s();
    all.jobs = most_;
    all.host = {options_.machine.cpus, options_.machine.memory_mib};
    for (const std::size_t test : mine_) all.cases.push_back(result(test));
    all.left_out = plan_.left_out;
    all.pairs = plan_.pairs;
    all.is_measurement = plan_.is_measurement;
    return all;
  }

  const Plan& plan_;
  const RunOptions& options_;
  Watcher& watcher_;
  bool staggers_;
  CpuRoom room_;
  double cpu_s_ = 0;  // that the cases have used
  Scheduler scheduler_;
  std::unique_ptr<Journal> journal_;
  std::vector<std::size_t> mine_;
  std::map<std::size_t, State> states_;
  std::vector<Lane> lanes_;
  Instant last_look_{};
  std::string started_;
  std::size_t done_ = 0;
  std::size_t failed_ = 0;
  int most_ = 0;
  bool stopping_ = false;
  bool interrupted_ = false;
  std::string stopped_by_;
  std::optional<Error> broken_files_;
};

}  // namespace

// A violation, a known defect and a breakage that no check caught are not retried: a later pass would not undo them.
bool is_settled(const std::vector<Attempt>& attempts, std::int64_t retries) {
  if (attempts.empty()) return false;
  const Attempt& last = attempts.back();
  const bool is_uncaught = last.facts.broken_on_purpose && last.status == Status::kFailed;
  return is_expected(status_of(attempts)) || !last.facts.violations.empty() || is_uncaught ||
         static_cast<std::int64_t>(attempts.size()) > retries;
}

bool survives_resume(const std::vector<Attempt>& attempts, std::int64_t retries) {
  return is_settled(attempts, retries) && status_of(attempts) != Status::kError;
}

Result<MatrixResult> run(const Plan& plan, const RunOptions& options, Watcher& watcher) {
  return Runner(plan, options, watcher).run();
}

}  // namespace chamber::matrix
