#include "harness/explore/findings/finding.h"

#include <numeric>

#include "harness/cell/target_list.h"
#include "harness/explore/plan/scenario_text.h"

namespace chamber::explore {
namespace {

constexpr int kHitsToConfirm = 2;
constexpr int kMostConfirmations = 5;
constexpr int kPassesToReject = 2;
constexpr int kMostTries = 3;  // of which some may be inconclusive

std::string finding_name(const Space& space, const Record& candidate) {
  const TrialSymptom& symptom = candidate.result.symptoms.front();
  static constexpr std::array kWords{"wrong-data", "replicas-disagree", "guarantee-broken",
                                     "crashes",    "never-recovers",    "stays-down"};
  std::string words = kWords.at(static_cast<std::size_t>(symptom.kind));
  if (symptom.kind == SymptomKind::kData && symptom.type != "wrong_data") words = symptom.type + "-data";
  const std::string component = component_named_by(symptom.subject);
  return fmt::format("{}-{}-{}", space.members.contains(component) ? component : space.focus, words,
                     candidate.trial.id().substr(0, 6));
}

Trial with_only(Trial trial, const std::vector<std::size_t>& kept) {
  const std::vector<Step> all = std::exchange(trial.faults, {});
  for (const std::size_t index : kept) {
    trial.faults.push_back(all[index]);
    trial.faults.back().at -= all[kept.front()].at - kFirstFaultAt;
  }
  trial.faults.front().within = {};
  return trial;
}

class Investigation {
 public:
  Investigation(const Space& space, const Records& records, const Record& candidate)
      : space_(space),
        has_upstream_timeouts_(candidate.stage == Stage::kUpstream),
        finding_{.name = finding_name(space, candidate),
                 .candidate = candidate.number,
                 .symptom = candidate.result.symptoms.front(),
                 .shown_by = candidate.number,
                 .versions = candidate.result.versions} {
    for (const Record& record : records) {
      if (record.candidate == candidate.number) unread_.push_back(&record);
    }
    finding_.trial = with_time_to_heal(candidate.trial);
    finding_.untested_settings = candidate.trial.settings;
    for (const std::string& path : space.resettable) {
      const auto sets_it = [&](const std::string& setting) { return setting.starts_with(path + "="); };
      if (std::ranges::none_of(candidate.trial.settings, sets_it)) finding_.untested_settings.push_back(path);
    }
    if (with_upstream_timeouts()) finding_.upstream = Upstream::kNotTried;
  }

  Finding run() && {
    if (investigate()) finding_.next.reset();
    return std::move(finding_);
  }

 private:
  Result<void> investigate() {
    const bool is_downtime = finding_.symptom.kind == SymptomKind::kDowntime;
    if (!CHAMBER_TRY(confirm(finding_))) {
      const bool was_seen_again = finding_.hits > 0 && finding_.symptom.kind <= SymptomKind::kCrash;
      finding_.standing = finding_.symptom.is_proof() || was_seen_again ? Standing::kSeenOnce : Standing::kNotRepeated;
      return {};
    }
    // Short timeouts can cause downtime. They are no excuse for anything else.
    if (is_downtime) {
      CHAMBER_CHECK(try_upstream_timeouts());
      if (finding_.upstream == Upstream::kPasses) finding_.standing = Standing::kShortTimeouts;
      if (finding_.upstream == Upstream::kPasses || finding_.upstream == Upstream::kNotTried) return {};
    }
    finding_.standing = Standing::kConfirmed;
    CHAMBER_CHECK(remove_faults());
    CHAMBER_CHECK(reset_settings());
    return is_downtime ? Result<void>() : try_upstream_timeouts();
  }

  // The next recorded run of this trial. An error if it has yet to run.
  Result<const Record*> outcome(Stage stage, const Trial& trial) {
    const std::string id = trial.id();
    const auto found =
        std::ranges::find_if(unread_, [&](const Record* one) { return one->stage == stage && one->trial.id() == id; });
    if (found == unread_.end()) {
      finding_.next = Record{.stage = stage, .candidate = finding_.candidate, .trial = trial};
      return fail(ErrorKind::kUnavailable, "not run yet");
    }
    const Record* const record = *found;
    unread_.erase(found);
    return record;
  }

