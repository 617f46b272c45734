#include "reports/evidence/run_notes.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cstring>

#include "fixtures/platform/component_file.h"
#include "fixtures/servers/catalogue.h"
#include "harness/base/log.h"
#include "reports/run/known_defects.h"

namespace chamber {
namespace {

Result<void> add_old_version_notes(const RunRecord::Engine& engine, std::vector<std::string>& notes) {
  using Old = RunRecord::KnownDefect;
  const document::Shape<Old> shape = document::Object<Old>("an old version")
                                         .required("server", &Old::server, document::any_text(), "")
                                         .required("versions", &Old::versions, document::any_text(), "")
                                         .required("note", &Old::about, document::any_text(), "");
  const std::vector<Old> listed = CHAMBER_TRY(read_component_file(engine.component, "old_versions.yaml", shape));
  for (const Old& entry : listed) {
    const Old old = CHAMBER_TRY(with_version_that_ran(entry, {engine}));
    if (old.affected) notes.push_back(fmt::format("{} {} {}", old.server, old.ran, old.about));
  }
  return {};
}

std::vector<std::string> old_version_notes(const std::vector<RunRecord::Engine>& engines) {
  std::vector<std::string> notes;
  for (const RunRecord::Engine& engine : engines) {
    if (const auto added = add_old_version_notes(engine, notes); !added)
      log::warn("the report cannot tell whether {} is old: {}", engine.component, added.error());
  }
  return notes;
}

void add_end_of_life_notes(const std::vector<RunRecord::Engine>& engines, const std::string& today, Notes which,
                           std::vector<std::string>& notes) {
  static const Result<servers::Catalogue> kCatalogue = servers::Catalogue::open();
  if (!kCatalogue) return log::warn("the report cannot tell which servers are old: {}", kCatalogue.error());
  std::vector<std::string> ended;
  std::vector<std::string> newer;
  for (const servers::Entry& entry : kCatalogue->entries) {
    const std::string ran = version_of_server(entry.name, engines);
    const std::string last = entry.ended_before(ran, today);
    // A newer version that has ended too would only bring the same note.
    const bool has_newer = servers::Version::parse(ran) < servers::Version::parse(entry.current) &&
                           entry.ended_before(entry.current, today).empty();
    if (last.empty() || (which == Notes::kActionable && !has_newer)) continue;
    ended.push_back(fmt::format("{} {} ({})", entry.name, ran, last));
    if (has_newer) newer.push_back(fmt::format("{} {}", entry.name, entry.current));
  }
  if (ended.empty()) return;
  notes.push_back(fmt::format("Past upstream's end of life: {}.", fmt::join(ended, ", ")));
  if (!newer.empty())
    notes.back() +=
        fmt::format(" Where no version is written, `versions: current` selects {}.", fmt::join(newer, " and "));
}

}  // namespace

std::vector<std::string> run_notes(const Report& report, Notes which) {
  std::vector<RunRecord::Engine> built_in = report.record.engines;
  // Beside a team's servers, only those that chamber configured have changed defaults.
  std::erase_if(built_in, [&](const RunRecord::Engine& engine) {
    return report.record.platform && std::ranges::none_of(report.record.changed_defaults, [&](const auto& changed) {
             return strcasestr(engine.engine.c_str(), changed.server.c_str()) != nullptr;
           });
  });
  std::vector<std::string> notes = old_version_notes(built_in);
  add_end_of_life_notes(built_in, report.record.started, which, notes);
  for (const WorkloadTimeline& workload : report.timeline.workloads) {
    // The terminal has the answer's sentence.
    if (const std::string because = workload.at_least_because(); !because.empty() && which != Notes::kActionable)
      notes.push_back(fmt::format("The downtime of {} is a lower bound, because {}.", workload.name, because));
  }
  notes.append_range(report.remarks);
  if (std::string missing = missing_series_note(report.alert_rules); !missing.empty())
    notes.push_back(std::move(missing));
  if (!report.plan.tuning_note.empty()) notes.push_back(report.plan.tuning_note);
  if (!report.plan.stretch_note.empty()) notes.push_back(report.plan.stretch_note);
  if (!report.plan.scaled_limits_note.empty()) notes.push_back(report.plan.scaled_limits_note);
  return notes;
}

}  // namespace chamber
