#include "reports/matrix/matrix_report.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cctype>
#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>

#include "matrix/environment.h"
#include "matrix/matrix.h"
#include "reports/gate/gate.h"
#include "reports/matrix/test_matrices.h"
#include "reports/run/render.h"

namespace chamber {
namespace {

using matrix::MatrixResult;
using matrix::Status;
using testing::HasSubstr;
using testing::Not;

std::size_t times(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + part.size())) ++count;
  return count;
}

TEST(MatrixReport, StartsWithWhatFailuresDidToAPlatform) {
  MatrixResult result = test_matrix(2);
  EXPECT_THAT(render_matrix_html(result), Not(HasSubstr("What clients saw")));
  set_status(result.cases[1], Status::kFailed);
  result.cases[0].attempts[0].facts.impact = {{"pause vault.leader"}, {"all succeeded"}, {}, {"none"}, {}};
  result.cases[1].attempts[0].facts.impact = {{"kill vault.all"}, {"9 failed"}, {"4 s"}, {}, {"set <replicas>|3"}};
  const auto read = matrix::matrix_result_from_json(matrix::to_json(result), "result.json");
  ASSERT_TRUE(read.ok()) << read.error().message();

  const std::string page = render_matrix_html(*read);
  EXPECT_LT(page.find("kill vault.all"), page.find("pause vault.leader")) << "failures come first";
  EXPECT_LT(page.find("pause vault.leader"), page.find("Failures by cause"));
  EXPECT_THAT(page, HasSubstr("set &lt;replicas&gt;|3"));
  const std::string summary = render_matrix_markdown(*read);
  EXPECT_THAT(summary, HasSubstr("| Failure | What clients saw | Downtime | Data lost | What to change |"));
  EXPECT_THAT(summary, HasSubstr("| all succeeded | not measured | none |"));
  EXPECT_THAT(summary, HasSubstr("| 9 failed | 4 s | not checked |"));
  EXPECT_THAT(summary, Not(HasSubstr(">|3")));
}

TEST(MatrixReport, ShowsBuiltInCasesBesideAPlatformAndTellsThemApart) {
  MatrixResult result = test_matrix(2);
  result.cases[1].values = result.cases[0].values;
  result.cases[0].values.front() = "patroni";
  result.cases[1].values.front() = "operator";
  result.cases[0].attempts[0].facts.impact = {{"kill"}, {"9 failed"}, {"30 s"}, {"none"}, {}, false};
  const auto read = matrix::matrix_result_from_json(matrix::to_json(result), "result.json");
  ASSERT_TRUE(read.ok()) << read.error().message();
  EXPECT_THAT(render_matrix_markdown(*read), Not(HasSubstr("What clients saw")));

  result.cases[1].attempts[0].facts.impact = {{"kill"}, {"3 failed"}, {"9 s"}, {"none"}, {}, true};
  const std::string summary = render_matrix_markdown(result);
  EXPECT_THAT(summary, HasSubstr("(patroni, minimal); kill | 9 failed | 30 s |"));
  EXPECT_THAT(summary, HasSubstr("(operator, minimal); kill | 3 failed | 9 s |"));
}

TEST(MatrixReport, GroupsByCauseFailuresFirst) {
  const MatrixResult result = test_mixed_matrix();
  const auto groups = group_by_cause(result);
  ASSERT_EQ(groups.size(), 4U);
  EXPECT_EQ(groups[0].status, Status::kFailed);
  EXPECT_EQ(groups[0].cases.size(), result.count(Status::kFailed));
  EXPECT_THAT(groups[0].why, HasSubstr("Key k4"));
  EXPECT_EQ(groups[0].evidence.size(), 2U);
  EXPECT_EQ(groups[3].status, Status::kNotRun);
}

