// A cell on the substrate `kind`, from outside: the keeper that makes and removes its cluster, and the harness in it.
#include <fcntl.h>

#include <algorithm>
#include <thread>

#include "fixtures/kubernetes/copy/copied_text.h"
#include "fixtures/kubernetes/discovery/failed_jobs.h"
#include "fixtures/servers/surroundings.h"
#include "fixtures/substrates/kind/cluster/cluster.h"
#include "fixtures/substrates/kind/cluster/cluster_keeper.h"
#include "fixtures/substrates/kind/cluster/image_supply.h"
#include "fixtures/substrates/kind/cluster/install_plan.h"
#include "harness/base/eventually.h"
#include "harness/base/home.h"
#include "harness/base/log.h"
#include "harness/base/not_run.h"
#include "harness/base/secrets.h"
#include "harness/document/json_value.h"
#include "harness/process/error_json.h"
#include "harness/session/cells.h"
#include "harness/session/change/platform_change.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/client/team_cluster.h"
#include "harness/session/host/cell_host.h"
#include "harness/session/platform/built_in_operator.h"
#include "harness/session/platform/find_platform.h"
#include "harness/session/platform/foreseen_platform.h"
#include "harness/session/platform/platform_fit.h"
#include "harness/session/platform/releases.h"
#include "harness/session/platform/team_platform.h"
#include "harness/session/wire_format.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr Duration kKeeperDetaches = std::chrono::seconds(60);
constexpr Duration kHarnessAnswers = std::chrono::seconds(20);
constexpr Duration kClusterSaysEvery = std::chrono::seconds(55);
constexpr Duration kKeeperEvery = std::chrono::milliseconds(100);

json stage(const std::string& name, const char* state, Duration took) {
  return {
      {"event", "task"}, {"name", "kind: " + name}, {"phase", "cluster"}, {"state", state}, {"took_s", seconds(took)}};
}

// Reports stages that follow each other.
class ClusterStages {
 public:
  explicit ClusterStages(const CellEvent& on_event) : on_event_(on_event) {}

  // Ends the current stage; an empty name starts no other.
  void go_on_to(const std::string& next) {
    if (!doing_.empty()) on_event_(stage(doing_, "done", now() - since_));
    doing_ = next;
    since_ = now();
    if (!next.empty()) on_event_(stage(next, "started", Duration{}));
  }

 private:
  const CellEvent& on_event_;
  std::string doing_;
  Instant since_ = now();
};

Result<kind::ImageCatalogue> images_for(const Stack& stack, const servers::Surroundings& surroundings,
                                        const CellEvent& on_event) {
  ClusterStages stages(on_event);
  kind::ImageCatalogue images;
  const Result<void> supplied = until_interrupted([&](const std::stop_token& stop) -> Result<void> {
    images = CHAMBER_TRY(kind::supply_images(
        stack, surroundings, [&](const std::string& doing) { stages.go_on_to(doing); }, stop));
    return {};
  });
  // A failed download is this machine's problem, not an answer of the system under test.
  if (!supplied && supplied.error().kind() == ErrorKind::kUnavailable)
    return fail(ErrorKind::kHarness, "{}", supplied.error());
  CHAMBER_CHECK(supplied);
  stages.go_on_to("");
  return images;
}

// kInput when a tool is missing. The user's `kubectl` counts, and otherwise the one in the directory `tools`.
Result<kind::InstallPlan> plan_installation(const kubernetes::PlatformFile& platform, const PlatformChange* change,
                                            const fs::path& tools) {
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.environment["PATH"] +=
      fmt::format(":{}:{}", (surroundings.cache / "tools/bin").string(), tools.string());
  kind::InstallPlan plan{
      .preparation = change != nullptr ? change->installed : CHAMBER_TRY(prepared(platform, surroundings)),
      .entries = {},
      .allow_egress = platform.fill_in.allow_egress,
      .folder = folder_of(platform),
      .path = surroundings.environment["PATH"]};
  if (change != nullptr) plan.later_images = change->new_images;
  for (const auto& entry : platform.sources) plan.entries.push_back(*entry);
  for (const kubernetes::RenderedSource& source : plan.preparation.sources) {
    if (!source.has_own_installer) continue;
    const std::string tool = make_source(plan.entries.at(source.entry), plan.folder)->program();
    if (surroundings.find_program(tool)) continue;
    return fail(ErrorKind::kInput, "{}: {} needs the program {}, which is not on PATH", source.origin, source.about,
                tool);
  }
  return plan;
}

