#include "scenarios/runner/steps/command_rounds.h"

#include <charconv>
#include <cmath>

#include "fixtures/platform/commands/rounds.h"
#include "scenarios/language/invariant.h"
#include "scenarios/language/steps/commands.h"

namespace chamber {
namespace {

// Of the whole text. "nan" and "inf" are none.
std::optional<double> number_printed(const std::string& text) {
  double number = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, problem] = std::from_chars(text.data(), end, number);
  if (problem != std::errc() || rest != end || !std::isfinite(number)) return std::nullopt;
  return number;
}

// Empty when it is as the check asks.
std::string what_is_wrong(const std::string& printed, std::optional<double> number, const document::Parameters& keys) {
  if (const auto text = keys.get<std::string>("prints"); text && language::trimmed_output(*text) != printed)
    return fmt::format(", not \"{}\"", printable(language::trimmed_output(*text), 160));
  const auto most = keys.get<double>("at_most");
  const auto least = keys.get<double>("at_least");
  if (!number) return most || least ? ", which is not a number" : "";
  if (most && *number > *most) return fmt::format(", and at most {} is allowed", *most);
  return least && *number < *least ? fmt::format(", and at least {} is required", *least) : "";
}

// Every node must pass. The round has the first that does not, or the first.
Result<TestRound> run_on_each(Steps& steps, const PlannedCommand& command, const std::vector<std::string>& nodes,
                              const document::Parameters& keys, const std::stop_token& stop) {
  std::optional<TestRound> first;
  for (const std::string& node : nodes) {
    const Instant begin = now();
    TestRound round = judge_command(CHAMBER_TRY(steps.run(command, node, stop)), keys);
    const Duration took = now() - begin;
    if (const auto within = keys.get<Duration>("within");
        within && took > *within && round.judgement == Judgement::kPass) {
      round.judgement = Judgement::kFail;
      round.summary += fmt::format(", but after {} and not within {}", human(took), human(*within));
    }
    if (node != kOperatorNode) round.summary = fmt::format("on {}: {}", node, round.summary);
    if (round.judgement != Judgement::kPass) return round;
    if (!first) first = round;
  }
  return first.value_or(TestRound{.summary = "`on` has no node"});
}

}  // namespace

TestRound judge_command(const CommandRun& run, const document::Parameters& keys) {
  if (run.exit_code != 0) return {.judgement = Judgement::kFail, .summary = run.summary()};
  const std::string printed = language::trimmed_output(run.printed);
  const std::optional<double> number = run.is_cut ? std::nullopt : number_printed(printed);
  const std::string wrong = what_is_wrong(run.is_cut ? "…" + printed : printed, number, keys);
  const std::string shown = number ? printable(printed, 160) : fmt::format("\"{}\"", printable(printed, 160));
  return {.judgement = wrong.empty() ? Judgement::kPass : Judgement::kFail,
          .summary = wrong.empty() && printed.empty() ? run.summary() : fmt::format("it printed {}{}", shown, wrong),
          .value = number};
}

Result<std::unique_ptr<Observer>> start_command_rounds(const ObserverRequest& request,
                                                       const language::CheckEntry& check, Steps& steps) {
  const document::Parameters& keys = check.parameters;
  const std::string name = language::command_check_name(check, request.plan.checks);
  const std::string when = language::text_of(keys, "when");
  PlannedCommand command(check.subject, keys);
  command.retry_for = keys.get<Duration>("within").value_or(command.retry_for);
  command.is_good = [&keys](const CommandRun& run) { return judge_command(run, keys).judgement == Judgement::kPass; };
  command.may_leave_processes = false;
  const auto run = [&steps, &keys, command, name](TestRound::Stage, const std::stop_token& stop) -> Result<TestRound> {
    return run_on_each(steps, command, CHAMBER_TRY(steps.nodes_of(keys, name)), keys, stop);
  };
  return start_rounds(request, {.name = name,
                                .what = "check",
                                .pause = std::chrono::seconds(1),
                                .run = run,
                                .first_must_pass = when != "fault",
                                .only_last = when == "end"});
}

}  // namespace chamber
