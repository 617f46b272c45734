#include "matrix/run/outcome.h"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <utility>

#include "harness/base/utf8.h"
#include "matrix/measure/run_downtime.h"
#include "matrix/run/impact.h"
#include "matrix/run/violations.h"

namespace chamber::matrix {
namespace {

constexpr const char* kResultFile = "result.json";  // as reports/run/report.h names it
constexpr const char* kRunResultFormat = "chamber-result/1";
constexpr std::size_t kMostText = 300;
constexpr std::size_t kMostEvidence = 3;  // lines
constexpr std::streamoff kLogTail = 4096;

std::string shortened(const std::string& text) {
  return utf8::shortened(text, kMostText);
}

Status status_of(const std::string& judgement) {
  if (judgement == "pass") return Status::kPassed;
  return judgement == "fail" ? Status::kFailed : Status::kInconclusive;
}

Facts facts_of(const nlohmann::json& result) {
  Facts facts;
  const nlohmann::json& run = result.at("run");
  run.at("bring_up").at("total_s").get_to(facts.bring_up_s);
  run.at("duration_s").get_to(facts.load_s);
  run.at("seed").get_to(facts.seed);
  run.at("command").get_to(facts.command);
  for (const nlohmann::json& engine : run.at("engines")) {
    const auto component = engine.at("component").get<std::string>();
    const auto name = engine.at("engine").get<std::string>();
    facts.engines.push_back(fmt::format("{}: {} {}", component, name, engine.at("version").get<std::string>()));
    // As stand_ins() of reports/run/report.h has it.
    if (name == "standin" || name.find("(broken: ") != std::string::npos) facts.stand_ins.push_back(component);
  }
  for (const nlohmann::json& fault : run.at("faults")) {
    ++facts.faults;
    facts.faults_proved += fault.at("proof").get<std::string>().empty() ? 0 : 1;
  }
  for (const nlohmann::json& service : run.value("services", nlohmann::json::array())) {
    facts.services.push_back({service.at("workload"), service.at("operations"), service.at("served"), {}});
    if (service.contains("p99_ms")) facts.services.back().p99_ms = service.at("p99_ms").get<double>();
  }
  for (const nlohmann::json& check : result.at("verdict").at("results")) {
    const auto name = check.at("check").get<std::string>();
    if (check.at("judgement") == "fail" && is_of_safety(name)) facts.violations.push_back(name);
    if (const std::string reason = check.value("not_enforced", ""); !reason.empty()) {
      facts.not_enforced.push_back(
          fmt::format("{} is not enforced ({}): {}", name, reason, check.at("summary").get<std::string>()));
      continue;  // its budget does not count either
    }
    const nlohmann::json budget = check.value("budget", nlohmann::json());
    if (!budget.is_object()) continue;
    BudgetSeen seen{budget.at("name"), budget.at("limit"), budget.at("observed"), budget.at("unit"), false};
    // Within its limit as far as was seen is not enough when the check could not tell: service may not have come back.
    const bool within = budget.at("upper").get<bool>() ? seen.observed <= seen.limit : seen.observed >= seen.limit;
    seen.kept = within && check.at("judgement") == "pass";
    facts.budgets.push_back(std::move(seen));
  }
  for (const nlohmann::json& defect : result.value("known_defects", nlohmann::json::array())) {
    facts.known_defects.push_back(defect.at("text"));
  }
  facts.notes = result.value("notes", std::vector<std::string>());
  const nlohmann::json& observed = result.at("observed");
  for (const nlohmann::json& workload : observed.at("workloads"))
    facts.operations += workload.at("operations").get<std::uint64_t>();
  for (const nlohmann::json& fault : observed.at("faults")) {
    if (fault.at("end_s").is_null()) continue;
    facts.fault_s += std::max(0.0, fault.at("end_s").get<double>() - fault.at("start_s").get<double>());
  }
  facts.impact = impact_of(result);
  add_downtimes(result, facts);
  return facts;
}

// The first check of that judgement is the shortest sufficient evidence: a loss, then a broken promise of safety, then
// the rest.
const nlohmann::json* telling_check(const nlohmann::json& results, const Attempt& attempt) {
  const std::string wanted = attempt.status == Status::kFailed ? "fail" : "inconclusive";
  const auto loss = std::find_if(results.begin(), results.end(), [&](const nlohmann::json& check) {
    return check.at("judgement") == wanted && check.value("/violations/0/class"_json_pointer, "") == "lost";
  });
  if (loss != results.end()) return &*loss;
  const nlohmann::json* first = nullptr;
  for (const nlohmann::json& check : results) {
    if (check.at("judgement") != wanted) continue;
    if (first == nullptr) first = &check;
    if (!attempt.facts.violations.empty() && check.at("check") == attempt.facts.violations.front()) return &check;
  }
  return first;
}

// Empty for a check that names no violation.
std::string cause_in_violations(const nlohmann::json& check) {
  if (check.at("judgement") != "fail") return "";
  std::string cause;
  for (const nlohmann::json& violation : check.value("violations", nlohmann::json::array())) {
    cause += cause.empty() ? check.at("check").get<std::string>() + ": " : ", ";
    cause += violation.at("class").get<std::string>();
    if (violation.value("ongoing", false)) cause += " until the end";
    if (violation.contains("detail")) cause += " (" + without_numbers(violation.value("detail", "")) + ")";
  }
  return cause;
}

void explain(const nlohmann::json& result, Attempt& attempt) {
  const auto reasons = result.at("reasons").get<std::vector<std::string>>();
  if (const nlohmann::json* const found = telling_check(result.at("verdict").at("results"), attempt);
      found != nullptr) {
    const nlohmann::json& check = *found;
    const auto summary = check.at("summary").get<std::string>();
    const auto name = check.at("check").get<std::string>();
    attempt.why = shortened(name + ": " + summary);
    const std::string cause = cause_in_violations(check);
    attempt.cause = shortened(cause.empty() ? without_numbers(attempt.why) : cause);
    for (const nlohmann::json& line : check.at("evidence")) {
      if (attempt.evidence.size() == kMostEvidence) break;
      attempt.evidence.push_back(shortened(line.get<std::string>()));
    }
    return;
  }
  attempt.why = shortened(reasons.empty() ? "no check gives a reason" : reasons.front());
  attempt.cause = without_numbers(attempt.why);
}

// Corrupt data and leaked secrets are violations even when a service check, or no check at all, reported them.
void add_unchecked_violations(const nlohmann::json& result, Attempt& attempt) {
  const auto add = [&](std::string name, const std::string& finding) {
    if (attempt.facts.violations.empty()) {
      attempt.evidence = {std::exchange(attempt.why, shortened(name + ": " + finding))};
      attempt.cause = without_numbers(attempt.why);
    }
    if (std::ranges::find(attempt.facts.violations, name) == attempt.facts.violations.end()) {
      attempt.facts.violations.push_back(std::move(name));
    }
  };
  for (const nlohmann::json& workload : result.at("observed").at("workloads")) {
    for (const nlohmann::json& error : workload.value("errors", nlohmann::json::array())) {
      const auto name = error.at("error").get<std::string>();
      if (!is_corruption(name)) continue;
      add("errors " + workload.at("name").get<std::string>(),
          fmt::format("{} operations ended with the error '{}'", error.at("count").get<std::uint64_t>(), name));
    }
  }
  const nlohmann::json leaks = result.value("/run/secrets/found"_json_pointer, nlohmann::json::array());
  if (!leaks.empty()) add("no_secret_leaked", leaks.front().get<std::string>());
}

// The failed checks become the evidence. They are not violations, because the gate has its own rule for them.
void mark_known_defect(const nlohmann::json& result, Attempt& attempt) {
  attempt.status = Status::kKnownDefect;
  attempt.facts.violations.clear();
  attempt.why = shortened(result.at("known_defect").get<std::string>());
  attempt.cause = attempt.why;
  for (const nlohmann::json& check : result.at("verdict").at("results")) {
    if (check.at("judgement") != "fail") continue;
    attempt.evidence.push_back(
        shortened(check.at("check").get<std::string>() + ": " + check.at("summary").get<std::string>()));
  }
}

// The last line that says something; the harness's own message when there is one.
std::string last_words(const std::filesystem::path& log) {
  std::ifstream file(log, std::ios::binary | std::ios::ate);
  const std::streamoff size = file ? static_cast<std::streamoff>(file.tellg()) : 0;
  file.seekg(std::max<std::streamoff>(0, size - kLogTail));
  std::string last;
  std::string own;
  for (std::string line; std::getline(file, line);) {
    if (line.empty()) continue;
    last = line;
    if (line.starts_with("chamber: ")) own = line.substr(9);
    // A message quotes the output of a tool like this.
    if (line.starts_with("  | ") && !own.empty()) own += " " + line.substr(4);
  }
  return own.empty() ? last : own;
}

void fail_without_result(const Ended& ended, Attempt& attempt) {
  attempt.status = Status::kError;
  const std::string words = last_words(ended.log);
  if (ended.over_limit_s) {
    attempt.why = fmt::format("it took longer than its limit of {:.0f} s", *ended.over_limit_s);
  } else {
    attempt.why = shortened(words.empty() ? "no result: " + to_string(ended.exit) : words);
    // The system under test did what it must not before there was a verdict.
    if (ended.exit.signal == 0 && ended.exit.code == 1) attempt.status = Status::kFailed;
  }
  attempt.cause = without_numbers(attempt.why);
  if (!words.empty() && words != attempt.why) attempt.evidence.push_back(shortened(words));
  attempt.evidence.push_back(to_string(ended.exit));
}

// What the system did, broken as it was, is nothing that anybody may be held to: only that it was noticed counts.
Attempt of_broken(const Ended& ended, Attempt attempt) {
  const Facts seen = std::move(attempt.facts);
  attempt.facts = {};
  attempt.facts.bring_up_s = seen.bring_up_s;
  attempt.facts.load_s = seen.load_s;
  attempt.facts.operations = seen.operations;
  attempt.facts.seed = seen.seed;
  attempt.facts.command = seen.command;
  attempt.status = ended.exit.code == 0   ? Status::kPassed
                   : ended.exit.code == 1 ? Status::kFailed
                                          : Status::kInconclusive;
  attempt.why = attempt.status == Status::kPassed ? "" : shortened(last_words(ended.log));
  attempt.cause = without_numbers(attempt.why);
  attempt.evidence.clear();
  return attempt;
}

void prefer_inconclusive_check(const nlohmann::json& result, Attempt& attempt) {
  if (attempt.status != Status::kFailed || !attempt.facts.missed_only_limits || !attempt.facts.violations.empty())
    return;
  const nlohmann::json& checks = result.at("verdict").at("results");
  if (std::ranges::none_of(checks, [](const nlohmann::json& check) { return check.at("judgement") == "inconclusive"; }))
    return;
  attempt.status = Status::kInconclusive;
  attempt.evidence = {attempt.why};
  explain(result, attempt);
}

// A verdict is as bad as the worst of its checks, or worse.
std::string contradiction_in(const nlohmann::json& result) {
  const auto judgement = result.at("judgement").get<std::string>();
  const auto rank = [](const std::string& word) { return word == "fail" ? 2 : word == "pass" ? 0 : 1; };
  for (const nlohmann::json& check : result.at("verdict").at("results")) {
    const auto said = check.at("judgement").get<std::string>();
    if (rank(said) <= rank(judgement)) continue;
    return fmt::format("it says {}, and its check {} says {}", judgement, check.at("check").get<std::string>(), said);
  }
  return "";
}

}  // namespace

std::optional<std::string> why_not_run(std::string_view message) {
  constexpr std::string_view kStart = "not run: ";
  if (!message.starts_with(kStart)) return std::nullopt;
  return std::string(message.substr(kStart.size()));
}

std::string without_numbers(std::string_view text) {
  std::string out;
  for (const char c : text) {
    const bool digit = c >= '0' && c <= '9';
    const bool inside = !out.empty() && out.back() == '#';
    if (digit || (inside && (c == '.' || c == ','))) {
      if (!inside) out += '#';
    } else {
      out += c;
    }
  }
  return out;
}

Result<Attempt> attempt_from_result(const nlohmann::json& result, std::string_view name, bool is_measured) {
  try {
    if (result.at("format") != kRunResultFormat) return fail(ErrorKind::kInput, "{} is not {}", name, kRunResultFormat);
    if (const std::string wrong = contradiction_in(result); !wrong.empty()) {
      return fail(ErrorKind::kInput, "{} contradicts itself: {}", name, wrong);
    }
    Attempt attempt;
    attempt.status = status_of(result.at("judgement").get<std::string>());
    attempt.facts = facts_of(result);
    attempt.started = result.at("run").at("started").get<std::string>();
    if (attempt.status == Status::kFailed && !result.value("known_defect", "").empty()) {
      mark_known_defect(result, attempt);
    } else if (attempt.status != Status::kPassed) {
      explain(result, attempt);
      add_unchecked_violations(result, attempt);
      if (is_measured) prefer_inconclusive_check(result, attempt);
    }
    return attempt;
  } catch (const nlohmann::json::exception& problem) {
    return fail(ErrorKind::kInput, "{}: {}", name, problem.what());
  }
}

Attempt attempt_of(const Ended& ended) {
  Attempt attempt;
  const std::filesystem::path path = ended.folder / kResultFile;
  std::ifstream file(path);
  // What was ended from outside has no verdict that counts, whatever is in its folder.
  const bool concluded = ended.exit.signal == 0 && !ended.over_limit_s &&
                         (ended.exit.code == 0 || ended.exit.code == 1 || ended.exit.code == 4);
  if (!concluded || !file) {
    fail_without_result(ended, attempt);
    return attempt;
  }
  const nlohmann::json result = nlohmann::json::parse(file, nullptr, false);
  Result<Attempt> read = attempt_from_result(result, path.string(), ended.is_measured);
  if (!read) {
    attempt.status = Status::kError;
    attempt.why = shortened(read.error().message());
    attempt.cause = "the result can't be read";
    return attempt;
  }
  if (ended.is_broken) return of_broken(ended, *std::move(read));
  if ((read->status == Status::kPassed) != (ended.exit.code == 0)) {
    attempt.status = Status::kError;
    attempt.why =
        fmt::format("its result says {}, but it ended with {}", to_string(read->status), to_string(ended.exit));
    attempt.cause = without_numbers(attempt.why);
    return attempt;
  }
  return *std::move(read);
}

}  // namespace chamber::matrix
