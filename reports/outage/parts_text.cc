// The parts of an outage as text and as JSON.
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "harness/document/json_value.h"
#include "reports/format/figures.h"
#include "reports/outage/parts.h"

namespace chamber {
namespace {

struct OutagePhaseName {
  OutagePhase phase;
  const char* key;
  const char* label;
  const char* doc;
};

constexpr std::array<OutagePhaseName, 12> kOutagePhases{{
    {OutagePhase::kFault, "fault", "waiting for the fault to end", "No node took over until the fault was undone."},
    {OutagePhase::kDetection, "detection", "detection", "Until the failure was noticed."},
    {OutagePhase::kRestart, "restart", "restart", "A server started again."},
    {OutagePhase::kElection, "election", "election", "Until a new leader was chosen."},
    {OutagePhase::kLease, "lease", "waiting for the lease", "Until the old leader's lease had expired."},
    {OutagePhase::kFailover, "failover", "detection and election", "Both, where no log separates them."},
    {OutagePhase::kRouting, "routing", "routing", "Until requests were routed to the new leader."},
    {OutagePhase::kClient, "client", "client recovery", "Until the client or the dependent service recovered."},
    {OutagePhase::kShutdown, "shutdown", "shutdown", "The old leader stopped."},
    {OutagePhase::kSetup, "setup", "new leader's set-up", "From its election until the new leader served."},
    {OutagePhase::kDependency, "dependency", "waiting for a dependency",
     "The server could not reach its DCS or the Kubernetes API."},
    {OutagePhase::kUnattributed, "unattributed", "unattributed", "Nothing that was recorded explains it."},
}};

const OutagePhaseName& outage_phase_name(OutagePhase phase) {
  return *std::ranges::find(kOutagePhases, phase, &OutagePhaseName::phase);
}

}  // namespace

std::string_view to_string(OutagePhase phase) {
  return outage_phase_name(phase).key;
}

std::string_view phase_label(OutagePhase phase) {
  return outage_phase_name(phase).label;
}

document::Shape<OutagePart> outage_part_shape() {
  using P = OutagePart;
  std::vector<document::Option<OutagePhase>> phases;
  for (const OutagePhaseName& name : kOutagePhases) phases.push_back({name.key, name.phase, name.doc});
  document::Object<P> part("a part of an outage");
  part.required("part", &P::phase, document::choice("a part", phases), "")
      .required("start_s", &P::start_s, document::any_number(), "")
      .required("end_s", &P::end_s, document::any_number(), "");
  document::add_derived<P, double>(
      part, "length_s", document::amount(), [](const P& one) { return one.length_s(); }, "");
  return part.required("evidence", &P::evidence, document::any_text(), "")
      .required("setting", &P::setting, document::any_text(), "The setting that governs its length; may be empty.")
      .required("value", &P::value, document::any_text(), "The setting's value in this run; empty if unknown.")
      .optional("warnings", &P::warnings, document::texts(), "Some that the servers logged during it.");
}

std::string parts_text(const std::vector<OutagePart>& parts) {
  if (std::ranges::count(parts, OutagePhase::kUnattributed, &OutagePart::phase) == std::ssize(parts)) return "";
  std::vector<std::pair<OutagePhase, double>> sums;
  for (const OutagePart& part : parts) {
    auto sum = std::ranges::find(sums, part.phase, &std::pair<OutagePhase, double>::first);
    if (sum == sums.end()) sum = sums.emplace(sums.end(), part.phase, 0);
    sum->second += part.length_s();
  }
  std::vector<std::string> each;
  for (const auto& [phase, length_s] : sums)
    each.push_back(fmt::format("{} {}", phase_label(phase), seconds_text(length_s)));
  return fmt::format("{}", fmt::join(each, ", "));
}

}  // namespace chamber
