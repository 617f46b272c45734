// Everything that a search can try on one stack.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "harness/explore/plan/component_data.h"
#include "harness/explore/trial.h"
#include "scenarios/language/scenario.h"

namespace chamber::explore {

enum class Reach : std::uint8_t {
  kLeader,
  kFollower,
  kNode,       // by its name, or any one
  kSeveral,    // more nodes than the component tolerates
  kEventNode,  // only for a fault with `when`
  kComponent,  // an action without a target
};

// The values of Move::effect that the table of a search builds on.
inline constexpr const char* kStopEffect = "stop";
inline constexpr const char* kRestartEffect = "restart";
inline constexpr const char* kPauseEffect = "pause";
inline constexpr const char* kCutEffect = "cut";

// A fault or action on a target, without its times.
struct Move : ListedFault {
  std::string component = {};
  Reach reach = Reach::kNode;
  std::vector<std::string> others = {};  // the components at the other end of a link; empty: all
  std::string effect = {};               // "cut in to vault": moves with the same one tend to reach the same code
  std::string node = {};                 // the same for targets that lead to the same node, or to nodes that are alike
  const language::FaultSpec* spec = nullptr;

  // "pause postgres.primary program=patroni"
  [[nodiscard]] std::string label() const;
  [[nodiscard]] bool lasts() const { return spec->lasting == language::Lasting::kYes; }
  [[nodiscard]] bool is_action() const { return !spec->component.empty(); }
  [[nodiscard]] bool cuts_flow() const { return spec->effects.silences && !others.empty(); }
};

struct Member {
  std::int64_t nodes = 1;
  std::int64_t tolerates = 0;
  bool is_own = false;      // a team's service
  bool fails_over = false;  // within a budget that follows from its settings
  std::string leader = {};  // the target; empty: it has no such role
  Duration detection{};
  Duration budget{};
  Duration silent_budget{};                // after a node has vanished without closing its connections
  std::set<std::string> needs = {};        // also indirectly, and itself
  std::vector<std::string> upstream = {};  // the settings that replace chamber's short timeouts
  double upstream_slowdown = 1;

  // A fault's lengths: unnoticed, just noticed, and long.
  [[nodiscard]] std::vector<Duration> lengths() const;
  [[nodiscard]] Duration noticed() const { return lengths()[1]; }
};

struct Load {
  std::string name;
  Duration timeout{};
  std::set<std::string> needs = {};  // the components that serve it
  bool has_one_register = false;     // for all runs in a cell, so a late write of one would look wrong in the next
};

// A moment of a runbook at which a fault can start.
struct RunbookMoment {
  std::string name;   // "the start of backup"
  TrialFault timing;  // without a move and a length
};

struct Space {
  std::string focus;    // the component under test
  document::Node base;  // the keys that every trial's scenario has
  std::map<std::string, Member> members;
  std::vector<Load> loads;
  std::vector<Variant> variants;
  std::map<std::string, Move> moves;    // by label
  std::vector<std::string> events;      // that its components can log
  std::vector<std::string> resettable;  // the paths of the base's settings that may be varied
  std::vector<Explanation> known;
  bool is_users = false;               // the user wrote the stack, or one of its settings
  std::vector<RunbookMoment> moments;  // empty unless a runbook is searched
  Duration runbook_length{};
  Duration written_length{};          // of `steps`, if their commands took no time
  std::vector<std::string> left_out;  // one sentence each
  std::shared_ptr<const language::Reader> reader;

  [[nodiscard]] bool is_runbook() const { return !moments.empty(); }
  [[nodiscard]] bool is_of_service() const { return members.at(focus).is_own; }
  [[nodiscard]] const Move& move_of(const TrialFault& step) const { return moves.at(step.move); }
  [[nodiscard]] const Member& member_of(const TrialFault& step) const { return members.at(move_of(step).component); }
};

struct SpaceRequest {
  std::string like;            // a scenario, a part, a file or a team's service
  std::string component = {};  // empty: that of the first load
  std::vector<std::string> overrides = {};
  std::optional<bool> vary = {};  // none: unless the settings are the user's
  bool known_defects = true;
  bool keeps_runbook = true;                     // false: only its stack and load are searched, as before 0.8.0
  std::vector<std::string> accept_defects = {};  // patterns of Explanation::name()
  // Why this machine cannot inject a kind of fault. Empty or not given: it can.
  std::function<std::string(const language::FaultSpec&)> why_impossible = {};
  std::optional<language::StackEnvironment> environment = {};
};

[[nodiscard]] Result<Space> make_space(const SpaceRequest& request);

}  // namespace chamber::explore