TEST(MatrixReport, JunitHasOneCaseACase) {
  MatrixResult result = test_mixed_matrix();
  result.cases[0].required = false;  // not run, and nobody needs it
  result.cases[1].attempts[0].why = "hostile ]]> & <b>";
  const std::string xml = render_matrix_junit(result, "/out");
  EXPECT_EQ(times(xml, "<testcase "), result.cases.size());
  EXPECT_EQ(times(xml, "<failure "), result.count(Status::kFailed));
  EXPECT_EQ(times(xml, "<skipped "), 1U);
  EXPECT_EQ(times(xml, "type=\"not run\""), result.count(Status::kNotRun) - 1);
  EXPECT_THAT(xml, HasSubstr("hostile ]]&gt; &amp; &lt;b&gt;"));
  EXPECT_THAT(xml, HasSubstr("[[ATTACHMENT|/out/cells/"));
  EXPECT_EQ(times(xml, "attempts, flaky"), 1U);
  EXPECT_THAT(xml, HasSubstr("<flakyFailure type=\"failed\" message=\"outage vault.register"));
}

TEST(MatrixReport, MarkdownShowsTheMapTheCausesAndTheFlakes) {
  const std::string text = render_matrix_markdown(test_mixed_matrix());
  EXPECT_THAT(text, HasSubstr("❌ fail: matrix release"));
  EXPECT_THAT(text, HasSubstr("| production |"));
  EXPECT_THAT(text, HasSubstr("#### Flakes"));
  EXPECT_THAT(render_matrix_markdown(test_matrix()), HasSubstr("✅ pass"));
  EXPECT_THAT(render_matrix_markdown(test_matrix()), Not(HasSubstr("Flakes")));
}

struct End {
  std::function<void(MatrixResult&)> comes;
  int code;
  const char* word;
  const char* junit;  // what turns its suite red; nullptr: nothing does
};

// A case over its limit is an error, and an interrupted matrix is that, whoever tells it.
TEST(MatrixReport, EveryFormTellsTheSameEnd) {
  const std::vector<End> ends = {
      {[](MatrixResult&) {}, 0, "pass", nullptr},
      {[](MatrixResult& m) { set_status(m.cases[1], Status::kFailed); }, 1, "fail", "<failure type=\"fail\""},
      {[](MatrixResult& m) { set_status(m.cases[1], Status::kError); }, 3, "error", "<error type=\"harness\""},
      {[](MatrixResult& m) { set_status(m.cases[1], Status::kInconclusive); }, 4, "inconclusive",
       "<error type=\"inconclusive\""},
      {[](MatrixResult& m) { set_status(m.cases[1], Status::kNotRun); }, 4, "inconclusive", "<error type=\"not run\""},
      {[](MatrixResult& m) {
         set_status(m.cases[1], Status::kNotRun);
         m.cases[1].required = false;
       },
       4, "inconclusive", "<error type=\"inconclusive\""},
      {[](MatrixResult& m) {
         set_status(m.cases[1], Status::kNotRun);
         m.cases[1].required = false;
         m.interrupted = true;
       },
       130, "interrupted", "<error type=\"interrupted\""},
  };
  for (const End& end : ends) {
    SCOPED_TRACE(end.word);
    MatrixResult result = test_matrix();
    end.comes(result);
    EXPECT_EQ(result.exit_code(), end.code);
    const nlohmann::json json = nlohmann::json::parse(render_matrix_json(result));
    EXPECT_EQ(json.at("exit_code"), end.code);
    EXPECT_EQ(json.at("verdict"), end.word);
    EXPECT_THAT(render_matrix_markdown(result), HasSubstr(std::string(" ") + end.word + ": matrix release"));
    std::string shown = end.word;
    shown[0] = static_cast<char>(std::toupper(shown[0]));
    EXPECT_THAT(render_matrix_html(result), HasSubstr("id=\"verdict\">" + shown + "<"));
    const std::string xml = render_matrix_junit(result, "out");
    EXPECT_THAT(xml, HasSubstr(fmt::format("<property name=\"verdict\" value=\"{}\"/>", end.word)));
    EXPECT_EQ(times(xml, "<failure ") + times(xml, "<error "), end.junit == nullptr ? 0U : 1U);
    EXPECT_THAT(xml, HasSubstr(end.junit == nullptr ? "" : end.junit));
  }
}

