#include "scenarios/language/scenario.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "fixtures/broken/breakages.h"
#include "harness/base/text.h"
#include "harness/check/verdict.h"
#include "harness/document/near_words.h"
#include "harness/document/parse.h"
#include "harness/net/auth/sha256.h"
#include "scenarios/language/deferred_shape.h"
#include "scenarios/language/events/trigger_keys.h"
#include "scenarios/language/extends.h"
#include "scenarios/language/other_names.h"
#include "scenarios/language/steps/commands.h"
#include "scenarios/language/steps/promql.h"
#include "scenarios/language/steps/step_list.h"
#include "scenarios/language/validate.h"

namespace chamber::language {
namespace {

using document::Case;
using document::Json;
using document::Mistakes;
using document::Node;
using document::Object;
using document::Shape;
using std::chrono::hours;
using std::chrono::milliseconds;

constexpr Duration kLongestRun = hours(24);
constexpr std::int64_t kMostClients = 10'000;
constexpr std::size_t kMostEntries = 500;
constexpr std::int64_t kMostSteps = 100;
constexpr const char* kAtDoc = "The start time, counted from the start of the load. It is optional with `when`.";
// A day of rough chaos has some eleven thousand.
constexpr std::size_t kMostFaults = 20'000;
// An override may be all of these faults, as those of a day of chaos are.
constexpr document::Limits kOverrideLimits = {.nodes = 500'000};

// `make` gives the shape of one word of the vocabulary.
template <typename T, typename Spec, typename Make>
std::vector<Case<T>> cases_of(const std::vector<Spec>& specs, Build when, const Make& make) {
  std::vector<Case<T>> cases;
  for (const Spec& spec : specs)
    cases.push_back({spec.name, build_shape<T>(when, [make, &spec] { return make(spec); })});
  return cases;
}

Shape<LoadEntry> load_shape(const Vocabulary& vocabulary, Build when) {
  auto cases = cases_of<LoadEntry>(vocabulary.workloads, when, [&vocabulary](const WorkloadSpec& spec) {
    LoadEntry initial;
    initial.parameters = defaults_of(spec.parameters);
    Object<LoadEntry> object(fmt::format("a load of {}", spec.name), spec.doc, std::move(initial));
    object.required("workload", &LoadEntry::workload, document::exactly(spec.name), spec.doc)
        .optional("as", &LoadEntry::as, document::label("a load's name"),
                  "A name for checks to refer to, when one workload is used twice.")
        .required(
            "rate", &LoadEntry::rate, document::rate(kRateBounds),
            "The rate at which operations start, whether or not earlier ones have ended, such as 200/s or 12/min.")
        .optional("up_to", &LoadEntry::up_to, document::rate(kRateBounds),
                  "The rate rises to this value in steps of equal length, for the check `capacity`.")
        .optional("steps", &LoadEntry::steps, document::whole({2, kMostSteps}), "The number of steps, with up_to.")
        .optional("clients", &LoadEntry::clients, document::whole({1, kMostClients}),
                  "The maximum number of operations in flight. The default is rate times timeout, so that none waits "
                  "for a client.")
        .optional("timeout", &LoadEntry::timeout, document::duration({milliseconds(1), hours(1)}),
                  "The client timeout for one operation. After it the outcome is unknown.");
    add_parameters(object, &LoadEntry::parameters, spec.parameters, vocabulary);
    return object.shape();
  });
  return document::case_by_value<LoadEntry>("a load entry", "workload", std::move(cases),
                                            [](const LoadEntry& entry) { return *entry.workload; });
}

// There are too many faults and actions to list them in a message.
Shape<FaultEntry> with_advice_for_do(const Shape<FaultEntry>& shape, const Vocabulary& vocabulary) {
  std::vector<std::string> names;
  for (const FaultSpec& spec : vocabulary.faults) names.push_back(spec.name);
  const auto read = [shape, names](const Node& node, Mistakes& mistakes) -> std::optional<FaultEntry> {
    const Node* const word = node.kind == Node::Kind::kMap ? node.find("do") : nullptr;
    if (word == nullptr || word->kind != Node::Kind::kScalar || std::ranges::contains(names, word->text))
      return shape.read(node, mistakes);
    const std::string near = document::suggest_near_words(word->text, names);
    mistakes.add(word->source, fmt::format("{} is not a valid value of \"do\"{} `chamber list faults` lists them, and "
                                           "`do: run` runs a command of your own",
                                           document::quote(word->text), near.empty() ? ";" : near));
    return std::nullopt;
  };
  return {shape.what(), shape.schema(), read, [shape](const FaultEntry& entry) { return shape.write(entry); }};
}

Shape<FaultEntry> fault_shape(const Vocabulary& vocabulary, Build when) {
  const TriggerKeys triggers(vocabulary, when);
  const auto target = build_shape<std::string>(when, [&vocabulary] { return target_shape(vocabulary); });
  auto cases = cases_of<FaultEntry>(vocabulary.faults, when, [&vocabulary, triggers, target](const FaultSpec& spec) {
    FaultEntry initial;
    initial.parameters = defaults_of(spec.parameters);
    Object<FaultEntry> object(fmt::format("a fault of {}", spec.name), spec.doc, std::move(initial));
    object.optional("at", &FaultEntry::at, document::duration({Duration(0), kLongestRun}), kAtDoc)
        .required("do", &FaultEntry::kind, document::exactly(spec.name), spec.doc)
        .rule([](const FaultEntry& entry, const Node& node, Mistakes& mistakes) {
          if (node.find("at") == nullptr && !entry.when)
            mistakes.add(node.source, fmt::format(R"(a fault of {} needs the key "at": {})", *entry.kind, kAtDoc));
        });
    if (spec.name == kStep) {
      object.optional("target", &FaultEntry::target, target, "The nodes that it may affect, resolved when it starts.");
    } else if (spec.takes_target) {
      object.required("target", &FaultEntry::target, target, "The nodes that the fault hits, resolved when it starts.");
    }
    if (spec.lasting == Lasting::kYes) {
      object.required("for", &FaultEntry::length, document::duration({milliseconds(1), kLongestRun}),
                      "The duration, after which the fault is removed.");
    }
    if (spec.lasting == Lasting::kAsAsked) {
      object.optional("for", &FaultEntry::length, document::duration({milliseconds(1), kLongestRun}),
                      "The duration, after which the fault is undone. By default it stays.");
    }
    add_parameters(object, &FaultEntry::parameters, spec.parameters, vocabulary);
    triggers.add_to(object, spec);
    return object.shape();
  });
  const auto kind_of = [](const FaultEntry& entry) { return *entry.kind; };
  return with_advice_for_do(document::case_by_value<FaultEntry>("a fault", "do", std::move(cases), kind_of),
                            vocabulary);
}

Shape<std::string> test_name_shape(const Vocabulary& vocabulary) {
  std::vector<document::Named> names;
  for (const TestSpec& test : vocabulary.tests) names.push_back({test.name, test.doc});
  if (!names.empty()) return document::one_of("a test of a service", names);
  // A schema cannot have an empty list of choices.
  const auto refuse = [](const Node& node) -> document::Parsed<std::string> {
    return std::unexpected(fmt::format("there is no test {}; declare it under `tests` in .chamber/services/NAME.yaml",
                                       document::quote(node.text)));
  };
  return document::scalar<std::string>("a test of a service", {{"type", "string"}}, refuse,
                                       [](const std::string& name) { return Json(name); });
}

Shape<std::string> subject_shape(const CheckSpec& spec, const Vocabulary& vocabulary) {
  if (spec.name == kCommandCheck) return command_shape();
  if (spec.name == kPromqlCheck) return document::text(kMostCommandBytes);
  std::vector<document::Named> names;
  switch (spec.subject) {
    case Subject::kRole:
      for (const TargetSpec& target : vocabulary.targets) {
        if (target.is_role) names.push_back({target.name, target.doc});
      }
      return one_of_names("a role", names, vocabulary);
    case Subject::kComponent:
      for (const ComponentSpec& component : vocabulary.components) names.push_back({component.name, component.doc});
      return one_of_names("a component", names, vocabulary);
    case Subject::kFault:
      for (const FaultSpec& fault : vocabulary.faults) names.push_back({fault.name, fault.doc});
      return document::one_of("a fault", names);
    case Subject::kTest:
      return test_name_shape(vocabulary);
    case Subject::kLoad:
      break;
  }
  for (const WorkloadSpec& workload : vocabulary.workloads) {
    const auto& models = workload.models;
    if (spec.needs_model && !std::ranges::contains(models, spec.name)) continue;
    names.push_back({workload.name, workload.doc});
  }
  // Which load entries there are is known when the whole scenario is: validate.h tells about a name that is none.
  const Shape<std::string> any = document::text(100);
  Json schema = {{"anyOf", {document::names_schema(names), document::label("a load's name").schema()}}};
  if (!spec.needs_model) schema["$def"] = "load";
  const auto read = [any](const Node& node, Mistakes& mistakes) { return any.read(node, mistakes); };
  return {"the name of a load entry", std::move(schema), read, [](const std::string& name) { return Json(name); }};
}

Shape<CheckEntry> check_shape(const Vocabulary& vocabulary, Build when) {
  auto cases = cases_of<CheckEntry>(vocabulary.checks, when, [&vocabulary](const CheckSpec& spec) {
    CheckEntry initial;
    initial.kind = spec.name;
    initial.parameters = defaults_of(spec.parameters);
    Object<CheckEntry> object(fmt::format("a check of {}", spec.name), spec.doc, std::move(initial));
    object.required(spec.name, &CheckEntry::subject, subject_shape(spec, vocabulary), spec.doc);
    add_parameters(object, &CheckEntry::parameters, spec.parameters, vocabulary);
    if (!spec.at_least_one_of.empty()) object.at_least_one_of(spec.at_least_one_of);
    return object.shape();
  });
  return document::case_by_key<CheckEntry>("a check", std::move(cases),
                                           [](const CheckEntry& entry) { return entry.kind; });
}

bool sets_into_stack(const std::string& assignment) {
  return assignment.starts_with("stack.");
}

void apply_overrides(Node& root, const std::vector<std::string>& assignments,
                     const std::optional<document::Source>& place, Mistakes& mistakes) {
  if (std::any_of(assignments.begin(), assignments.end(), sets_into_stack)) {
    if (Node* const stack = root.find("stack")) expand_short_forms(*stack);
  }
  for (const std::string& assignment : assignments) {
    if (!place && sets_chart_value(assignment)) continue;
    if (assignment.starts_with("extends=")) {
      mistakes.add(document::Source::setting("extends"), "`extends` cannot be overridden; set single values instead");
    }
    document::apply_override(root, assignment, mistakes, kOverrideLimits, place);
  }
}

void break_on_purpose(Node& root, Mistakes& mistakes) {
  const Node* const written = root.find("fails_when");
  if (written == nullptr) {
    mistakes.add(root.source, "has no broken variant; add `fails_when:` with `set` and `checks`");
    return;
  }
  const std::optional<FailsWhen> said = fails_when_shape().read(*written, mistakes);
  if (said) apply_overrides(root, *said->set, said->set.source, mistakes);
}

// Whoever writes no name means the file's: "Vault restart (2).yml" is vault-restart-2.
void name_by_file(Node& root, const std::string& file_name) {
  if (root.kind != Node::Kind::kMap || root.find("name") != nullptr) return;
  std::string name;
  for (const char c : text::lower(file_name)) {
    const bool fits = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    if (fits) name += c;
    if (!fits && !name.empty() && name.back() != '-') name += '-';
  }
  if (name.ends_with('-')) name.pop_back();
  if (file_name.empty()) return;
  if (name.empty() || name.size() > document::kLongestLabel) {
    const std::string digest = text::hex(sha256_digest(file_name)).substr(0, 8);
    name = (name.empty() ? "scenario" : name.substr(0, document::kLongestLabel - digest.size() - 1)) + "-" + digest;
  }
  const document::Source place = document::Source::said("the file's name");
  root.entries.push_back({"name", place, Node::scalar(std::move(name), place)});
}

// With what it extends, and with the overrides of the variant and then these. nullopt when it is no YAML, and when what
// it extends can't be had: what is missing then is no mistake of its own.
std::optional<Node> whole_text(std::string_view text, const ScenarioFile& file,
                               const std::vector<std::string>& overrides, Variant variant,
                               const Shape<StackEntry>& stack, Mistakes& mistakes) {
  std::optional<Node> root = parse_once(text, file.shown, mistakes);
  if (!root) return std::nullopt;
  name_by_file(*root, file.name);
  const std::size_t before = mistakes.count();
  apply_extends(*root, file.path, file.folders, mistakes);
  if (mistakes.count() != before) return std::nullopt;
  if (variant == Variant::kBroken) break_on_purpose(*root, mistakes);
  apply_overrides(*root, overrides, std::nullopt, mistakes);
  add_default_duration(*root);
  if (file.environment) apply_environment(*root, *file.environment, stack, mistakes);
  return root;
}

bool is_overridden_value(const Node& root, const std::string& assignment) {
  const Node* const variant = root.find("fails_when");
  const Node* const broken = variant == nullptr ? nullptr : variant->find("set");
  const Node* node = &root;
  std::istringstream keys(assignment.substr(0, assignment.find('=')));
  for (std::string key; node != nullptr && std::getline(keys, key, '.');) node = node->find(key);
  if (node == nullptr || node->kind != Node::Kind::kScalar) return false;
  return node->source.is_setting() || (broken != nullptr && node->source == broken->source);
}

ResolvedStack resolve_stack_of(const ScenarioFile& file, StackEntry entry, const Vocabulary& vocabulary,
                               Mistakes& mistakes) {
  if (!entry.tuning) entry.tuning = file.tuning;
  ResolvedStack stack = resolve_stack(entry, vocabulary, mistakes);
  if (file.environment) stack.environment = file.environment->name;
  return stack;
}

}  // namespace

void apply_environment(Node& root, const StackEnvironment& environment, const Shape<StackEntry>& shape,
                       Mistakes& mistakes) {
  Node* const stack = root.find("stack");
  if (stack == nullptr) return;
  Mistakes reported_later;
  const std::optional<StackEntry> written = shape.read(*stack, reported_later);
  if (!written) return;
  expand_short_forms(*stack);
  for (const Located<std::string>& assignment : environment.assignments(*written)) {
    if (is_overridden_value(root, *assignment)) continue;
    document::apply_override(root, *assignment, mistakes, kOverrideLimits, assignment.source);
  }
}

Shape<FailsWhen> fails_when_shape() {
  const Shape<std::string> any = document::text();
  return Object<FailsWhen>("a broken variant")
      .required("about", &FailsWhen::about, any, "The mistake, in one sentence.")
      .required("set", &FailsWhen::set, document::list_of(any, "a list of overrides", 1, kMostEntries),
                "The overrides that make the mistake, written as for --set: stack.postgres.replication=asynchronous.")
      .required(
          "checks", &FailsWhen::checks, document::list_of(any, "a list of checks", 1, kMostEntries),
          "The checks that must then fail: a kind (linearizable), or with its subject (linearizable vault.register).");
}

Shape<std::vector<SkippedInvariant>> skipped_invariants_shape() {
  const Shape<SkippedInvariant> one =
      Object<SkippedInvariant>("a skipped invariant")
          .required("check", &SkippedInvariant::check, document::text(),
                    "A kind of check (linearizable), or a kind and its subject (linearizable vault.register).")
          .required("because", &SkippedInvariant::because, document::text(), "The reason, which every report shows.");
  return document::list_of(one, "a list of skipped invariants", 0, kMostEntries);
}

Shape<std::vector<KnownDefect>> known_defects_shape() {
  const Shape<std::string> any = document::text();
  std::vector<document::Option<std::string>> classes;
  for (int i = 0; i <= static_cast<int>(ViolationClass::kOther); ++i) {
    const std::string name(to_string(static_cast<ViolationClass>(i)));
    classes.push_back({name, name, ""});
  }
  const Shape<std::string> class_name = document::choice<std::string>("a class of violation", classes);
  const Shape<KnownDefect> one =
      Object<KnownDefect>("a known defect")
          .required("server", &KnownDefect::server, any, "The server, as `chamber servers` names it.")
          .required("versions", &KnownDefect::versions, any, "The affected versions, such as '>=1.21, <2'.")
          .required("checks", &KnownDefect::checks, document::list_of(any, "a list of checks", 1, kMostEntries),
                    "The checks that the defect fails, each a kind or a kind and its subject.")
          .required("about", &KnownDefect::about, any, "The defect, in one sentence.")
          .optional("upstream", &KnownDefect::upstream, any, "The upstream issue, such as minio/minio#18395.")
          .optional("after", &KnownDefect::after, any,
                    "The fault that triggers the defect, such as lose_power. Earlier failures are not excused. "
                    "Default: the first fault.")
          .optional("classes", &KnownDefect::classes,
                    document::list_of(class_name, "a list of classes", 1, kMostEntries),
                    "The classes of violation that the defect causes, such as lost. Default: any.")
          .optional("log", &KnownDefect::log, any, "A text that a server logs when the defect shows.")
          .optional("after_unknown_write", &KnownDefect::after_unknown_write, document::flag(),
                    "The defect damages only keys that just had a write with an unknown outcome.");
  return document::list_of(one, "a list of known defects", 0, kMostEntries);
}

Shape<Timeouts> timeouts_shape() {
  const Shape<Duration> any = document::duration({std::chrono::seconds(1), hours(24)});
  return Object<Timeouts>("a map of timeouts")
      .optional("start", &Timeouts::start, any, "The limit for the bring-up.")
      .optional("stop", &Timeouts::stop, any, "The limit for the clean-up.")
      .optional("check", &Timeouts::check, any, "The limit for one check.");
}

namespace {

Shape<Scenario> scenario_shape(const Vocabulary& vocabulary, const Shape<StackEntry>& stack, Build when) {
  const Shape<FaultEntry> fault = fault_shape(vocabulary, when);
  const auto step = build_shape<WrittenStep>(when, [fault, &vocabulary] { return step_shape(fault, vocabulary); });
  const Shape<NameMap> names =
      document::map_of(document::text(253), document::located(document::text()), "a map of names");
  return Object<Scenario>("a scenario")
      .required("name", &Scenario::name, document::label("a scenario's name", /*digit_first=*/true),
                "The name in results. The default is the file's name.")
      .required("about", &Scenario::about, document::text(), "The guarantee that the scenario tests, in one sentence.")
      .optional("extends", &Scenario::extends, document::text(200),
                "The scenario (FAMILY/NAME) or part (parts/NAME) whose values this file inherits.")
      .required("stack", &Scenario::stack, stack,
                "A profile (minimal, production), or the components with how many nodes each has.")
      .optional("setup", &Scenario::setup,
                document::list_of(setup_shape(vocabulary), "a list of setup commands", 0, kMostEntries),
                "Your own commands, which run in order after the bring-up and before the workloads prepare.")
      .optional("directories", &Scenario::directories,
                document::list_of(document::located(document::text()), "a list of directories", 0, kMostEntries),
                "Further directories or files of this machine that your commands read in a local cell.")
      .required("load", &Scenario::load,
                document::list_of(load_shape(vocabulary, when), "a list of load entries", 1, kMostEntries),
                "The workloads that clients run.")
      .optional("faults", &Scenario::faults, document::list_of(fault, "a list of faults", 0, kMostFaults),
                "The faults to inject, with their times.")
      .optional("steps", &Scenario::steps, document::list_of(step, "a list of steps", 0, kMostEntries),
                "A runbook: commands, faults and waits that run in order. The first that fails ends the run.")
      .optional("hosts", &Scenario::hosts, names,
                "The node that `ssh` reaches for each of your host names, such as {db2: postgres-1}.")
      .optional("units", &Scenario::units, names,
                "The unit that `systemctl` controls for each of your unit names, such as {postgresql-ha: patroni}.")
      .optional("shift", &Scenario::shift, document::percentage(),
                "Delays the faults and the end of the load by this share of the failure detection cycle, such as "
                "Patroni's loop_wait.")
      .optional("stretch", &Scenario::stretch, document::flag(),
                "If the servers' timeouts are longer than chamber's fast ones, chamber lengthens the faults, their "
                "start times and the duration to match. Built-in scenarios have it.")
      .optional("within_tolerance", &Scenario::within_tolerance, document::flag(),
                "A fault waits until its component has fewer affected nodes than it tolerates. A fault that cannot "
                "start before its end time is skipped and reported.")
      .required("duration", &Scenario::duration, document::duration({std::chrono::seconds(1), kLongestRun}),
                "The duration of the load, such as 40s. With `steps` it is optional: the load lasts at least this "
                "long, and longer if the steps need it.")
      .optional("settle", &Scenario::settle, document::duration({Duration(0), hours(1)}),
                "The pause between the end of the load and the final reads.")
      .required("checks", &Scenario::checks,
                document::list_of(check_shape(vocabulary, when), "a list of checks", 1, kMostEntries),
                "The checks that must pass.")
      .optional("broken", &Scenario::broken,
                document::one_of("a way to break the harness", breakage_choices(harness_breakages())),
                "Makes the harness itself misbehave, to test that this is noticed.")
      .optional("seed", &Scenario::seed, document::seed_number(),
                "The seed for all random choices. By default each run gets a new one.")
      .optional("timeouts", &Scenario::timeouts, timeouts_shape(), "Timeouts of the harness.")
      .optional("fails_when", &Scenario::fails_when, fails_when_shape(),
                "The broken variant (chamber run NAME --broken), and the checks that must fail on it.")
      .optional("skip_invariants", &Scenario::skip_invariants, skipped_invariants_shape(),
                "Invariants that do not count toward the verdict, each with a reason.")
      .optional("known_defects", &Scenario::known_defects, known_defects_shape(),
                "Defects of a server that make this scenario fail on the affected versions.");
}

}  // namespace

Shape<Scenario> scenario_shape(const Vocabulary& vocabulary) {
  return scenario_shape(vocabulary, stack_shape(vocabulary), Build::kAtOnce);
}

Reader::Reader(const Vocabulary& vocabulary)
    : vocabulary_(vocabulary),
      stack_(build_shape<StackEntry>(Build::kWhenUsed, [&vocabulary] { return stack_shape(vocabulary); })),
      quick_(scenario_shape(vocabulary, stack_, Build::kWhenUsed)),
      whole_(build_shape<Scenario>(Build::kWhenUsed, [&vocabulary] { return scenario_shape(vocabulary); })) {}

Result<ReadScenario> read_scenario(std::string_view text, const ScenarioFile& file,
                                   const std::vector<std::string>& overrides, const Vocabulary& vocabulary,
                                   Variant variant) {
  return Reader(vocabulary).read(text, file, overrides, variant);
}

Result<ReadScenario> Reader::read(std::string_view text, const ScenarioFile& file,
                                  const std::vector<std::string>& overrides, Variant variant) const {
  Mistakes mistakes;
  const std::optional<Node> root = whole_text(text, file, overrides, variant, stack_, mistakes);
  if (!root) return std::unexpected(mistakes.error());
  Mistakes unexplained;
  std::optional<Scenario> scenario = quick_.read(*root, unexplained);
  if (!unexplained.none()) scenario = whole_.read(*root, mistakes);
  CHAMBER_CHECK(mistakes.result());
  place_steps(*scenario, mistakes);
  ResolvedStack stack = resolve_stack_of(file, scenario->stack, vocabulary_, mistakes);
  validate(*scenario, stack, vocabulary_, mistakes);
  CHAMBER_CHECK(mistakes.result());
  return ReadScenario{*std::move(scenario), std::move(stack)};
}

Result<ResolvedStack> Reader::read_stack(std::string_view text, const ScenarioFile& file,
                                         const std::vector<std::string>& overrides, Variant variant) const {
  Mistakes mistakes;
  const std::optional<Node> root = whole_text(text, file, overrides, variant, stack_, mistakes);
  if (!root) return std::unexpected(mistakes.error());
  const Node* const stack = root->find("stack");
  if (stack == nullptr) mistakes.add(root->source, "there is no stack; write one, such as stack: production");
  CHAMBER_CHECK(mistakes.result());
  const std::optional<StackEntry> entry = stack_.read(*stack, mistakes);
  CHAMBER_CHECK(mistakes.result());
  ResolvedStack resolved = resolve_stack_of(file, *entry, vocabulary_, mistakes);
  CHAMBER_CHECK(mistakes.result());
  return resolved;
}

std::string scenario_schema(const Vocabulary& vocabulary) {
  Json schema = document::json_schema(scenario_shape(vocabulary), {"scenario.json", "A chamber scenario"});
  // What a file that extends another leaves out, it may have from there.
  Json here = Json::array();
  for (const Json& key : schema["required"]) {
    if (key != "name" && key != "about" && key != "duration") here.push_back(key);
  }
  schema["required"] = Json::array({"about"});
  schema["anyOf"] = Json::array({Json::object({{"required", Json::array({"extends"})}})});
  for (const char* const length : {"duration", "steps"}) {
    schema["anyOf"].push_back(Json::object({{"required", here}}));
    schema["anyOf"].back()["required"].push_back(length);
  }
  return schema.dump(2) + "\n";
}

std::string part_schema(const Vocabulary& vocabulary) {
  const Json whole = document::json_schema(scenario_shape(vocabulary), {});
  Json properties = Json::object();
  for (const auto& [key, schema] : whole["properties"].items()) {
    properties[key] = {{"$ref", "scenario.json#/properties/" + key}};
  }
  return document::schema_document(
             {{"type", "object"}, {"properties", std::move(properties)}, {"additionalProperties", false}},
             {"part.json", "A part that chamber scenarios share"})
             .dump(2) +
         "\n";
}

}  // namespace chamber::language
