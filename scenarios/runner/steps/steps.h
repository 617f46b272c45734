// Runs the commands of one run on the operator's node: `setup`, the steps among the faults, and `command` checks.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "fixtures/platform/commands/command_run.h"
#include "fixtures/platform/operator/operator.h"
#include "harness/check/steps/step_notes.h"
#include "scenarios/runner/runner.h"
#include "scenarios/runner/steps/login_watch.h"
#include "scenarios/runner/steps/planned_command.h"
#include "scenarios/runner/steps/step_claims.h"

namespace chamber {

// Any thread, unless a function says otherwise.
class Steps {
 public:
  // Runs `setup`. kInput when one of its commands fails, or when any command begins with a missing program.
  [[nodiscard]] static Result<std::unique_ptr<Steps>> start(const RunRequest& request);
  Steps(const Steps&) = delete;
  Steps& operator=(const Steps&) = delete;
  // Kills the processes that the commands have left.
  ~Steps();

  // Once, before the load. The recorder must outlive every later call.
  void record_into(Recorder& recorder);
  // Before the recorder is closed: a process in the background may still call `systemctl`.
  void stop_recording();
  // After the last step: a server that Restart= has started gets the help that follows a `kill`, such as key shares.
  void recover_restarted(Deadline deadline);

  // The step with this index in the plan's faults. Without `on` it runs on the operator's node.
  [[nodiscard]] std::unique_ptr<Fault> make_step(std::size_t index, const std::vector<std::string>& targets,
                                                 std::vector<std::string> on);
  // Around each of the plan's faults, whether it is a step or not.
  void fault_begins(std::size_t index);
  void fault_ended(std::size_t index, const std::vector<std::string>& targets);
  // After all faults have ended.
  Result<void> finish();

  // The nodes that steps have removed from their clusters so far.
  [[nodiscard]] std::set<std::string> removed() const;
  void remember_nodes(const std::string& fault, const std::vector<std::string>& nodes) {
    operator_.remember_nodes(fault, nodes);
  }
  [[nodiscard]] auto remembered_nodes() const { return operator_.remembered_nodes(); }
  [[nodiscard]] const std::string& mark() const { return operator_.mark(); }
  // Whether a command has given the secret with this name to `kubectl exec`.
  [[nodiscard]] bool passed_to_pod(const std::string& secret) const;

  // The nodes of `on` now, or the operator's.
  [[nodiscard]] Result<std::vector<std::string>> nodes_of(const document::Parameters& keys, const std::string& name);
  // Returns the last try.
  [[nodiscard]] Result<CommandRun> run(const PlannedCommand& command, const std::string& node,
                                       const std::stop_token& stop, int* tries = nullptr);

 private:
  Steps(const RunRequest& request, AdministratorNode& node);

  Result<void> run_setup();
  Result<void> require_programs();
  Result<void> require_plain_scripts();
  // The project's script with which the command begins. Empty if it begins with anything else.
  Result<std::string> script_of(const std::string& program);
  Result<ProcessSpec> process_for(const PlannedCommand& command, const std::string& node);
  Result<CommandRun> try_once(const PlannedCommand& command, const std::string& node, const std::stop_token& stop);
  Result<void> log_try(const PlannedCommand& command, const std::string& node, Instant start, const CommandRun& stored);
  // run(), with `note` completed and recorded.
  Result<CommandRun> run_noted(PlannedCommand command, StepNote note, const std::stop_token& stop);
  [[nodiscard]] std::vector<std::string> stopped_among(std::vector<std::string> nodes) const;
  // Changes when the node's pod or one of its containers is replaced. Empty if that is not known.
  [[nodiscard]] std::string life_of(const std::string& node) const;
  void note_restarts();
  void remove(std::size_t index, Instant start, const std::vector<std::string>& nodes);

  const RunRequest& request_;
  AdministratorNode& operator_;
  Recorder* recorder_ = nullptr;
  std::unique_ptr<StepClaims> claims_;  // with the recorder
  LoginWatch logins_;
  mutable std::mutex mutex_;  // for what follows, and the log
  std::vector<StepNote> notes_;
  std::set<std::string> removed_;
  std::map<std::string, std::string> lives_;  // of each target, before the first step that has it
  std::vector<std::jthread> background_readers_;
};

}  // namespace chamber