  [[nodiscard]] const TrialSymptom* hit_in(const Record& record) const {
    const auto& symptoms = record.result.symptoms;
    const auto found =
        std::ranges::find_if(symptoms, [&](const TrialSymptom& one) { return one.is_like(finding_.symptom); });
    return found == symptoms.end() ? nullptr : &*found;
  }

  // Long enough to pass once the defect is fixed, and for downtime to exceed its limit.
  [[nodiscard]] Trial with_time_to_heal(Trial trial) const {
    trial.calm = std::max(Trial().calm, scaled(trial.faults_end(), 0.5));
    const auto load = std::ranges::find(space_.loads, finding_.symptom.subject, &Load::name);
    if (finding_.symptom.kind == SymptomKind::kDowntime && load != space_.loads.end())
      trial.calm =
          std::max(trial.calm, outage_limit(space_, trial, *load) + trial.faults.front().at - trial.faults_end());
    return trial;
  }

  Result<bool> confirm(Finding& finding) {
    finding.hits = finding.runs = 0;
    int misses = 0;
    int blind = 0;
    while (finding.hits < kHitsToConfirm && misses <= kMostConfirmations - kHitsToConfirm) {
      const Record* const record = CHAMBER_TRY(outcome(Stage::kConfirm, finding.trial));
      // Such a run could not have shown the symptom. After too many, the candidate stays open.
      const Ending ending = record->result.ending;
      const bool hides_time = ending == Ending::kBusy && finding.symptom.kind >= SymptomKind::kUnhealthy;
      if (ending == Ending::kError || ending == Ending::kInconclusive || hides_time) {
        if (++blind == kMostConfirmations) return fail(ErrorKind::kUnavailable, "too many runs had no verdict");
        continue;
      }
      ++finding.runs;
      if (const TrialSymptom* const symptom = hit_in(*record)) {
        ++finding.hits;
        finding.shown_by = record->number;
        // A loss stays on record, even if this run shows something milder.
        if (finding.symptom.type != "lost" || symptom->type == "lost") finding.symptom = *symptom;
        continue;
      }
      ++misses;
      // The first load had only ended too early.
      if (finding.hits == 0 && finding.symptom.within_limit && record->result.is_conclusive()) break;
    }
    return finding.hits >= kHitsToConfirm;
  }

  // Nothing if too many of its runs were inconclusive.
  Result<std::optional<bool>> fails(Stage stage, const Trial& trial, int passes) {
    for (int tries = 0; tries < kMostTries; ++tries) {
      const Record* const record = CHAMBER_TRY(outcome(stage, trial));
      if (hit_in(*record) != nullptr) return std::optional(true);
      if (record->result.is_conclusive() && --passes == 0) return std::optional(false);
    }
    return std::optional<bool>();
  }

  // `kept` without one fault, if that still fails. Each such plan runs once before any runs again, because most
  // failures repeat at once.
  Result<std::vector<std::size_t>> without_one(const std::vector<std::size_t>& kept) {
    std::vector<int> passes(kept.size());
    for (int tries = 0; tries < kMostTries; ++tries) {
      for (std::size_t i = 0; i < kept.size(); ++i) {
        std::vector<std::size_t> part = kept;
        std::erase(part, kept[i]);
        // The baseline had no fault, and an event needs the fault that causes it.
        if (part.empty() || !finding_.trial.faults[part.front()].when.empty() || passes[i] == kPassesToReject) continue;
        const Trial smaller = with_time_to_heal(with_only(finding_.trial, part));
        const Record* const record = CHAMBER_TRY(outcome(Stage::kShrink, smaller));
        if (hit_in(*record) != nullptr) return part;
        if (record->result.is_conclusive()) ++passes[i];
      }
    }
    return kept;
  }

  Result<void> remove_faults() {
    const Trial whole = finding_.trial;
    std::vector<std::size_t> kept(whole.faults.size());
    std::iota(kept.begin(), kept.end(), 0);
    for (std::size_t before = 0; before != kept.size();) {
      before = kept.size();
      kept = CHAMBER_TRY(without_one(kept));
    }
    if (kept.size() < whole.faults.size()) {
      Finding smaller = finding_;
      smaller.trial = with_time_to_heal(with_only(whole, kept));
      if (!CHAMBER_TRY(confirm(smaller))) return {};
      finding_ = std::move(smaller);
    }
    finding_.is_shrunk = true;
    return {};
  }