// A hook with ttlSecondsAfterFinished may be gone by the time the cluster is examined.
void add_removed_hooks(const json& failed, std::vector<Clue>& warnings) {
  for (const auto& hook : failed.items()) {
    if (std::ranges::contains(warnings, hook.key(), &Clue::seen_in)) continue;
    warnings.push_back(
        {fmt::format("the hook {} failed", hook.value().get<std::string>()), hook.key(), kAffectsInstallation});
  }
}

class KindCell final : public TeamCluster {
 public:
  KindCell(RunFolder folder, Channel keeper, Process process, kind::ImageCatalogue images, Duration stop_timeout)
      : folder_(std::move(folder)),
        keeper_(std::move(keeper)),
        process_(std::move(process)),
        images_(std::move(images)),
        stop_timeout_(stop_timeout) {}
  ~KindCell() override {
    if (!open_) return;
    if (const auto closed = end(); !closed) log::error("{}", closed.error());
  }
  KindCell(const KindCell&) = delete;
  KindCell& operator=(const KindCell&) = delete;

  Result<void> create(int kubernetes_nodes, int zones, bool for_others, bool is_isolated,
                      const std::vector<std::string>& own_images, const CellEvent& on_event) {
    nodes_ = kubernetes_nodes;
    zones_ = zones;
    ports_ = CHAMBER_TRY(keep({{"do", "create"},
                               {"images", images_.to_json()},
                               {"nodes", nodes_},
                               {"zones", zones_},
                               {"for_others", for_others},
                               {"isolated", is_isolated},
                               {"own_images", own_images}},
                              on_event))
                 .at("ports");
    return connect();
  }

  void take_plan(kubernetes::PlatformFile platform, kind::InstallPlan plan, std::map<std::string, Clue> advice) {
    file_ = std::move(platform);
    plan_ = std::move(plan);
    advice_ = std::move(advice);
  }

  [[nodiscard]] const kubernetes::Preparation& preparation() const override { return plan_.preparation; }

  Result<void> install(std::vector<kind::InstallStep> steps, bool with_disks, const CellEvent& on_event) override {
    // Nobody knows yet which claim will be of which component, so all get fault-injecting disks if one needs it.
    CHAMBER_TRY(connection_->command(
        {{"do", "bind_claims"}, {"cell", kind::cell_id_of(folder_.path())}, {"nodes", nodes_}, {"disks", with_disks}}));
    plan_.steps = std::move(steps);
    const Fd file = CHAMBER_TRY(kind::to_memory_file(plan_));
    installed_ = CHAMBER_TRY(keep({{"do", "install"}}, on_event, {file.get()}));
    return {};
  }

  Result<void> find(const Stack& stack, const std::set<std::string>& components, const std::vector<std::string>& values,
                    const CellEvent& on_event) override {
    const Instant since = now();
    on_event(stage("pods", "started", Duration{}));
    // An operator creates its pods only now, with images that no source may have named.
    const auto bring_images = [&]() -> Result<std::vector<std::string>> {
      installed_ = CHAMBER_TRY(keep({{"do", "images"}}, on_event));
      return installed_.at("missing_images").get<std::vector<std::string>>();
    };
    auto found =
        find_platform(file_, plan_.preparation, stack, components, folder_.path() / kind::kKubeconfig, bring_images);
    if (!found) {
      const std::string message = secrets().redact(found.error().message());
      return fail(found.error().kind(), "{}{}", kubernetes::without_copied_text(message, plan_.preparation.sources),
                  installed_.value("images_not_loaded", ""));
    }
    add_removed_hooks(installed_.at("failed_hooks"), found->remarks);
    for (const json& refusal : installed_.at("refusals"))
      found->remarks.push_back({secrets().redact(refusal.at(0).get<std::string>()), refusal.at(1).get<std::string>()});
    reword(found->remarks, advice_);
    found->chart_values = values;
    platform_ = *std::move(found);
    on_event(stage("pods", "done", now() - since));
    return {};
  }

  void claim_for(const BuiltInOperator& built_in) {
    if (platform_) built_in.claim(*platform_, images_);
  }

  Result<json> open(const Stack& asked, const std::map<std::string, fs::path>&) override {
    Stack stack = asked;
    stack.kubernetes_nodes = nodes_;
    stack.kubernetes_zones = zones_;
    json request{{"do", "open"},
                 {"cell", kind::cell_id_of(folder_.path())},
                 {"stack", to_json(stack)},
                 {"images", images_.to_json()},
                 {"ports", ports_}};
    if (platform_) {
      request["found"] = document::write_json(document::many(found_shape()), platform_->components);
      request["monitoring"] = platform_->monitoring;
      CHAMBER_CHECK(remember(as_in_cell(*platform_, stack), folder_.path()));
    }
    std::vector<int> descriptors{folder_.lock_fd()};
    const Fd revisions = std::move(revisions_);
    if (revisions.valid()) descriptors.push_back(revisions.get());
    return connection_->command(request, {}, descriptors);
  }

