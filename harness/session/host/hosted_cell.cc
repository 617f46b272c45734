#include "harness/session/host/hosted_cell.h"

#include <signal.h>
#include <unistd.h>

#include <array>
#include <thread>

#include "fixtures/components/rollout/restore.h"
#include "fixtures/platform/data/filling.h"
#include "fixtures/platform/operator/operator.h"
#include "fixtures/registry/registry.h"
#include "fixtures/registry/services.h"
#include "fixtures/service/workloads/definitions.h"
#include "harness/base/log.h"
#include "harness/base/secret_search.h"
#include "harness/base/secrets.h"
#include "harness/base/text.h"
#include "harness/document/json_value.h"
#include "harness/session/host/run_logs.h"
#include "harness/session/run_artifacts.h"
#include "harness/session/stand_in_consent.h"
#include "harness/session/target.h"
#include "harness/session/wire_format.h"
#include "scenarios/runner/bring_up.h"

namespace chamber {
namespace {

using nlohmann::json;

// What stands in a file, wherever its descriptor is in it.
Result<std::string> whole_file(const Fd& file) {
  std::string text;
  std::array<char, 64 * 1024> block{};
  while (true) {
    const ssize_t got = pread(file.get(), block.data(), block.size(), static_cast<off_t>(text.size()));
    if (got < 0) return fail_errno(errno, "reading what was handed over");
    if (got == 0) return text;
    text.append(block.data(), static_cast<std::size_t>(got));
  }
}

Result<json> try_service(Platform& platform, const std::function<void(const json&)>& tell, const std::string& service,
                         const std::stop_token& stop) {
  const auto log = [&](const std::string& line) { tell({{"event", "tried"}, {"text", secrets().redact(line)}}); };
  CHAMBER_CHECK(service::try_workloads(platform, service, log, {stop, Deadline::in(std::chrono::minutes(10))}));
  return json{{"done", true}};
}

// `files` names the component of each descriptor.
Result<json> fill_with_data(Platform& platform, const std::function<void(const json&)>& tell, const Message& message,
                            const std::stop_token& stop) {
  std::map<std::string, int> files;
  for (std::size_t i = 0; i < message.descriptors.size(); ++i)
    files[message.body.at("files").at(i).get<std::string>()] = message.descriptors[i].get();
  const auto progress = [&](const std::string& line) {
    tell({{"event", "progress"}, {"what", "fill"}, {"text", line}});
  };
  CHAMBER_CHECK(fill_platform(platform, files, stop, progress));
  return json{{"done", true}};
}

// Logs are masked as they are written. This is for a secret that chamber learnt long after a server had logged it.
// Only when the cell ends: until then, no_secret_leaked must find it in every run.
Result<void> mask_logs(const std::filesystem::path& cell) {
  std::error_code missing;
  if (!std::filesystem::exists(cell / "logs", missing)) return {};
  return mask_secrets(cell / "logs", secrets().all());
}

}  // namespace

Result<json> HostedCell::carry_out(const Tell& tell, const Message& message, const std::stop_token& stop) {
  const json& request = message.body;
  const std::string what = request.value("do", "");
  if (what == "open") return open(message);
  if (what == "close") return close(request);
  if (what == "bind_claims" && driver_.bind_claims != nullptr) {
    CHAMBER_CHECK(driver_.bind_claims(message, resources_));
    return json{{"done", true}};
  }
  if (what == "mask_logs") {
    CHAMBER_CHECK(mask_logs(path()));
    return json{{"done", true}};
  }
  if (!platform_) return fail(ErrorKind::kHarness, "the cell is not open yet");
  if (what == "up") return up(tell, request, stop);
  if (what == "run" || what == "judge") return run_scenario(tell, message, stop);
  if (what == "fill") {
    const std::lock_guard lock(changing_);
    return fill_with_data(*platform_, tell, message, stop);
  }
  if (what == "restore" || what == "roll_out") {
    const std::lock_guard lock(changing_);
    CHAMBER_CHECK(what == "restore" ? rollout::restore(*platform_, stop) : rollout::roll_out(*platform_, stop));
    return json{{"done", true}};
  }
  if (what == "env") return json{{"done", true}, {"environment", CHAMBER_TRY(platform_->environment())}};
  if (what == "status") return status();
  if (what == "stack") return json{{"done", true}, {"stack", to_json(platform_->stack())}};
  if (what == "try") return try_service(*platform_, tell, request.at("service"), stop);
  if (what == "exec") return exec(message);
  if (what == "down") return down();
  return fail(ErrorKind::kHarness, "the cell does not know '{}'", what);
}

void HostedCell::abort_commands() {
  AdministratorNode* const node = platform_ ? platform_->find<AdministratorNode>() : nullptr;
  if (const Result<void> aborted = node == nullptr ? Result<void>() : node->abort_run(); !aborted)
    log::error("{}", aborted.error());
}

void HostedCell::expire() {
  log::info("the time for which the cell was kept is over");
  if (const Result<json> ended = down(); !ended) log::error("{}", ended.error());
  // A cluster's supervisor does that on kind. What cannot be removed from inside stays in the ledger for `reap`.
  if (substrate_->pods() != nullptr) return;
  if (const Result<void> closed = resources_.folder.close(); !closed) log::warn("{}", closed.error());
}

Result<json> HostedCell::open(const Message& message) {
  if (platform_) return fail(ErrorKind::kHarness, "the cell is open already");
  const json& request = message.body;
  PlatformOptions options{.cell_id = request.at("cell"),
                          .stack = CHAMBER_TRY(stack_from_json(request.at("stack"))),
                          .surroundings = servers::Surroundings::of_process()};
  for (const json& found : request.value("found", json::array())) {
    options.found.push_back(CHAMBER_TRY(document::read_json(found_shape(), found)));
  }
  options.monitoring = request.value("monitoring", "");
  options.memory = memory_;
  has_team_platform_ = request.contains("found");
  CHAMBER_CHECK(use_services_of(options.stack));
  substrate_ = CHAMBER_TRY(driver_.open(message, resources_, options));
  platform_ = CHAMBER_TRY(Platform::create(definitions(), options, *substrate_));
  return json{{"done", true}, {"ca", platform_->ca_pem()}};
}

Result<json> HostedCell::close(const json& request) {
  const std::lock_guard lock(changing_);
  // Built-in servers go with their cell.
  for (const NodeSpec& node : substrate_ ? substrate_->nodes() : std::vector<NodeSpec>()) {
    if (!node.found) memory_->by_component.erase(node.component);
  }
  for (const json& component : request.at("removed")) memory_->by_component.erase(component.get<std::string>());
  platform_.reset();
  substrate_.reset();
  CHAMBER_CHECK(remove_logs(path()));  // each run has a copy of its part
  return json{{"done", true}};
}

Result<json> HostedCell::up(const Tell& tell, const json& request, const std::stop_token& stop) {
  const std::lock_guard lock(changing_);
  TaskObserver observer;
  observer.started = [&](const Task& task) {
    tell({{"event", "task"}, {"state", "started"}, {"name", task.name}, {"phase", task.phase}});
  };
  observer.ended = [&](const Task& task, const Result<void>& outcome, Duration took) {
    json event{{"event", "task"},
               {"state", outcome ? "done" : "failed"},
               {"name", task.name},
               {"phase", task.phase},
               {"took_s", seconds(took)}};
    // The error of the bring-up has the lines of the log.
    if (!outcome) event["text"] = text::trim_end(secrets().redact(outcome.error().first_line()), ":");
    tell(event);
  };
  observer.again = [&](const Task& task, const Error& error) {
    tell({{"event", "task"},
          {"state", "again"},
          {"name", task.name},
          {"phase", task.phase},
          {"text", secrets().redact(error.message())}});
  };
  const std::chrono::seconds limit(request.at("timeout_s").get<int>());
  CHAMBER_CHECK(platform_->bring_up(request.at("until").get<std::string>(), stop, Deadline::in(limit), observer));
  return json{{"done", true}, {"bring_up", bring_up_json(platform_->timings())}};
}

Result<json> HostedCell::run_scenario(const Tell& tell, const Message& message, const std::stop_token& stop) {
  const std::lock_guard lock(changing_);
  const json& request = message.body;
  if (message.descriptors.empty()) return fail(ErrorKind::kHarness, "a run without its plan");
  std::filesystem::path folder = resources_.folder.path();
  if (message.descriptors.size() > 1) folder = fmt::format("/proc/self/fd/{}", message.descriptors[1].get());
  const auto plan =
      CHAMBER_TRY(language::plan_from_json(CHAMBER_TRY(whole_file(message.descriptors.front())), "the plan"));
  const Target target = has_team_platform_ ? Target::inside_platform() : CHAMBER_TRY(Target::parse(substrate_->name()));
  CHAMBER_CHECK(target.require_possible(plan));
  CHAMBER_CHECK(
      require_real_or_asked(plan, platform_->stack(), platform_->engines(), request.value("allows_stand_in", false)));
  const RunRequest run{.plan = plan,
                       .platform = *platform_,
                       .history_file = folder / "history.bin",
                       .stop = stop,
                       .progress =
                           [&](const std::string& about, const std::string& text) {
                             tell({{"event", "progress"}, {"what", about}, {"text", secrets().redact(text)}});
                           },
                       .live = [&](const LiveView& view) { tell(live_json(view)); },
                       .hurries_dead_load = request.value("hurries_dead_load", false),
                       .is_trial = request.value("is_trial", false)};
  const bool load = request.at("do") == "run";
  const auto judged = [&] { return load ? run_plan(run) : judge_bring_up(run); };
  const std::vector<RunRecord::Place> placement = CHAMBER_TRY(placement_of(*platform_));
  const RunLogs logs(path() / "logs");
  const RunOutcome outcome = CHAMBER_TRY(captured(request, folder, judged));
  if (folder != path()) CHAMBER_CHECK(logs.copy_to(folder / "logs"));
  const ArtifactRequest artifacts{.folder = folder,
                                  .run = request.at("run"),
                                  .cell_folder = resources_.folder.path(),
                                  .started = request.at("started"),
                                  .command = request.at("command"),
                                  .plan = plan,
                                  .outcome = outcome,
                                  .platform = *platform_,
                                  .placement = placement};
  CHAMBER_CHECK(write_artifacts(artifacts));
  return json{{"done", true}};
}

// Runs it between the start and the end of a capture where one is asked for.
Result<RunOutcome> HostedCell::captured(const json& request, const std::filesystem::path& folder,
                                        const std::function<Result<RunOutcome>()>& run) {
  if (!request.value("capture", false)) return run();
  Links* const links = substrate_->links();
  if (links == nullptr) return fail(ErrorKind::kInput, "--capture: {}", substrate_->why_no_links());
  CHAMBER_CHECK(links->start_capture((folder / "capture.pcapng").string()));
  Result<RunOutcome> outcome = run();
  CHAMBER_CHECK(links->stop_capture());
  return outcome;
}

Result<json> HostedCell::status() {
  json nodes = json::array();
  for (const NodeSpec& spec : substrate_->nodes()) {
    json node{{"name", spec.name}, {"component", spec.component}, {"processes", json::array()}};
    for (const ProcessSpec& process : spec.processes) {
      const ProcessState state = substrate_->processes().state(spec.name, process.name);
      node["processes"].push_back({{"name", process.name},
                                   {"state", state.running   ? "running"
                                             : state.started ? state.ended_how
                                                             : "not started"},
                                   {"log", substrate_->log_path(spec.name, process.name)}});
    }
    nodes.push_back(std::move(node));
  }
  return json{{"done", true}, {"nodes", nodes}, {"profile", platform_->stack().profile}};
}

Result<json> HostedCell::exec(const Message& message) {
  if (message.descriptors.size() != 3) return fail(ErrorKind::kHarness, "exec needs three descriptors");
  std::string node = message.body.at("node");
  ProcessSpec process{"exec", message.body.at("arguments").get<std::vector<std::string>>(), {}};
  if (node == kOperator) node = kOperatorNode;
  if (AdministratorNode* const own = platform_->find<AdministratorNode>()) {
    Result<ProcessSpec> as_step = own->process(node, process.arguments, AdministratorNode::Use::kByHand);
    if (node == kOperatorNode) {
      process = CHAMBER_TRY(std::move(as_step));
    } else if (as_step) {
      as_step->directory = process.directory;
      process = *std::move(as_step);
    } else {
      // A damaged node, such as one with a full disk, is the one to look into.
      log::warn("exec on {} lacks the programs and logins of a step: {}", node, as_step.error());
    }
  } else if (node == kOperatorNode) {
    return fail(ErrorKind::kInput,
                "this cell was made without the operator's node; `chamber up --operator` makes one that has it");
  }
  const int code = CHAMBER_TRY(substrate_->commands().exec_interactive(
      node, process, {message.descriptors[0].get(), message.descriptors[1].get(), message.descriptors[2].get()}));
  return json{{"done", true}, {"exit", code}};
}

// Nothing of a cell is worth a tidy end: its data goes with it.
Result<json> HostedCell::down() {
  std::vector<Result<void>> outcomes(substrate_->nodes().size());
  {
    std::vector<std::jthread> threads;
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      threads.emplace_back(
          [&, i] { outcomes[i] = substrate_->processes().signal_all(substrate_->nodes()[i].name, SIGKILL); });
    }
  }
  CHAMBER_CHECK(mask_logs(path()));
  for (Result<void>& outcome : outcomes) CHAMBER_CHECK(std::move(outcome));
  return json{{"done", true}};
}

}  // namespace chamber