  Result<void> reset_settings() {
    for (const std::string& setting : std::vector(finding_.untested_settings)) {
      Trial reset = finding_.trial;
      if (std::erase(reset.settings, setting) == 0) reset.settings.push_back(setting);
      if (!read_trial(space_, reset)) continue;
      const std::optional<bool> still_fails = CHAMBER_TRY(fails(Stage::kSetting, reset, kPassesToReject));
      if (!still_fails) continue;
      std::erase(finding_.untested_settings, setting);
      if (!*still_fails) finding_.needed_settings.push_back(setting);
    }
    return {};
  }

  // Nothing if no fault concerns a component whose timeouts chamber has shortened. A team's service has its own
  // timeouts, so longer faults would be another test of it.
  [[nodiscard]] std::optional<Trial> with_upstream_timeouts() const {
    if (space_.members.at(space_.focus).is_own && component_named_by(finding_.symptom.subject) == space_.focus)
      return std::nullopt;
    if (has_upstream_timeouts_) return std::nullopt;
    Trial trial = finding_.trial;
    for (const auto& named : space_.members) {
      const Member& member = named.second;
      const auto concerns = [&](const Step& step) { return member.needs.contains(space_.move_of(step).component); };
      if (std::ranges::none_of(trial.faults, concerns)) continue;
      trial.settings.insert(trial.settings.end(), member.upstream.begin(), member.upstream.end());
      trial.slowdown = std::max(trial.slowdown, member.upstream_slowdown);
    }
    if (trial.slowdown <= 1) return std::nullopt;
    for (Step& step : trial.faults) {
      for (Duration* const time : {&step.at, &step.length, &step.within}) *time = scaled(*time, trial.slowdown);
    }
    return with_time_to_heal(trial);
  }

  Result<void> try_upstream_timeouts() {
    const std::optional<Trial> trial = with_upstream_timeouts();
    if (!trial) {
      finding_.upstream = Upstream::kNotNeeded;
    } else if (const std::optional<bool> still_fails = CHAMBER_TRY(fails(Stage::kUpstream, *trial, 1))) {
      finding_.upstream = *still_fails ? Upstream::kFails : Upstream::kPasses;
    }
    return {};
  }

  const Space& space_;
  const bool has_upstream_timeouts_;
  Finding finding_;
  std::vector<const Record*> unread_;
};

// A run that investigates a candidate can show another failure. That one is a candidate too, but its own runs add none.
bool is_candidate_among(const Records& records, const Record& record) {
  if (record.trial.faults.empty() || record.result.symptoms.empty()) return false;
  if (record.stage < Stage::kConfirm) return true;
  const auto first = std::ranges::find(records, record.candidate, &Record::number);
  if (first == records.end() || first->stage >= Stage::kConfirm || first->result.symptoms.empty()) return false;
  const TrialSymptom& sought = first->result.symptoms.front();
  const TrialSymptom& shown = record.result.symptoms.front();
  return record.stage == Stage::kConfirm ? !shown.is_like(sought) : shown.kind < sought.kind;
}

}  // namespace

std::vector<Finding> findings_of(const Space& space, const Records& records) {
  std::vector<Finding> findings;
  for (const Record& record : records) {
    if (!is_candidate_among(records, record)) continue;
    if (std::ranges::count(findings, finding_name(space, record), &Finding::name) > 0) continue;
    const TrialSymptom& symptom = record.result.symptoms.front();
    const auto same = std::ranges::find_if(findings, [&](const Finding& earlier) {
      if (earlier.standing != Standing::kConfirmed && !earlier.next) return false;
      const Record& first = *std::ranges::find(records, earlier.candidate, &Record::number);
      const auto is_grouped = [&](const TrialSymptom& one) { return one.group() == symptom.group(); };
      return std::ranges::any_of(first.result.symptoms, is_grouped) || is_grouped(earlier.symptom) ||
             (earlier.symptom.is_like(symptom) && is_part_of(earlier.trial.combination(), record.trial.combination()));
    });
    if (same == findings.end()) {
      findings.push_back(Investigation(space, records, record).run());
    } else {
      same->duplicates.push_back(record.number);
    }
  }
  std::ranges::stable_sort(findings, {}, [](const Finding& one) { return std::pair(one.standing, one.symptom.kind); });
  return findings;
}

}  // namespace chamber::explore