  // After install(). A pod without its image would fail the change for this machine's sake.
  Result<void> take_change(const PlatformChange& change, const CellEvent& on_event) {
    const json images = CHAMBER_TRY(keep({{"do", "images"}}, on_event));
    for (const json& image : images.at("missing_images")) {
      if (!std::ranges::contains(change.new_images, image.get<std::string>())) continue;
      return fail_not_run("an image of {} is not available:{}", change.steps.forward.to,
                          images.value("images_not_loaded", ""));
    }
    return take_revisions(change.steps);
  }

  Result<void> take_revisions(const kubernetes::RevisionSteps& steps) override {
    revisions_ = CHAMBER_TRY(kubernetes::steps_file(steps));
    return {};
  }

  [[nodiscard]] const TeamPlatform* platform() const override { return platform_ ? &*platform_ : nullptr; }
  CellConnection& connection() override { return *connection_; }
  RunFolder& folder() override { return folder_; }

  Result<void> detach(std::optional<std::chrono::seconds> length) override {
    CHAMBER_TRY(connection_->command(detach_message(length)));
    CHAMBER_CHECK(keeper_.send(detach_message(length)));
    // With a length it stays, to remove the cluster.
    CHAMBER_TRY(keeper_.receive(Deadline::in(kKeeperDetaches)));
    if (!length) CHAMBER_TRY(process_.wait(Deadline::in(kKeeperDetaches)));
    open_ = false;
    return {};
  }
  Result<void> close() override { return end(); }

 private:
  // Has the cluster's keeper do it, and tells what it is at.
  Result<json> keep(const json& request, const CellEvent& on_event, const std::vector<int>& descriptors = {}) {
    CHAMBER_CHECK(keeper_.send(request, descriptors));
    ClusterStages stages(on_event);
    while (true) {
      if (interrupted()) return fail(ErrorKind::kInterrupted, "interrupted while the cluster was being made");
      if (now() > last_said_ + kClusterSaysEvery) {
        last_said_ = now();
        const std::string what = request.at("do");
        const char* const awaited = what == "create" ? "the cluster" : what == "install" ? "the sources" : "the pods";
        on_event({{"event", "progress"}, {"what", "cluster"}, {"text", fmt::format("still waiting for {}", awaited)}});
      }
      auto message = keeper_.receive(Deadline::in(kKeeperEvery));
      if (!message) {
        if (message.error().kind() == ErrorKind::kTimeout) continue;
        return fail(ErrorKind::kHarness, "the cluster supervisor exited; see {}",
                    (folder_.path() / "cluster-keeper.log").string());
      }
      const json& body = message->body;
      // Masked again, because only this process knows generated values.
      if (body.contains("error"))
        return std::unexpected(error_from_json(error_to_json(error_from_json(body["error"]))));
      if (body.contains("progress")) stages.go_on_to(body["progress"]);
      if (body.contains("step")) {
        const auto took =
            std::chrono::duration_cast<Duration>(std::chrono::duration<double>(body.value("took_s", 0.0)));
        on_event(stage(body["step"], body.contains("took_s") ? "done" : "started", took));
      }
      if (!body.contains("done")) continue;
      stages.go_on_to("");
      return body;
    }
  }

  // It has nothing to say before it listens, so its first words are looked for where it can't hide them.
  Result<void> connect() {
    const auto connected =
        eventually({.what = "the harness in the cluster to answer", .deadline = Deadline::in(kHarnessAnswers)},
                   [&]() -> Result<void> {
                     auto channel = Channel::connect(folder_.path() / kControlSocket);
                     if (!channel) {
                       return fail(ErrorKind::kUnavailable, "{}", channel.error());
                     }
                     connection_.emplace(std::move(*channel));
                     return {};
                   });
    if (connected) return {};
    return fail(ErrorKind::kHarness, "{}; see {}", connected.error(), (folder_.path() / "harness.err").string());
  }

  Result<void> end() {
    open_ = false;
    const bool is_masked = !connection_ || connection_->mask_logs();
    connection_.reset();
    keeper_.shut_down();  // it now does what it would do if we died
    const auto ended = process_.wait(Deadline::in(stop_timeout_));
    if (!is_masked) CHAMBER_CHECK(remove_logs(folder_.path()));
    if (!ended)
      return std::unexpected(
          ended.error().context(fmt::format("removing the cluster within {} (timeouts.stop)", human(stop_timeout_))));
    if (ended->success()) return {};
    return fail(ErrorKind::kHarness, "removing the cluster failed; see {}",
                (folder_.path() / "cluster-keeper.log").string());
  }

