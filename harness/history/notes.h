// The notes and details of events that programs read. A history stores them as text, so each has one writer and one
// reader here, and that text must not change.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/history.h"

namespace chamber {

// The answer repeats the detail of such a note, which is a sentence.
inline constexpr std::string_view kRemarkNote = "remark";

// Subjects of notes that are data for a check or a report. A name follows those that end in a space. The timeline shows
// every other note; see CheckKind::note.
inline constexpr std::string_view kAlertsSeen = "alerts were looked at until here";  // after the last look
inline constexpr std::string_view kComponentOfLoad = "component of ";                // a load; detail: the component
inline constexpr std::string_view kCrashNote = "crash record";                       // detail: crash_note()
inline constexpr std::string_view kCrashWatchNote = "no server crashed";             // detail: the nodes watched
inline constexpr std::string_view kDiskUseNote = "disk use of ";                     // a node; detail: DiskReading
inline constexpr std::string_view kFaultNote = "fault record";                       // detail: fault_note()
inline constexpr std::string_view kFirstFailureNote = "first failure of ";           // a load and a class of error
inline constexpr std::string_view kHealthyNode = "healthy node ";                    // a node; detail: what was seen
inline constexpr std::string_view kLoggedEventNote = "logged ";                      // an event; detail: the node
inline constexpr std::string_view kLogPositionNote = "log position of ";             // a component and its node
inline constexpr std::string_view kReplicasNote = "replicas agree";                  // and a component or workload
inline constexpr std::string_view kServerStateNote = "state of ";  // a node; detail: Component::state_of()
inline constexpr std::string_view kStepOutputNote = "output of ";  // StepNote::title(); detail: one line
inline constexpr std::string_view kStepNote = "step record";       // detail: StepNote
inline constexpr std::string_view kTestRoundNote = "test round ";  // a test; detail: TestRound

// A command's `systemctl`. A node follows, and the detail is the unit.
inline constexpr std::string_view kUnitStoppedNote = "systemctl stopped a unit of ";
inline constexpr std::string_view kUnitStartedNote = "systemctl started a unit of ";
// Entries of `steps` after one that failed. The detail has their names.
inline constexpr std::string_view kSkippedStepsNote = "skipped steps";
// The run ended at an entry of `steps` that failed. The detail is its name.
inline constexpr std::string_view kEndedAtStepNote = "ended at the step";

// The detail of a fault's end when a node did not come back: "not recovered: vault-0: it exited".
struct NotRecoveredNote {
  std::string reason;

  [[nodiscard]] static NotRecoveredNote of(const std::vector<std::string>& problems);
  [[nodiscard]] std::string text() const;
  // None if `end` is null, or if every node recovered.
  [[nodiscard]] static std::optional<NotRecoveredNote> read(const Event* end);
  [[nodiscard]] bool is_about(const std::string& node) const;
};

// Begins the detail of a fault's end when chamber could not remove the fault.
inline constexpr std::string_view kNotUndone = "not undone: ";
[[nodiscard]] bool was_not_undone(const Event& end);

// The detail of EventKind::kBroken begins with the line "guarantee: finding".
[[nodiscard]] std::string finding_of_broken(const Event& broken);

// The detail of EventKind::kFaultNotProved.
struct NotProvenNote {
  std::string why;
  bool may_be_done = false;  // the request got no usable answer
  bool has_failed = false;   // of those, a command that has run and may have done a part of its work

  [[nodiscard]] std::string text() const;
  [[nodiscard]] static NotProvenNote read(const Event& disproof);
};

inline constexpr std::string_view kEventSeenNote = "event seen";
// "7.5 ms from vault.elected on vault-1 until kill vault-1 was applied"
struct EventSeenNote {
  Duration delay{};
  std::string event;
  std::string effect;

  [[nodiscard]] std::string text() const;
  [[nodiscard]] static std::optional<EventSeenNote> read(const Event& note);
};

inline constexpr std::string_view kEventMissedNote = "event missed";
// "vault.elected did not come within 1s to start kill vault-0"
struct EventMissedNote {
  std::string event;
  std::string rest;  // "within 1s to start kill vault-0"

  [[nodiscard]] std::string text() const;
  // With another wording, `event` is the whole text.
  [[nodiscard]] static std::optional<EventMissedNote> read(const Event& note);
};

}  // namespace chamber
