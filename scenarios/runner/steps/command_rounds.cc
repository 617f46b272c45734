#include "scenarios/runner/steps/command_rounds.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "fixtures/platform/commands/rounds.h"
#include "harness/base/text.h"
#include "harness/base/utf8.h"
#include "harness/net/auth/masking.h"
#include "harness/net/auth/random_words.h"
#include "scenarios/language/invariant.h"
#include "scenarios/language/steps/commands.h"

namespace chamber {
namespace {

// Of the whole text. "nan" and "inf" are none.
std::optional<double> number_printed(const std::string& text) {
  const std::optional<double> number = text::number<double>(text);
  return number && std::isfinite(*number) ? number : std::nullopt;
}

// `U+00A0`, since the character itself may be invisible.
std::string code_at(std::string_view text, std::size_t at) {
  if (at >= text.size()) return "the end";
  const utf8::Character next = utf8::first_of(text.substr(at));
  return next.bytes == 0 ? "a byte that is not UTF-8" : fmt::format("U+{:04X}", static_cast<std::uint32_t>(next.code));
}

// Empty if the two quotes show their difference.
std::string hidden_difference(const std::string& printed, const std::string& expected) {
  constexpr std::size_t kQuotedBytes = 160;
  constexpr std::size_t kContextBytes = 40;
  auto at = static_cast<std::size_t>(std::ranges::mismatch(printed, expected).in1 - printed.begin());
  while (at > 0 && at < printed.size() && utf8::continues(printed[at])) --at;
  const auto is_plain = [at](const std::string& text) {
    return at >= text.size() || (text[at] >= ' ' && text[at] <= '~');
  };
  if (at < kQuotedBytes && is_plain(printed) && is_plain(expected)) return "";
  // Only the expected text is quoted, because a cut credential in the output could not be redacted.
  const std::string same = masked(expected.substr(0, at));
  std::size_t from = same.size() - std::min(same.size(), kContextBytes);
  while (from < same.size() && utf8::continues(same[from])) ++from;
  return fmt::format("; at byte {}, after \"{}\", it has {} instead of {}", at + 1,
                     printable(same.substr(from), kQuotedBytes), code_at(printed, at), code_at(expected, at));
}

// Empty when it is as the check asks.
std::string what_is_wrong(const std::string& printed, std::optional<double> number, const document::Parameters& keys) {
  if (const auto text = keys.get<std::string>("prints"); text && language::trimmed_output(*text) != printed) {
    const std::string expected = language::trimmed_output(*text);
    return fmt::format(", not \"{}\"{}", printable(expected, 160), hidden_difference(printed, expected));
  }
  const auto most = keys.get<double>("at_most");
  const auto least = keys.get<double>("at_least");
  if (!number) return most || least ? ", which is not a number" : "";
  if (most && *number > *most) return fmt::format(", and at most {} is allowed", *most);
  return least && *number < *least ? fmt::format(", and at least {} is required", *least) : "";
}

// On one line. A server's reason is often JSON, whose last line is only a brace.
std::string end_of_stream(std::string_view masked_text) {
  constexpr std::size_t kMostBytes = 200;
  const std::string line = fmt::format("{}", fmt::join(text::words(masked_text), " "));
  std::size_t from = line.size() - std::min(line.size(), kMostBytes);
  while (from < line.size() && utf8::continues(line[from])) ++from;
  return (from == 0 ? "" : "…") + printable(line.substr(from), 2 * kMostBytes);
}

// With the end of both streams: `curl --fail-with-body` has the status on one, and the server's reason on the other.
std::string summary_of_failure(const CommandRun& run) {
  if (!run.refusal.empty()) return run.summary();
  const std::string printed =
      end_of_stream(std::string_view(run.output).substr(0, run.output.size() - run.errors.size()));
  return run.without_standard_output().summary() + (printed.empty() ? "" : fmt::format("; it printed \"{}\"", printed));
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
  if (run.exit_code != 0) return {.judgement = Judgement::kFail, .summary = summary_of_failure(run)};
  const std::string printed = language::trimmed_output(run.printed);
  const std::optional<double> number = run.is_cut ? std::nullopt : number_printed(printed);
  const std::string wrong = what_is_wrong(run.is_cut ? "…" + printed : printed, number, keys);
  const std::string shown = number
                                ? printable(printed, 160)
                                : fmt::format("\"{}\"", printable(without_random_words(printable(printed, 4096)), 160));
  const std::string errors = wrong.empty() ? "" : end_of_stream(run.errors);
  return {.judgement = wrong.empty() ? Judgement::kPass : Judgement::kFail,
          .summary = wrong.empty() && printed.empty()
                         ? run.summary()
                         : fmt::format("it printed {}{}{}", shown, wrong, errors.empty() ? "" : " (" + errors + ")"),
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
  command.records_output = true;  // it is the value of the check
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
