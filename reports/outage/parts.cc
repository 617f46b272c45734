#include "reports/outage/parts.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "harness/check/steps/step_notes.h"
#include "reports/format/figures.h"
#include "reports/outage/aftermath.h"
#include "reports/outage/api_waits.h"
#include "reports/outage/missing_nodes.h"
#include "scenarios/language/steps/step_list.h"

namespace chamber {
namespace {

// Whether the outage agrees with the explanation. A fault explains only an outage that spans it. A load that was served
// again long before a dependency's step ended did not wait for that step.
bool explains_outage(const RunEvidence& run, const OutagePart& part, const LoadOutage& outage, bool is_own_component) {
  constexpr double kOnsetS = 1.5;  // until the first request fails, at a low rate
  if (part.end_s <= outage.start_s || part.start_s >= outage.end_s) return false;
  const double end_s =
      language::has_steps(run.plan.faults) ? part.end_s : std::min(part.end_s, seconds(*run.plan.duration) - kOnsetS);
  if (part.phase == OutagePhase::kFault)
    return outage.start_s <= part.start_s + kOnsetS && outage.end_s >= end_s - kOrderSlackS;
  return is_own_component || outage.end_s >= end_s - kRoleLagS;
}

struct OutagePiece {
  double start_s = 0;
  double end_s = 0;
  const OutageExplanation* explanation = nullptr;
};

// Cuts the outage wherever a fault or an explanation begins or ends. The first explanation that covers a piece gets it.
std::vector<OutagePiece> pieces_of_outage(const RunEvidence& run, const LoadOutage& outage,
                                          const std::vector<OutageExplanation>& explanations) {
  std::set<double> cuts{outage.end_s};
  for (const RunEvidence::Fault& fault : run.faults) cuts.insert({fault.start_s, fault.undo_s});
  for (const OutageExplanation& one : explanations) cuts.insert({one.part.start_s, one.part.end_s});
  std::vector<OutagePiece> pieces;
  double at_s = outage.start_s;
  for (auto cut = cuts.upper_bound(at_s); cut != cuts.end() && *cut <= outage.end_s; ++cut) {
    const auto found = std::ranges::find_if(
        explanations, [&](const OutageExplanation& one) { return one.part.start_s <= at_s && *cut <= one.part.end_s; });
    pieces.push_back({at_s, *cut, found == explanations.end() ? nullptr : &*found});
    at_s = *cut;
  }
  return pieces;
}

// Joins the pieces of one explanation. The moment between two log lines, or before a fault, goes to a longer neighbour.
std::vector<OutagePiece> joined_pieces(const std::vector<OutagePiece>& pieces) {
  const auto absorbs = [](const OutagePiece& piece, const OutagePiece& gap) {
    const double gap_s = gap.end_s - gap.start_s;
    return gap.explanation == nullptr && gap_s <= kOrderSlackS && gap_s <= (piece.end_s - piece.start_s) / 10;
  };
  std::vector<OutagePiece> joined;
  for (OutagePiece piece : pieces) {
    while (!joined.empty()) {
      const OutagePiece last = joined.back();
      const bool continues = piece.explanation != nullptr && piece.explanation == last.explanation;
      if (!continues && !absorbs(last, piece) && !absorbs(piece, last)) break;
      piece = {last.start_s, piece.end_s, piece.explanation != nullptr ? piece.explanation : last.explanation};
      joined.pop_back();
    }
    joined.push_back(piece);
  }
  return joined;
}

std::string faults_in_place_text(const RunEvidence& run, const OutagePiece& piece) {
  const double middle_s = (piece.start_s + piece.end_s) / 2;
  std::vector<std::string> in_place;
  const RunEvidence::Fault* last = nullptr;
  for (const RunEvidence::Fault& fault : run.faults) {
    if (fault.overlaps(middle_s, middle_s)) in_place.push_back(fault.name);
    if (fault.start_s < middle_s && (last == nullptr || fault.undo_s > last->undo_s)) last = &fault;
  }
  if (!in_place.empty()) return fmt::format("during \"{}\"", fmt::join(in_place, "\" and \""));
  if (last == nullptr) return "before any fault";
  // Undoing a fault, such as a replacement, can be most of it.
  return fmt::format("{} \"{}\"", last->end_s > middle_s ? "during the recovery from" : "after", last->name);
}

OutagePart part_of_piece(const RunEvidence& run, const OutagePiece& piece) {
  constexpr double kLongStepS = 1;
  const bool is_explained = piece.explanation != nullptr;
  OutagePart part = is_explained ? piece.explanation->part : OutagePart();
  // The rest of it is outside the outage, or belongs to a stronger explanation.
  if (part.end_s != kNeverS && part.length_s() > piece.end_s - piece.start_s + kLongStepS)
    part.evidence += fmt::format(" ({} in all, counted here only in part)", seconds_text(part.length_s()));
  part.start_s = piece.start_s;
  part.end_s = piece.end_s;
  if (is_explained) return part;
  part.evidence = faults_in_place_text(run, piece);
  for (const RunEvidence::Fault& fault : run.faults) {
    if (fault.kind != kStepKind ||
        !fault.overlaps(piece.start_s + part.length_s() / 2, piece.start_s + part.length_s() / 2))
      continue;
    part.phase = OutagePhase::kStep;
    part.step = fault.name;
    part.step.erase(0, kStepKind.size() + 1);
    part.evidence = fmt::format("was spent in the step \"{}\"", part.step);
  }
  return part;
}

}  // namespace

struct OutageSplitter::Run {
  explicit Run(RunEvidence loaded) : evidence(std::move(loaded)) {
    for (const language::ResolvedComponent& component : evidence.plan.stack.components) {
      std::vector<OutageExplanation>& all = explanations[component.name];
      all = explain_api_waits(evidence, component.name);
      for (const FailoverSteps& steps : evidence.failovers.at(component.name)) {
        std::vector<OutageExplanation> of_role;
        terms[steps.role] = terms_of_role(evidence, steps);
        for (const RoleTerm& term : terms.at(steps.role))
          std::ranges::move(explain_term(evidence, steps, term), std::back_inserter(of_role));
        std::ranges::stable_sort(of_role, {}, &OutageExplanation::rank);
        std::ranges::move(of_role, std::back_inserter(all));
      }
      const std::vector<OutageExplanation> missing = explain_missing_nodes(evidence, component);
      all.insert_range(all.begin(), missing);
    }
  }

