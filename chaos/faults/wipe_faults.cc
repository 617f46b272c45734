// Faults that destroy a node's data: wipe, replace. The rebuild is the node's recovery, so other faults can interrupt
// it (fixtures/platform/emptied_nodes.h).
#include <map>

#include "chaos/fault.h"
#include "chaos/faults/node_fault.h"
#include "chaos/faults/volume_files.h"
#include "harness/cell/target_list.h"

namespace chamber {
namespace {

class Wipe : public NodeFault {
 public:
  Wipe(ActionRequest request, Platform& platform, std::unique_ptr<Fault> killing)
      : NodeFault(std::move(request), platform.substrate()), platform_(platform), kill_(std::move(killing)) {}

  Result<void> apply() final {
    const Duration limit = CHAMBER_TRY(request_.get<Duration>("rebuild_within"));
    for (const std::string& node : request_.targets)
      volumes_[node].directories = CHAMBER_TRY(substrate_.files().data_directories(node));
    CHAMBER_CHECK(kill_->apply());
    // prove() reports a failure from here on, so that the nodes are still started and recovered.
    for (auto& [node, volume] : volumes_) {
      volume.was_emptied_before = platform_.emptied_nodes().contains(node);
      platform_.emptied_nodes().add(node, limit);
      volume.deleted = empty_volumes(volume.directories).context(node);
    }
    return {};
  }

  Result<std::string> prove(const std::stop_token& stop) override {
    std::string proof = CHAMBER_TRY(kill_->prove(stop));
    for (const auto& [node, volume] : volumes_) {
      if (!volume.deleted) return std::unexpected(volume.deleted.error());
      if (*volume.deleted == 0 && !volume.was_emptied_before)
        return fail(ErrorKind::kSystem, "{} had no file in its data volume, so it lost nothing; use kill", node);
      CHAMBER_CHECK(require_empty_volumes(volume.directories).context(node));
      proof += fmt::format("; the volume of {} is empty (files and directories deleted: {})", node, *volume.deleted);
    }
    return proof;
  }

  Result<void> verify_in_effect() final { return kill_->verify_in_effect(); }
  Result<void> undo() final { return kill_->undo(); }
  [[nodiscard]] std::vector<std::string> restarted() const final { return request_.targets; }

 protected:
  Platform& platform_;

 private:
  struct WipedVolume {
    std::vector<std::string> directories;
    bool was_emptied_before = false;
    Result<std::uint64_t> deleted;
  };

  std::unique_ptr<Fault> kill_;
  std::map<std::string, WipedVolume> volumes_;  // by node
};

class Replace final : public Wipe {
 public:
  using Wipe::Wipe;

  // The removal may have to wait for an election, and the fault is in effect meanwhile.
  Result<std::string> prove(const std::stop_token& stop) override {
    // An interrupted run still removes the member if that is possible at once.
    std::string proof = CHAMBER_TRY(Wipe::prove({}));
    const TaskContext task{stop, Deadline::in(CHAMBER_TRY(request_.get<Duration>("rebuild_within")))};
    std::optional<Error> problem;
    for (const std::string& node : request_.targets) {
      const auto members = platform_.component_of(component_named_by(node))->remove_member(node, task);
      if (!members && !problem) problem = members.error();
      if (members && !members->empty()) proof += "; " + *members;
    }
    if (problem) return std::unexpected(*problem);
    return proof;
  }
};

template <typename T>
MadeAction after_kill(const ActionRequest& request, Platform& platform) {
  auto killing = CHAMBER_TRY(find_fault("kill")->make(request, platform));
  return std::make_unique<T>(request, platform, std::move(killing));
}

}  // namespace

std::vector<ActionDefinition> wipe_faults() {
  const spec::ParameterSpec rebuild_within = {
      .name = "rebuild_within",
      .type = spec::ParameterType::kDuration,
      .doc = "The time that the empty node gets to catch up. `replace` waits as long for the member's removal.",
      .fallback = document::ParameterValue(Duration(std::chrono::minutes(3))),
      .bounds = language::between(std::chrono::seconds(1), std::chrono::hours(24))};
  const language::FaultEffects effects{.ends_processes = true, .erases_data = true, .occupies = "disk"};
  return {{{.name = "wipe",
            .doc = "Lost volume: kills the node and deletes its data. It is started again empty when the fault ends.",
            .parameters = {rebuild_within},
            .requirements = {{Capability::kDataVolumes, kOfSubject}},
            .stops_service = true,
            .why_no_findings = language::never_has_findings,
            .effects = effects,
            .verb = "wiped",
            .fits = [](const language::ComponentSpec& one) { return one.has_volume; }},
           after_kill<Wipe>},
          {{.name = "replace",
            .doc = "Node replacement: wipes the node and removes it from its cluster. It joins as a new member when "
                   "the fault ends.",
            .parameters = {rebuild_within},
            .requirements = {{Capability::kNodeReplacement}},
            .stops_service = true,
            .why_no_findings = language::never_has_findings,
            .effects = effects,
            .verb = "replaced",
            .fits = [](const language::ComponentSpec& one) { return one.replaces_members; },
            .needs_survivor = true},
           after_kill<Replace>}};
}

}  // namespace chamber
