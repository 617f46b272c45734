#include "harness/explore/findings/classify.h"

#include "harness/base/utf8.h"
#include "harness/cell/target_list.h"
#include "harness/check/recovery/no_crash.h"
#include "harness/check/recovery/service_restored.h"
#include "harness/check/replicas/replicas_agree.h"
#include "harness/explore/findings/known.h"
#include "harness/result/failures.h"
#include "reports/evidence/run_events.h"
#include "reports/run/known_defects.h"

namespace chamber::explore {
namespace {

constexpr std::size_t kLongestQuote = 300;
constexpr std::ptrdiff_t kMostOfOneEvent = 8;

std::string quoted_line(const std::string& text) {
  return utf8::shortened(text.substr(0, text.find('\n')), kLongestQuote);
}

bool blames_machine(const CheckResult& check) {
  return check.judgement == Judgement::kInconclusive &&
         (check.undecided == Undecided::kMachineBusy || check.undecided == Undecided::kClockJumped);
}

class Classifier {
 public:
  Classifier(const Space& space, const Trial& trial, const Report& report, const std::vector<LoggedWarning>& warnings)
      : space_(space), trial_(trial), report_(report), warnings_(warnings) {}

  TrialResult run() && {
    for (const RunRecord::Engine& engine : report_.record.engines) {
      const auto member = space_.members.find(engine.component);
      if (member == space_.members.end() || !member->second.is_own)
        result_.versions.push_back(engine.engine + " " + engine.version);
    }
    for (const CheckResult& check : report_.verdict.results) {
      if (check.judgement == Judgement::kFail) {
        for (const CheckFailure& failure : failures(check)) add_failure(failure);
      }
      // A long fault may rightly take most of a short trial. The safety checks say if they saw too little.
      const bool counts = !check.is("enough operations") || trial_.faults.empty();
      if (check.judgement == Judgement::kInconclusive && counts && !blames_machine(check)) add_doubt(check);
    }
    result_.data_loss = LossState::kNotChecked;
    for (const DataLoss& loss : data_loss(report_.verdict))
      result_.data_loss = std::max(*result_.data_loss, loss.state);
    // Such a node explains the downtime too.
    if (has_known_dead_node_)
      std::erase_if(result_.symptoms, [](const TrialSymptom& one) { return one.kind == SymptomKind::kDowntime; });
    std::ranges::stable_sort(result_.symptoms, {}, [](const TrialSymptom& one) {
      return std::tuple(one.kind, one.type != to_string(ViolationClass::kLost), one.within_limit);
    });
    std::tie(result_.ending, result_.why) = ending();
    return std::move(result_);
  }

 private:
  [[nodiscard]] std::pair<Ending, std::string> ending() const {
    if (!result_.symptoms.empty())
      return {Ending::kFailed, result_.symptoms.front().check + ": " + result_.symptoms.front().summary};
    if (!result_.explained.empty()) return {Ending::kExplained, result_.explained.front()};
    if (const auto reasons = conclude(report_).reasons; !reasons.empty())
      return {Ending::kInconclusive, reasons.front()};
    const auto busy = std::ranges::find_if(report_.verdict.results, blames_machine);
    if (busy != report_.verdict.results.end()) return {Ending::kBusy, quoted_line(busy->summary)};
    return {doubt_.empty() ? Ending::kPassed : Ending::kInconclusive, doubt_};
  }

  void add_doubt(const CheckResult& check) {
    if (doubt_.empty()) doubt_ = check.check + ": " + quoted_line(check.summary);
    // The likely cause of every other doubt.
    for (const FaultSpan& fault : report_.timeline.faults) {
      if (fault.proved.value_or(false)) continue;
      doubt_ = fmt::format("{} was not proven: {}", fault.name, quoted_line(fault.proof));
      return;
    }
  }

  // chamber may have lost the answer, and with it new key shares or a member's identity.
  [[nodiscard]] bool has_uncertain_action() const {
    return std::ranges::any_of(trial_.faults, [&](const Step& step) {
      const Move& move = space_.move_of(step);
      return (move.is_action() || move.erases) && std::ranges::any_of(report_.record.faults, [&](const auto& fault) {
               return language::names_check(move.kind, fault.name) && fault.proof.empty();
             });
    });
  }

