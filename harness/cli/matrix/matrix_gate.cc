// `chamber gate`: reads what it is given and holds it to the rules.
#include <cstdio>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>
#include <set>

#include "fixtures/servers/digest.h"
#include "harness/base/home.h"
#include "harness/base/text.h"
#include "harness/base/whole_file.h"
#include "harness/cli/matrix/matrix_commands.h"
#include "harness/cli/results_command.h"
#include "harness/document/parse.h"
#include "harness/document/special_file.h"
#include "harness/net/auth/sha256.h"
#include "harness/session/origin/find_origin.h"
#include "harness/session/wire_format.h"
#include "matrix/run/outcome.h"
#include "reports/gate/gate.h"
#include "reports/gate/gate_record.h"
#include "reports/matrix/matrix_report.h"
#include "scenarios/language/project.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

FileDigest digest_of_input(const fs::path& file, std::string_view bytes) {
  return {file.string(), text::hex(sha256_digest(bytes))};
}

// It is read once, since it may be a pipe.
Result<json> read_json(const fs::path& path, std::vector<FileDigest>* digests = nullptr) {
  CHAMBER_CHECK(document::refuse_special_file(path));
  std::ifstream file(path);
  if (!file) return fail(ErrorKind::kInput, "{} can't be read", path.string());
  const std::string bytes{std::istreambuf_iterator<char>(file), {}};
  if (digests != nullptr) digests->push_back(digest_of_input(path, bytes));
  json value = json::parse(bytes, nullptr, false);
  if (value.is_discarded()) return fail(ErrorKind::kInput, "{} is not JSON", path.string());
  return value;
}

// A run counts as a required case.
Result<GivenResult> single_run(const json& value, const std::string& name) {
  const RunResult given = CHAMBER_TRY(run_result_from_json(value, name));
  const RunRecord& run = given.run;
  if (run.partial_from)
    return fail(ErrorKind::kInput, "{} is of a partial run, which does not count; run it without --from", name);
  matrix::Attempt attempt = matrix::attempt_of(given);
  matrix::CaseResult test{.id = run.run,
                          .values = {"", "", run.substrate, "complete", run.scenario.family + "/" + run.scenario.name}};
  test.required = true;
  test.variant = run.setup.variant();
  test.attempts.push_back(std::move(attempt));
  test.status = matrix::status_of(test.attempts);
  matrix::MatrixResult result{.matrix = test.id, .about = "", .digest = ""};
  result.cases.push_back(std::move(test));
  return GivenResult{name, std::move(result), true};
}

Result<GivenResult> given_at(const fs::path& path, std::vector<FileDigest>& digests) {
  const fs::path file = fs::is_directory(path) ? path / kMatrixResultFile : path;
  const json value = CHAMBER_TRY(read_json(file, &digests));
  if (is_run_result(value)) return single_run(value, file.string());
  return GivenResult{file.string(), CHAMBER_TRY(matrix::matrix_result_from_json(value, file.string()))};
}

Result<Day> today_of(const GateOptions& options) {
  const std::string text = options.today.empty() ? wall_time_utc().substr(0, 10) : options.today;
  if (const std::optional<Day> day = day_from(text)) return *day;
  return fail(ErrorKind::kInput, "--today is '{}'; expected a day such as 2026-12-31", text);
}

// The release that is named, else the only one under which the runs are stored; empty when there is neither.
Result<std::string> release_to_judge(const results::Store& store, const Evidence& evidence,
                                     const CommonOptions& common) {
  if (std::string named = release_of(common); !named.empty()) return named;
  const std::set<std::string> stored = CHAMBER_TRY(store.releases_of(evidence.cases));
  return stored.size() == 1 ? *stored.begin() : std::string();
}

// Takes the baseline from the results store, and records the verdict there for later releases. A verdict that cannot
// be recorded is still the verdict.
Result<GateResult> judge_with_store(const Gate& gate, Evidence& evidence, Day today, const CommonOptions& common,
                                    std::string& release) {
  results::Store store = CHAMBER_TRY(results::Store::open(results_place(common)));
  release = CHAMBER_TRY(release_to_judge(store, evidence, common));
  evidence.earlier = CHAMBER_TRY(store.baseline(*gate.name, release, evidence.cases));
  GateResult verdict = judge(gate, evidence, today);
  if (release.empty()) {
    verdict.notes.emplace_back("This verdict is not stored, so it cannot make a baseline; use --release to store it.");
  } else if (const Result<void> recorded = store.record_verdict(release, verdict); !recorded) {
    verdict.notes.push_back(fmt::format("The verdict on {} could not be stored: {}", release, recorded.error()));
  }
  return verdict;
}

// A bare name that is no file stands for the built-in rules of that name.
Result<fs::path> rules_file(const fs::path& given) {
  if (given.empty()) return language::own_or_ours("gate.yaml", "ci/gate.yaml");
  std::error_code error;
  if (given.has_parent_path() || fs::is_regular_file(given, error)) return given;
  const fs::path built_in = home_folder() / "ci/gates" / (given.string() + ".yaml");
  return fs::exists(built_in, error) ? built_in : given;
}

