#include "harness/check/events/event_notes.h"

#include <fmt/format.h>

#include <sstream>

namespace chamber {

std::string event_seen_text(Duration delay, const std::string& event, const std::string& effect) {
  return fmt::format("{:.1f} ms from {} until {}", 1000 * seconds(delay), event, effect);
}

std::vector<Duration> event_delays(const History& history) {
  std::vector<Duration> delays;
  for (const Event& event : history.events) {
    if (event.kind != EventKind::kNote || event.subject != kEventSeenNote) continue;
    if (double ms = 0; std::istringstream(event.detail) >> ms)
      delays.push_back(std::chrono::round<Duration>(std::chrono::duration<double, std::milli>(ms)));
  }
  return delays;
}

CheckResult check_events_seen(const History& history) {
  CheckResult result;
  result.check = kEventsSeenCheck;
  std::vector<std::string> missed;
  for (const Event& event : history.events) {
    if (event.kind != EventKind::kNote || (event.subject != kEventSeenNote && event.subject != kEventMissedNote))
      continue;
    result.evidence.push_back(fmt::format("at {}: {}", history.when(event.at), event.detail));
    if (event.subject == kEventMissedNote) missed.push_back(event.detail);
  }
  if (missed.empty()) {
    result.judgement = Judgement::kPass;
    result.summary = "no fault missed its event";
    return result;
  }
  result.undecided = Undecided::kFaultNotProven;
  // The later ones often follow from the first.
  result.summary = missed.front() + (missed.size() > 1 ? fmt::format(" ({} events were missed)", missed.size()) : "");
  for (const Event& event : history.events) {
    if (event.kind != EventKind::kNote || !event.subject.starts_with(kLoggedEventNote)) continue;
    const bool is_missed = missed.front().find(event.subject.substr(kLoggedEventNote.size())) != std::string::npos;
    if (is_missed && result.evidence.size() < kMostEvidence)
      result.evidence.push_back(fmt::format("{} {} at {}", event.detail, event.subject, history.when(event.at)));
  }
  return result;
}

}  // namespace chamber