  [[nodiscard]] std::optional<SymptomKind> kind_of(const CheckResult& check, const Violation& violation) const {
    const bool is_busy = std::ranges::any_of(report_.verdict.results, blames_machine);
    if (check.is(kReplicasAgree)) return SymptomKind::kReplicas;
    if (check.is(kNoServerCrashed)) return SymptomKind::kCrash;
    // An action's own verification expects a healthy system.
    if (check.is("upheld"))
      return trial_.faults.size() == 1 && !is_busy ? std::optional(SymptomKind::kGuarantee) : std::nullopt;
    if (violation.type <= ViolationClass::kWrongData) return SymptomKind::kData;
    if (violation.type == ViolationClass::kUnsafe || check.kind().default_class == ViolationClass::kUnsafe)
      return SymptomKind::kGuarantee;
    if (is_busy) return std::nullopt;
    // An outage that ended did not need what chamber may have lost.
    if (violation.ongoing && has_uncertain_action()) return std::nullopt;
    if (violation.type == ViolationClass::kUnhealthy && violation.ongoing) return SymptomKind::kUnhealthy;
    if (violation.type == ViolationClass::kDown || violation.type == ViolationClass::kErrors)
      return SymptomKind::kDowntime;
    return std::nullopt;
  }

  void add_failure(const CheckFailure& failure) {
    const CheckResult& check = *failure.check;
    const Violation violation = failure.violation == nullptr ? Violation{failure.type, 1} : *failure.violation;
    const std::optional<SymptomKind> kind = kind_of(check, violation);
    const auto known = std::ranges::find_if(
        space_.known, [&](const Explanation& one) { return explains(one, trial_, report_, check, violation); });
    if (known != space_.known.end()) {
      const std::string text = fmt::format("{} ({})", known->about, known->source);
      if (std::ranges::count(result_.explained, text) == 0) result_.explained.push_back(text);
      has_known_dead_node_ = has_known_dead_node_ || kind == SymptomKind::kUnhealthy;
    } else if (kind) {
      result_.symptoms.push_back(symptom_of(*kind, check, violation));
    } else {
      add_doubt(check);
    }
  }

  [[nodiscard]] TrialSymptom symptom_of(SymptomKind kind, const CheckResult& check, const Violation& violation) const {
    TrialSymptom symptom{.kind = kind,
                         .check = check.check,
                         .subject = check.subject(),
                         .type = std::string(to_string(violation.type)),
                         .summary = quoted_line(check.summary),
                         .within_limit = check.is(kServiceRestored)};
    // The nodes of other violations are only those that happened to answer.
    if (violation.nodes.empty() || (kind != SymptomKind::kCrash && kind != SymptomKind::kUnhealthy)) return symptom;
    const std::string& node = violation.nodes.front();
    symptom.subject = component_named_by(node);
    symptom.role = first_role_of(node);
    symptom.first_error = kind == SymptomKind::kCrash ? quoted_line(violation.detail) : first_error_of(node);
    return symptom;
  }

  [[nodiscard]] std::string first_role_of(const std::string& node) const {
    const auto member = space_.members.find(component_named_by(node));
    if (member == space_.members.end()) return "";
    const auto first = std::ranges::find(report_.timeline.roles, member->second.leader, &RoleSpan::role);
    if (first == report_.timeline.roles.end()) return "";
    return first->holder == node ? "leader" : "follower";
  }

  // Of the errors that it still logs once the faults are over.
  [[nodiscard]] std::string first_error_of(const std::string& node) const {
    const double load_start = report_.timeline.workloads.empty() ? 0 : report_.timeline.workloads.front().first_s;
    const auto first = std::ranges::find_if(warnings_, [&](const LoggedWarning& warning) {
      return warning.at_s >= load_start + seconds(trial_.faults_end()) && warning.source.starts_with(node + ".");
    });
    return first == warnings_.end() ? "" : quoted_warning(*first);
  }

  const Space& space_;
  const Trial& trial_;
  const Report& report_;
  const std::vector<LoggedWarning>& warnings_;
  TrialResult result_;
  std::string doubt_;
  bool has_known_dead_node_ = false;
};

}  // namespace

TrialResult classify(const Space& space, const Trial& trial, const Report& report,
                     const std::vector<LoggedWarning>& warnings) {
  return Classifier(space, trial, report, warnings).run();
}

Result<TrialResult> classify_run(const Space& space, const Trial& trial, const std::filesystem::path& run) {
  Report report = CHAMBER_TRY(load_report(run));
  std::vector<LoggedWarning> warnings;
  if (report.verdict.overall == Judgement::kFail) {
    RunRecord with_known;
    for (const Explanation& known : space.known) with_known.known_defects.emplace_back().log = known.log;
    report.logged_defect_texts = logged_defect_texts(run, with_known);
    warnings = find_log_lines(run, report.record, report.timeline.origin_wall, report.record.duration_s, {}).warnings;
  }
  TrialResult result = classify(space, trial, report, warnings);
  for (const RunEvent& event : CHAMBER_TRY(events_of_run(run))) {
    const auto rounded = [](Duration time) {
      return std::chrono::round<std::chrono::milliseconds>(std::max(time, {}));
    };
    if (std::ranges::count(result.events, event.name, &SeenEvent::name) < kMostOfOneEvent)
      result.events.push_back({event.name, rounded(event.at), rounded(event.length.value_or(Duration()))});
  }
  return result;
}

}  // namespace chamber::explore