Result<void> write_gate_files(const fs::path& out, const Gate& gate, const Evidence& evidence,
                              const GateResult& verdict, const GateInputs& inputs) {
  std::error_code problem;
  fs::create_directories(out, problem);
  if (problem) return fail(ErrorKind::kHarness, "making {}: {}", out.string(), problem.message());
  CHAMBER_CHECK(write_whole(out / "gate.json", render_gate_json(verdict)));
  CHAMBER_CHECK(write_whole(out / "gate.md", render_gate_markdown(verdict)));
  CHAMBER_CHECK(write_whole(out / "gate.html", render_gate_html(gate, evidence, verdict, inputs)));
  return write_whole(out / "gate.intoto.json", render_gate_statement(evidence, verdict, inputs));
}

// After an error, a pipeline must not publish or sign an earlier verdict.
Result<void> remove_earlier_verdict(const GateOptions& options) {
  Result<void> done;
  for (const char* const name : {"gate.json", "gate.md", "gate.html", "gate.intoto.json"}) {
    const fs::path file = options.out / name;
    std::error_code problem;
    const auto is_it = [&](const fs::path& input) { return fs::equivalent(input, file, problem); };
    if (is_it(options.rules) || std::ranges::any_of(options.results, is_it)) {
      done = fail(ErrorKind::kInput, "the gate would overwrite its input {}; choose another --out", file.string());
    } else if (!fs::remove(file, problem) && problem && fs::exists(file)) {
      done = fail(ErrorKind::kInput, "{} cannot be replaced: {}", file.string(), problem.message());
    }
  }
  return done;
}

Result<void> require_same_release(const Evidence& evidence, const std::string& release) {
  for (const matrix::CaseResult& test : evidence.cases) {
    for (const matrix::Attempt& attempt : test.attempts) {
      const std::string tested = attempt.facts.origin.value_or(RunOrigin()).release;
      if (release.empty() || tested.empty() || tested == release) continue;
      return fail(ErrorKind::kInput, "{} tested the release {}, and not {}; give the gate the results of {}", test.id,
                  document::quote(tested), document::quote(release), document::quote(release));
    }
  }
  return {};
}

Result<int> judge_gate(const GateOptions& options) {
  if (!options.out.empty()) CHAMBER_CHECK(remove_earlier_verdict(options));
  const Day today = CHAMBER_TRY(today_of(options));
  const fs::path file = CHAMBER_TRY(rules_file(options.rules));
  const std::string rules = CHAMBER_TRY(document::read_text(file));
  const Gate gate = CHAMBER_TRY(read_gate(rules, file.string()));
  std::vector<GivenResult> given;
  GateInputs inputs;
  inputs.rules = digest_of_input(file, rules);
  if (fs::is_regular_file(file)) inputs.rules.sha256 = CHAMBER_TRY(servers::sha256_of_file(file));  // not decoded
  inputs.release = release_of(options.common);
  inputs.ci_job = ci_job_url(servers::Surroundings::of_process());
  for (const fs::path& path : options.results) given.push_back(CHAMBER_TRY(given_at(path, inputs.results)));
  Evidence evidence = CHAMBER_TRY(evidence_of(given));
  CHAMBER_CHECK(require_same_release(evidence, inputs.release));
  const GateResult verdict = results_place(options.common).empty()
                                 ? judge(gate, evidence, today)
                                 : CHAMBER_TRY(judge_with_store(gate, evidence, today, options.common, inputs.release));
  if (!options.out.empty()) CHAMBER_CHECK(write_gate_files(options.out, gate, evidence, verdict, inputs));
  std::fputs(options.common.json ? render_gate_json(verdict).c_str() : render_gate_text(verdict).c_str(), stdout);
  return verdict.pass ? 0 : 1;
}

}  // namespace

Result<matrix::MatrixResult> read_matrix_result(const fs::path& file) {
  return matrix::matrix_result_from_json(CHAMBER_TRY(read_json(file)), file.string());
}

void remove_verdict_named_in(const std::vector<std::string>& words) {
  GateOptions options;
  std::vector<fs::path> outs;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string value = words[i].substr(words[i].starts_with("--") ? words[i].find('=') + 1 : 0);
    const bool is_out = words[i].starts_with("--out=") || (i > 0 && words[i - 1] == "--out");
    // Any other word may name an input.
    if (!value.empty()) (is_out ? outs : options.results).emplace_back(value);
  }
  for (const fs::path& out : outs) {
    options.out = out;
    if (const Result<void> removed = remove_earlier_verdict(options); !removed)
      fmt::print(stderr, "warning: {}\n", removed.error().message());
  }
}

int gate_command(const GateOptions& options) {
  const Result<int> code = judge_gate(options);
  return code ? *code : report_error(code.error());
}

}  // namespace chamber
