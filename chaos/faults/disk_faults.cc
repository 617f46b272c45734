#include "chaos/faults/disk_faults.h"

#include <algorithm>
#include <array>

#include "chaos/faults/start_failure.h"
#include "harness/base/eventually.h"
#include "harness/disk/damaged_pages.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

constexpr std::array kKinds{"fill_disk", "stall_disk", "fail_disk"};

class DiskFault final : public Fault {
 public:
  DiskFault(FaultRequest request, Substrate& substrate) : request_(std::move(request)), substrate_(substrate) {}

  [[nodiscard]] std::string describe() const override {
    return fmt::format("{} {}", request_.kind, fmt::join(request_.targets, ", "));
  }

  Result<void> apply() override {
    DiskTrouble trouble = request_.disk;
    trouble.time_to_live = request_.time_to_live;
    for (const std::string& node : request_.targets) {
      ran_before_.push_back(running_processes(substrate_, node));
      CHAMBER_CHECK(disks().trouble(node, trouble).context(node));
    }
    return {};
  }

  // By what the node's own programs met. A full disk is written to as well: they may have room in their files for long.
  Result<std::string> prove(const std::stop_token& stop) override {
    std::string proof;
    for (const std::string& node : request_.targets) {
      if (request_.disk.leaves) CHAMBER_CHECK(write_until_full(node));
      const Wait wait{.what = fmt::format("the disk fault on {} to affect a call", node),
                      .deadline = Deadline::in(std::min<Duration>(kProof, request_.time_to_live)),
                      .stop = stop,
                      .pause_longest = milliseconds(50)};
      CHAMBER_CHECK(eventually(wait, [&]() -> Result<void> {
        const DiskTroubleSeen seen = CHAMBER_TRY(disks().seen(node));
        const std::string text = what_was_met(seen);
        if (text.empty()) return fail(ErrorKind::kUnavailable, "no call met it");
        proof += fmt::format("{}{}: {}", proof.empty() ? "" : "; ", node, text);
        return {};
      }));
    }
    return proof;
  }

  // A server that ended for it is started again, as its supervisor would.
  Result<void> undo() override {
    for (const std::string& node : request_.targets) CHAMBER_CHECK(disks().end_trouble(node));
    damaged_ = left_ = 0;
    for (const std::string& node : request_.targets) {
      const DiskTroubleSeen seen = CHAMBER_TRY(disks().seen(node));
      damaged_ += seen.damaged;
      left_ += seen.left;
    }
    for (std::size_t i = 0; i < ran_before_.size(); ++i) {
      CHAMBER_CHECK(as_start_failure(start_again(substrate_, request_.targets[i], ran_before_[i])));
    }
    return {};
  }

  [[nodiscard]] std::vector<std::string> restarted() const override { return request_.targets; }

  // Whoever keeps copies can mend what he finds. Most servers keep none on their disks, and only say that it is wrong.
  [[nodiscard]] std::vector<Finding> findings() const override {
    if (damaged_ == 0) return {};  // no read met a damaged page, so there was nothing to repair
    // Not each: what nobody looks at in a page is not found.
    return {{fmt::format("four in five damaged pages that were read are written anew within {}", human(kMendedWithin)),
             left_ * 5 <= damaged_,
             fmt::format("{} pages came back damaged, {} of them still were after that time", damaged_, left_)}};
  }

 private:
  static constexpr Duration kProof = std::chrono::seconds(10);

  [[nodiscard]] Disks& disks() const { return *substrate_.disks(); }

  [[nodiscard]] std::string what_was_met(const DiskTroubleSeen& seen) const {
    if (request_.kind == "fill_disk") {
      return seen.no_room == 0 ? "" : fmt::format("{} writes found no room (ENOSPC)", seen.no_room);
    }
    if (request_.disk.damages > 0) {
      return seen.damaged == 0 ? "" : fmt::format("{} pages came back damaged", seen.damaged);
    }
    if (request_.kind == "fail_disk") return seen.failed == 0 ? "" : fmt::format("{} calls failed (EIO)", seen.failed);
    if (request_.disk.hangs) return seen.waiting == 0 ? "" : fmt::format("{} calls wait", seen.waiting);
    return seen.waited == 0 ? "" : fmt::format("{} calls had to wait", seen.waited);
  }

  Result<void> write_until_full(const std::string& node) {
    const std::uint64_t bytes = request_.disk.leaves.value_or(0) + (std::uint64_t{1} << 20U);
    if (!CHAMBER_TRY(disks().has_room(node, bytes, Deadline::in(kProof)))) return {};
    return fail(ErrorKind::kSystem, "{} has room for {} bytes", node, bytes);
  }

  FaultRequest request_;
  Substrate& substrate_;
  std::vector<std::vector<std::string>> ran_before_;
  std::uint64_t damaged_ = 0;
  std::uint64_t left_ = 0;
};

}  // namespace

bool is_disk_fault(std::string_view kind) {
  return std::ranges::find(kKinds, kind) != kKinds.end();
}

Result<std::unique_ptr<Fault>> make_disk_fault(const FaultRequest& request, Substrate& substrate) {
  if (substrate.disks() == nullptr) {
    return fail(ErrorKind::kHarness, "substrate {} cannot inject disk faults", substrate.name());
  }
  return std::make_unique<DiskFault>(request, substrate);
}

}  // namespace chamber
