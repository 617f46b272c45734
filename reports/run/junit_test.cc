// JUnit files as their strictest readers take them: Jenkins' xUnit plugin, which knows exactly these elements and
// attributes, and GitLab's test view, which reads attachments out of cases that failed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <regex>
#include <set>

#include "reports/format/attachment.h"
#include "reports/matrix/matrix_report.h"
#include "reports/matrix/test_matrices.h"
#include "reports/run/render.h"
#include "reports/run/test_runs.h"

namespace chamber {
namespace {

using matrix::MatrixResult;
using matrix::Status;
using testing::HasSubstr;
using testing::Not;

using Names = std::set<std::string>;

struct Element {
  Names children;
  Names required;  // attributes
  Names optional = {};
};

const std::map<std::string, Element>& elements() {
  const Names sums = {"tests", "failures", "errors"};
  const Element outcome = {{}, {}, {"type", "message"}};
  const Element rerun = {{"stackTrace", "system-out", "system-err"}, {"type"}, {"message"}};
  static const std::map<std::string, Element> all = {
      {"testsuites", {{"testsuite"}, {}, {"name", "time", "tests", "failures", "errors"}}},
      {"testsuite",
       {{"testsuite", "properties", "testcase", "system-out", "system-err"},
        {"name", "tests", "failures", "errors"},
        {"group", "time", "skipped", "timestamp", "hostname", "id", "package", "file", "log", "url"}}},
      {"testcase",
       {{"skipped", "error", "failure", "rerunFailure", "rerunError", "flakyFailure", "flakyError", "system-out",
         "system-err"},
        {"name"},
        {"time", "classname", "group"}}},
      {"properties", {{"property"}, {}}},
      {"property", {{}, {"name", "value"}}},
      {"skipped", outcome},
      {"error", outcome},
      {"failure", outcome},
      {"rerunFailure", rerun},
      {"rerunError", rerun},
      {"flakyFailure", rerun},
      {"flakyError", rerun},
      {"system-out", {{}, {}}},
      {"system-err", {{}, {}}},
  };
  return all;
}

void expect_attributes(const std::string& tag, const std::string& name, const Element& element) {
  static const std::regex kAttribute("([a-z]+)=\"([^\"]*)\"");
  static const std::regex kTime("[0-9]*(\\.[0-9]*)?");
  Names seen;
  for (std::sregex_iterator found(tag.begin(), tag.end(), kAttribute), end; found != end; ++found) {
    const std::string attribute = (*found)[1];
    seen.insert(attribute);
    EXPECT_TRUE(element.required.contains(attribute) || element.optional.contains(attribute))
        << name << " " << attribute;
    if (attribute == "time") {
      EXPECT_TRUE(std::regex_match((*found)[2].str(), kTime)) << tag;
    }
  }
  for (const std::string& attribute : element.required)
    EXPECT_TRUE(seen.contains(attribute)) << name << " " << attribute;
}

// Well-formedness is tested with hostile texts in render_test.cc.
void expect_taken_by_jenkins(const std::string& xml) {
  std::vector<std::string> open;
  std::size_t count = 0;
  for (std::size_t at = xml.find('<', xml.find("?>")); at != std::string::npos; at = xml.find('<', at + 1)) {
    const std::string tag = xml.substr(at + 1, xml.find('>', at) - at - 1);
    if (tag.front() == '/') {
      open.pop_back();
      continue;
    }
    const std::string name = tag.substr(0, tag.find_first_of(" /"));
    const auto element = elements().find(name);
    ASSERT_NE(element, elements().end()) << name;
    if (!open.empty()) {
      EXPECT_TRUE(elements().at(open.back()).children.contains(name)) << open.back() << "/" << name;
    }
    expect_attributes(tag, name, element->second);
    if (tag.back() != '/') open.push_back(name);
    ++count;
  }
  EXPECT_GT(count, 3U);
}

Report broken_report() {
  Report report = test_report();
  report.verdict.results.push_back(test_violation());
  report.verdict = Verdict::of(report.verdict.results);
  return report;
}

TEST(JunitReaders, JenkinsTakesRunsWhole) {
  expect_taken_by_jenkins(render_junit(test_report(), "report.html"));
  expect_taken_by_jenkins(render_junit(broken_report(), "report.html"));
}

TEST(JunitReaders, JenkinsTakesMatricesWhole) {
  expect_taken_by_jenkins(render_matrix_junit(test_matrix(), "out"));
  MatrixResult mixed = test_mixed_matrix();
  mixed.cases[0].required = false;
  mixed.cases[1].attempts.push_back(mixed.cases[1].attempts[0]);  // run again, in vain
  expect_taken_by_jenkins(render_matrix_junit(mixed, "out"));
}

TEST(JunitReaders, GitlabFindsTheReportOfWhatFailed) {
  const std::string run = render_junit(broken_report(), "results/x/report.html");
  const std::size_t failure = run.find("<failure ");
  ASSERT_NE(failure, std::string::npos);
  const std::string rest = run.substr(failure, run.find("</testcase>", failure) - failure);
  EXPECT_THAT(rest, HasSubstr("<system-out>[[ATTACHMENT|results/x/report.html]]\n</system-out>"));

  MatrixResult mixed = test_matrix(1);
  set_status(mixed.cases[1], Status::kFailed);
  const std::string xml = render_matrix_junit(mixed, "results/quick");
  EXPECT_THAT(xml, HasSubstr(fmt::format("[[ATTACHMENT|results/quick/cells/{}/1/report.html]]", mixed.cases[1].id)));
}

TEST(JunitReaders, FilesAreNamedFromTheProjectsFolder) {
  EXPECT_EQ(seen_from("/builds/team/project", "/builds/team/project/results/x/report.html"), "results/x/report.html");
  EXPECT_EQ(seen_from("/builds/team/project/", "/builds/team/project/results"), "results");
  EXPECT_EQ(seen_from("/builds/team/project", "/tmp/x/report.html"), "/tmp/x/report.html");
  EXPECT_EQ(seen_from("/builds/team/project", "/builds/team/projects/x"), "/builds/team/projects/x");
}

}  // namespace
}  // namespace chamber
