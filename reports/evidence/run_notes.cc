#include "reports/evidence/run_notes.h"

#include <algorithm>
#include <cstring>

#include "fixtures/platform/component_file.h"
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
      log::warn("the report cannot tell whether {} is old: {}", engine.component, added.error().message());
  }
  return notes;
}

}  // namespace

std::vector<std::string> run_notes(const Report& report) {
  std::vector<RunRecord::Engine> built_in = report.record.engines;
  // Beside a team's servers, only those that chamber configured have changed defaults.
  std::erase_if(built_in, [&](const RunRecord::Engine& engine) {
    return report.record.platform && std::ranges::none_of(report.record.changed_defaults, [&](const auto& changed) {
             return strcasestr(engine.engine.c_str(), changed.server.c_str()) != nullptr;
           });
  });
  std::vector<std::string> notes = old_version_notes(built_in);
  if (!report.plan.stretch_note.empty()) notes.push_back(report.plan.stretch_note);
  if (std::string scaled = scaled_limits_sentence(report); !scaled.empty()) notes.push_back(std::move(scaled));
  return notes;
}

std::string scaled_limits_sentence(const Report& report) {
  return report.plan.scaled_limits_note;
}

}  // namespace chamber
