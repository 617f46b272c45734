#include "harness/explore/plan/runbook.h"

#include "harness/explore/plan/scenario_text.h"
#include "scenarios/language/steps/commands.h"

namespace chamber::explore {
namespace {

constexpr Duration kLeastDelay = std::chrono::seconds(10);
constexpr Duration kIntoLastingStep = std::chrono::seconds(1);

// A fault or step of the runbook, with the times that it has in a trial.
struct RunbookEntry {
  std::string name;
  bool is_step = false;
  Step timing = {};
  Duration expected{};  // its start, if every command takes no time
};

Duration expected_start(const language::FaultEntry& fault, const std::vector<RunbookEntry>& earlier) {
  if (!fault.when || !(*fault.when)->is_of_fault()) return *fault.at + fault.delay();
  const auto other = std::ranges::find(earlier, (*fault.when)->subject, &RunbookEntry::name);
  if (other == earlier.end()) return *fault.at;
  const bool is_start = (*fault.when)->kind == language::Trigger::Kind::kStartOf;
  return other->expected + (is_start ? Duration() : other->timing.length) + fault.delay();
}

// A step with a fixed time would overtake one that a fault delays.
void start_after(const RunbookEntry& previous, RunbookEntry& entry, document::Node& written) {
  entry.timing.at = previous.timing.at;
  entry.timing.within = previous.timing.within + previous.timing.after;
  entry.timing.after = entry.expected - previous.expected;
  set_key(written, "at", document::to_text(entry.timing.at));
  if (entry.timing.after > Duration::zero()) set_key(written, "after", document::to_text(entry.timing.after));
  written.entries.push_back({"when", {}, document::Node::map({})});
  set_key(*written.find("when"), previous.timing.length > Duration::zero() ? "start_of" : "end_of", previous.name);
}

std::vector<RunbookEntry> rewritten_entries(const Base& base, Duration delay, std::vector<document::Node>& written) {
  std::vector<RunbookEntry> entries;
  std::optional<RunbookEntry> previous;
  for (std::size_t i = 0; i < base.runbook.size(); ++i) {
    const language::FaultEntry& fault = base.runbook[i];
    RunbookEntry entry{fault.as ? **fault.as : fmt::format("step-{}", i + 1),
                       language::is_step(fault),
                       {"", *fault.at, fault.longest(), "", fault.within ? **fault.within : Duration(), fault.delay()},
                       expected_start(fault, entries)};
    if (entry.is_step) set_key(written[i], "as", entry.name);
    if (entry.is_step && !fault.when && previous && previous->expected <= entry.expected)
      start_after(*previous, entry, written[i]);
    if (written[i].find("when") != nullptr) {
      entry.timing.within += delay;
      set_key(written[i], "within", document::to_text(entry.timing.within));
    }
    if (entry.is_step) previous = entry;
    entries.push_back(std::move(entry));
  }
  return entries;
}

Step timing_at(const RunbookEntry& step, const char* event, Duration wait, Duration after) {
  return {.move = "",
          .at = step.timing.at,
          .when = fmt::format("{{{}: {}}}", event, step.name),
          .within = step.timing.within + step.timing.after + wait,
          .after = after};
}

}  // namespace

void add_runbook(const Base& base, Space& space) {
  const Duration delay = std::max(kLeastDelay, space.members.at(space.focus).noticed() + Trial().calm);
  std::vector<RunbookEntry> entries = rewritten_entries(base, delay, space.base.find("faults")->items);
  space.runbook_length = base.duration + delay;
  for (const RunbookEntry& entry : entries)
    space.runbook_length = std::max(space.runbook_length, entry.timing.latest_end());
  std::erase_if(entries, [](const RunbookEntry& entry) { return !entry.is_step; });
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const RunbookEntry& step = entries[i];
    space.moments.push_back({"at the start of " + step.name, timing_at(step, "start_of", Trial().calm, {})});
    const bool lasts = step.timing.length > Duration::zero();
    if (i + 1 == entries.size() && !lasts) break;
    // The `undo` of a step that lasts is one more command.
    const Duration next = i + 1 < entries.size() ? entries[i + 1].expected : step.expected + step.timing.length;
    const Duration half = scaled(std::max(next - step.expected, {}), 0.5);
    space.moments.push_back(
        {"after " + step.name, lasts ? timing_at(step, "start_of", Trial().calm, std::max(half, kIntoLastingStep))
                                     : timing_at(step, "end_of", Trial().calm, half)});
  }
}

}  // namespace chamber::explore
