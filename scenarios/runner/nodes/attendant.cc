#include "scenarios/runner/nodes/attendant.h"

#include <algorithm>
#include <ranges>

#include "chaos/fault.h"
#include "harness/base/eventually.h"
#include "harness/check/recovery/self_heals.h"
#include "harness/history/events.h"
#include "scenarios/language/events/trigger.h"

namespace chamber {
namespace {

// A node that nothing unseals is known to stay sealed. This is long enough for the record to show it.
constexpr Duration kShownSealed = std::chrono::seconds(3);
constexpr Duration kLookAtSeal = std::chrono::milliseconds(200);

// A command and a component's action are an operator's work too.
bool is_planned_operation(const language::FaultEntry& fault) {
  return find_fault(*fault.kind) == nullptr || *fault.kind == "restart" || *fault.kind == "upgrade";
}

std::string why_shares_shorten(const SealedNode& node, bool was_held_back) {
  if (node.unsealer.empty()) {
    return was_held_back ? "Vault stayed sealed until chamber entered the key shares"
                         : "chamber unsealed Vault at once, and your platform waits for a person";
  }
  return was_held_back ? node.unsealer + " had not unsealed Vault when chamber entered the key shares"
                       : "chamber unsealed Vault without waiting for " + node.unsealer;
}

}  // namespace

RunAttendant::RunAttendant(const language::Plan& plan, AttendedService* service, Recorder& recorder,
                           const EventBoard& board, Duration patience)
    : service_(service), recorder_(recorder), board_(board), patience_(patience) {
  for (const language::CheckEntry& check : plan.checks) {
    if (check.kind == kSelfHeals) self_healing_loads_.push_back(*check.subject);
  }
  if (service_ != nullptr) service_->attend_by(this);
}

RunAttendant::~RunAttendant() {
  if (service_ != nullptr) service_->attend_by(nullptr);
}

void RunAttendant::fault_begins(const language::FaultEntry& fault) {
  const std::lock_guard lock(mutex_);
  if (!is_planned_operation(fault)) failures_[&fault] = now();
}

void RunAttendant::fault_ends(const language::FaultEntry& fault) {
  const std::lock_guard lock(mutex_);
  failures_.erase(&fault);
}

std::optional<Instant> RunAttendant::failed_at() const {
  const std::lock_guard lock(mutex_);
  if (failures_.empty()) return std::nullopt;
  return std::ranges::max(failures_ | std::views::values);
}

bool RunAttendant::are_clients_served() const {
  return std::ranges::all_of(self_healing_loads_, [this](const std::string& load) {
    return board_.first_since(now() - language::kServedAfter, EventBoard::Kind::kServed, load).has_value();
  });
}

bool RunAttendant::before_key_shares(const SealedNode& node, const std::stop_token& stop) {
  const std::optional<Instant> failure = failed_at();
  const bool has_unsealer = !node.unsealer.empty();
  const bool holds_back = !self_healing_loads_.empty() && (failure || has_unsealer);
  bool is_needed = false;
  if (holds_back) {
    Instant latest = now() + (has_unsealer ? patience_ : kShownSealed);
    if (failure && node.others_suffice) latest = std::max(latest, *failure + patience_);
    const bool may_be_served = node.others_suffice || has_unsealer;
    while (!(may_be_served && are_clients_served()) && now() < latest) {
      if (!sleep_until(now() + kLookAtSeal, stop) || !node.is_sealed()) return false;
    }
    is_needed = !are_clients_served();
  }
  if (is_needed || (node.is_adopted && self_healing_loads_.empty()))
    recorder_.event(Intervention{node.component, why_shares_shorten(node, holds_back)});
  recorder_.event(KeySharesEntered{node.name, !failure, is_needed, node.unsealer});
  return is_needed;
}

void RunAttendant::before_another_start(const std::string& node) {
  const std::lock_guard lock(mutex_);
  if (started_again_.insert(node).second) recorder_.event(StartRetried{node});
}

}  // namespace chamber