  // The strongest first.
  [[nodiscard]] std::vector<OutageExplanation> explain(const History& history, const LoadOutage& outage) const {
    std::vector<OutageExplanation> found;
    std::vector<OutageExplanation> afterwards;
    for (const std::string& component : outage.components) {
      for (const OutageExplanation& one : explanations.at(component)) {
        if (explains_outage(evidence, one.part, outage, component == outage.components.front())) found.push_back(one);
      }
      for (const FailoverSteps& steps : evidence.failovers.at(component)) {
        const std::vector<RoleTerm>& all = terms.at(steps.role);
        for (std::size_t i = 0; i + 1 < all.size(); ++i) {
          const auto leads_up_to_it = [&](const OutageExplanation& one) {
            return one.part.end_s == all[i].takeover->at_s;
          };
          if (std::ranges::none_of(found, leads_up_to_it)) continue;
          const double next_s = all[i + 1].takeover ? all[i + 1].takeover->at_s : kNeverS;
          std::ranges::move(explain_aftermath(evidence, history, outage, steps, all[i], next_s),
                            std::back_inserter(afterwards));
          if (auto stale = explain_stale_endpoint(evidence, outage, component, all[i]))
            afterwards.push_back(*std::move(stale));
        }
      }
    }
    // A failover does not matter while a component on the way to it has too few nodes.
    std::ranges::stable_partition(
        found, [](const OutageExplanation& one) { return one.rank == OutageExplanation::Rank::kTooFewNodes; });
    std::ranges::move(afterwards, std::back_inserter(found));
    for (const std::string& component : outage.components) {
      for (const OutageExplanation& one : explain_api_faults(evidence, component)) {
        if (explains_outage(evidence, one.part, outage, true)) found.push_back(one);
      }
    }
    return found;
  }

  RunEvidence evidence;
  std::map<std::string, std::vector<RoleTerm>> terms;                  // by role
  std::map<std::string, std::vector<OutageExplanation>> explanations;  // by component
};

OutageSplitter::OutageSplitter(const std::filesystem::path& folder, const History& history) : history_(history) {
  Result<RunEvidence> run = load_run_evidence(folder, history);
  if (run) {
    run_ = std::make_shared<const Run>(*std::move(run));
  } else {
    problem_ = run.error().message();
  }
}

std::vector<OutagePart> OutageSplitter::split(const std::string& workload, double start_s, double end_s,
                                              std::optional<double> complete_s) const {
  if (!run_) return {{OutagePhase::kUnattributed, start_s, end_s, fmt::format("without evidence ({})", problem_)}};
  const RunEvidence& run = run_->evidence;
  for (const language::LoadEntry& load : run.plan.load) {
    if (*load.name() != workload) continue;
    const LoadOutage outage{load, run.components_of(load), start_s, end_s, complete_s};
    const std::vector<OutageExplanation> explanations = run_->explain(history_, outage);
    std::vector<OutagePart> parts;
    for (const OutagePiece& piece : joined_pieces(pieces_of_outage(run, outage, explanations)))
      parts.push_back(part_of_piece(run, piece));
    return parts;
  }
  return {{OutagePhase::kUnattributed, start_s, end_s, "of a load that is not in the plan"}};
}

}  // namespace chamber