  RunFolder folder_;
  Channel keeper_;
  Process process_;
  kind::ImageCatalogue images_;
  Duration stop_timeout_;
  int nodes_ = 1;  // Kubernetes nodes that carry pods
  int zones_ = 0;
  json ports_;
  kubernetes::PlatformFile file_;
  kind::InstallPlan plan_;
  std::map<std::string, Clue> advice_;
  json installed_;  // the supervisor's last answer about the installation
  Instant last_said_ = now();
  Fd revisions_;
  std::optional<TeamPlatform> platform_;
  std::optional<CellConnection> connection_;
  bool open_ = true;
};

}  // namespace

Result<void> until_interrupted(const std::function<Result<void>(const std::stop_token&)>& work) {
  std::stop_source cancel;
  const std::jthread watch([&cancel](const std::stop_token& done) {
    while (!interrupted() && sleep_until(now() + kKeeperEvery, done)) continue;
    cancel.request_stop();
  });
  return work(cancel.get_token());
}

Result<std::unique_ptr<OwnedCell>> start_kind_cell(const StartCell& request, const Stack& stack,
                                                   const std::optional<kubernetes::PlatformFile>& platform,
                                                   const CellEvent& on_event) {
  servers::Surroundings surroundings = servers::Surroundings::of_process();
  surroundings.given = request.given_servers;
  const auto own_images = CHAMBER_TRY(images_of_services(stack, platform.has_value()));
  const auto images = CHAMBER_TRY(images_for(stack, surroundings, on_event));
  on_event({{"event", "progress"},
            {"what", "cluster"},
            {"text", fmt::format("Kubernetes {} from {}", images.kubernetes, images.node_image)}});
  std::optional<kind::InstallPlan> plan;
  if (platform) plan = CHAMBER_TRY(plan_installation(*platform, request.change, images.kubectl.parent_path()));
  const auto built_in = platform ? std::nullopt : BuiltInOperator::of(stack);
  if (built_in) plan = CHAMBER_TRY(built_in->install_plan(images, surroundings));
  RunFolder folder = CHAMBER_TRY(RunFolder::create(request.folder));
  CHAMBER_CHECK(folder.will_make(kControlSocket));
  auto [ours, theirs] = CHAMBER_TRY(Channel::pair());
  const kind::ClusterKeeperOptions keeper{folder.path(), folder.lock_fd(), theirs.fd()};
  SpawnOptions spawn;
  spawn.arguments = to_arguments(keeper);
  spawn.arguments.insert(spawn.arguments.begin(), program_file().string());
  for (const auto& [name, value] : surroundings.environment) spawn.environment[name] = value;
  spawn.inherited = {keeper.lock_fd, keeper.channel_fd};
  Process process = CHAMBER_TRY(Process::spawn(spawn).context("starting the cluster supervisor"));
  auto cell =
      std::make_unique<KindCell>(std::move(folder), std::move(ours), std::move(process), images, request.stop_timeout);
  CHAMBER_CHECK(cell->create(platform ? static_cast<int>(platform->kubernetes_nodes) : stack.kubernetes_nodes,
                             platform ? platform->fill_in.zones : stack.kubernetes_zones, plan.has_value(),
                             !plan && !stack.team.files.empty(), own_images, on_event));
  if (!plan) return cell;
  const kubernetes::PlatformFile file = built_in ? built_in->platform() : platform.value_or(kubernetes::PlatformFile());
  std::vector<kind::InstallStep> steps;
  if (request.stays_empty) {
    // Helm's own release would know nothing of a removal, or of a later edit.
    for (kubernetes::RenderedSource& source : plan->preparation.sources) source.has_own_installer = !source.is_rendered;
  } else if (platform) {
    const Releases releases(plan->preparation.sources, platform->hints);
    steps = releases.steps_for(releases.all());
  }
  cell->take_plan(file, *std::move(plan), request.advice);
  if (request.stays_empty) return cell;
  CHAMBER_CHECK(cell->install(std::move(steps), !stack.loses_power.empty(), on_event));
  CHAMBER_CHECK(cell->find(stack, {}, file.rendering.values, on_event));
  if (built_in) cell->claim_for(*built_in);
  if (request.change != nullptr) CHAMBER_CHECK(cell->take_change(*request.change, on_event));
  return cell;
}

}  // namespace chamber