TEST(MatrixReport, NothingLinksToARunThatIsGone) {
  MatrixResult result = test_matrix(1);
  set_status(result.cases[0], Status::kFailed);
  result.cases[0].attempts[0].folder.clear();
  result.notes = {"The run of it no longer exists"};
  const std::string page = render_matrix_html(result);
  EXPECT_THAT(page, Not(HasSubstr("href=\"/report.html")));
  EXPECT_THAT(page, HasSubstr("The run of it no longer exists"));
  EXPECT_THAT(render_matrix_markdown(result), HasSubstr("The run of it no longer exists"));
  EXPECT_EQ(times(render_matrix_junit(result, "out"), "ATTACHMENT"), 2 * (result.cases.size() - 1));
}

TEST(MatrixReport, ThePageIsSelfContained) {
  MatrixResult result = test_mixed_matrix();
  result.matrix = "</script><script>hostile()";
  const std::string page = render_matrix_html(result);
  EXPECT_EQ(times(page, "<script"), 2U);
  for (const char* request : {"http://", "https://", "src=", "@import", "url("}) {
    EXPECT_THAT(page, Not(HasSubstr(request))) << request;
  }
  EXPECT_EQ(page, render_matrix_html(result)) << "the same result gives the same bytes";
}

TEST(MatrixReport, TenThousandCasesStaySmall) {
  const std::string page = render_matrix_html(test_mixed_matrix(1667));
  EXPECT_LT(page.size(), 5'000'000U);
}

// Every key of what is written stands in the published schema, and nothing that it calls required is missing.
void expect_described(const nlohmann::json& value, const nlohmann::json& schema, const nlohmann::json& root,
                      const std::string& path) {
  if (schema.contains("$ref")) {
    const auto name = schema["$ref"].get<std::string>().substr(std::string("#/$defs/").size());
    return expect_described(value, root.at("$defs").at(name), root, path);
  }
  if (value.is_object() && schema.contains("properties")) {
    for (const auto& [key, child] : value.items()) {
      ASSERT_TRUE(schema["properties"].contains(key)) << path << "/" << key << " is not in the schema";
      expect_described(child, schema["properties"][key], root, fmt::format("{}/{}", path, key));
    }
    for (const auto& key : schema.value("required", nlohmann::json::array())) {
      EXPECT_TRUE(value.contains(key)) << path << "/" << key;
    }
  }
  if (value.is_array() && schema.contains("items")) {
    for (const auto& item : value) expect_described(item, schema["items"], root, path + "[]");
  }
  if (schema.contains("enum")) {
    EXPECT_NE(std::find(schema["enum"].begin(), schema["enum"].end(), value), schema["enum"].end()) << path;
  }
}

TEST(MatrixReport, JsonIsWhatTheSchemasSay) {
  std::ifstream file("harness/schemas/matrix-result.json");
  const nlohmann::json schema = nlohmann::json::parse(file);
  const nlohmann::json json = nlohmann::json::parse(render_matrix_json(test_mixed_matrix()));
  expect_described(json, schema, schema, "");
  std::ifstream gate_file("harness/schemas/gate-result.json");
  const nlohmann::json gate_schema = nlohmann::json::parse(gate_file);
  Gate gate;
  gate.rules.resize(1);
  gate.rules[0].kind.value = "outages";
  const Evidence evidence = evidence_of({{"result.json", test_mixed_matrix()}}).value();
  const auto verdict = nlohmann::json::parse(render_gate_json(judge(gate, evidence, day_from("2026-11-21").value())));
  expect_described(verdict, gate_schema, gate_schema, "");
}

void expect_committed(const std::string& name, const std::string& schema) {
  const std::string path = "harness/schemas/" + name + ".json";
  if (std::getenv("CHAMBER_WRITE_SCHEMAS") != nullptr) std::ofstream(path) << schema;
  std::ifstream file(path);
  const std::string committed{std::istreambuf_iterator<char>(file), {}};
  EXPECT_TRUE(committed == schema) << path << " is not what the definitions give; make it again by\n"
                                   << "  chamber describe --schema " << name << " > " << path;
}

TEST(EditorSchemas, AreTheCommittedOnes) {
  expect_committed("matrix", matrix::matrix_schema());
  expect_committed("environments", matrix::environments_schema());
  expect_committed("gate", gate_schema());
  expect_committed("result", result_schema());
  expect_committed("matrix-result", matrix::matrix_result_schema());
  expect_committed("gate-result", gate_result_schema());
}

}  // namespace
}  // namespace chamber
