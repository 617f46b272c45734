// What the faults themselves must have shown.
#include "harness/check/alerted.h"
#include "harness/check/lost_since.h"
#include "harness/check/run_facts.h"
#include "scenarios/words/check_word.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

// A check of what the history says of its subject.
auto of_subject(CheckResult (*check)(const History&, const std::string&)) {
  return [check](const CheckRequest& request) -> Result<std::vector<Check>> {
    return std::vector<Check>{{request.name(), [check, subject = request.subject()](const History& history) {
                                 return check(history, subject);
                               }}};
  };
}

Result<AlertedOptions> alerted_options(const CheckEntry& entry) {
  return AlertedOptions{.fault = *entry.subject,
                        .by = CHAMBER_TRY(names_in(entry, "by")),
                        .within = CHAMBER_TRY(entry.parameters.get<Duration>("within")),
                        .clears_within = CHAMBER_TRY(entry.parameters.get<Duration>("clears_within"))};
}

// The first of them brings the check for all alerts that none of them expects.
Result<std::vector<Check>> alerted(const CheckRequest& request) {
  std::vector<AlertedOptions> expected;
  const CheckEntry* first = nullptr;
  for (const CheckEntry& entry : request.plan.checks) {
    if (entry.kind != request.entry.kind) continue;
    if (first == nullptr) first = &entry;
    expected.push_back(CHAMBER_TRY(alerted_options(entry)));
  }
  const AlertedOptions options = CHAMBER_TRY(alerted_options(request.entry));
  std::vector<Check> checks = {
      {request.name(), [options](const History& history) { return check_alerted(history, options); }, true}};
  if (first != nullptr && *first->subject == request.subject()) {
    checks.push_back({"no other alert",
                      [expected](const History& history) { return check_no_other_alert(history, expected); }, true});
  }
  return checks;
}

CheckWord alerted_word() {
  const auto soon = [](const char* name, const char* doc) {
    ParameterSpec parameter = latency_parameter(name, doc);
    parameter.fallback = value(std::chrono::seconds(10));
    return parameter;
  };
  const ParameterSpec by = {.name = "by",
                            .type = ParameterType::kText,
                            .doc = "The alerts that may be given for it, with commas between them.",
                            .required = true};
  return {{.name = "alerted",
           .doc = "One of these alerts is given for each such fault, and no other ever.",
           .subject = Subject::kFault,
           .parameters = {by, soon("within", "How long after the fault's beginning."),
                          soon("clears_within", "How long after its end.")},
           .needs_fault = true,
           .needs = "metrics"},
          alerted,
          kOfService};
}

Result<std::vector<Check>> lost_since(const CheckRequest& request) {
  const LostSinceOptions options{request.subject(), CHAMBER_TRY(request.entry.parameters.get<std::string>("by")),
                                 CHAMBER_TRY(limit_of(request, "at_most")).at_most};
  return std::vector<Check>{
      {request.name(), [options](const History& history) { return check_lost_since(history, options); }}};
}

CheckWord lost_since_word() {
  const ParameterSpec by = {.name = "by",
                            .type = ParameterType::kText,
                            .doc = "The kind of the one fault that may lose something.",
                            .fallback = value("platform.rebuild")};
  return {{.name = "lost_since",
           .doc = "How long before a disaster the oldest write was acknowledged that it undid.",
           .parameters = {at_most_parameter(), by},
           .needs_fault = true},
          lost_since};
}

}  // namespace

std::vector<CheckWord> fault_checks() {
  return {{{.name = "roles_changed",
            .doc = "At a fault's end another node has the role than at its start.",
            .subject = Subject::kRole,
            .needs_fault = true,
            .least_nodes = 2},
           of_subject(check_roles_changed),
           kOfService},
          {{.name = "roles_kept",
            .doc = "The role stays with the node that has it before the first fault.",
            .subject = Subject::kRole,
            .needs_fault = true},
           of_subject(check_roles_kept),
           kOfService},
          {{.name = "upheld",
            .doc = "Each promise that the action looked at was held.",
            .subject = Subject::kFault,
            .needs_fault = true},
           of_subject(check_upheld)},
          alerted_word(),
          lost_since_word()};
}

}  // namespace chamber::language
