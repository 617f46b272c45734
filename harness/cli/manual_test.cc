#include "harness/cli/manual.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <regex>
#include <sstream>

#include "harness/cli/arguments.h"
#include "harness/process/process.h"

namespace chamber {
namespace {

using testing::HasSubstr;
using testing::Not;

std::string page_of_program() {
  CLI::App app;
  Arguments arguments;
  add_commands(app, arguments);
  return manual_page(app, "1.2.3");
}

TEST(Manual, ShowsTextAsItIs) {
  EXPECT_EQ(roff_text("--on kind"), "\\-\\-on kind");
  EXPECT_EQ(roff_text(".so /etc/passwd"), "\\&.so /etc/passwd");
  EXPECT_EQ(roff_text("'run'"), "\\(aqrun\\(aq");
  EXPECT_EQ(roff_text("a\\fB \"b\" `c` ~^"), "a\\(rsfB \\(dqb\\(dq \\(gac\\(ga \\(ti\\(ha");
  EXPECT_EQ(roff_text("one\n.two"), "one .two") << "a line of its own could be a macro";
  EXPECT_EQ(roff_text("vault-0, …"), "vault\\-0, \\[u2026]");
  EXPECT_EQ(roff_text("é\xF0\x9F\x94\x91"), "\\[u00E9]\\[u1F511]");
  EXPECT_EQ(roff_text("\x80 \xE2\x80"), "? ??") << "not UTF-8";
}

void expect_commands(const CLI::App& app, const std::string& before, const std::string& page) {
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; })) {
    const std::string name = before + " " + command->get_name();
    const std::string heading = "\n.SS \"" + roff_text(name) + "\"\n";
    if (command->get_group().empty()) {
      EXPECT_THAT(page, Not(HasSubstr(heading)));
      continue;
    }
    EXPECT_THAT(page, HasSubstr(heading));
    EXPECT_THAT(page, HasSubstr(roff_text(command->get_description())));
    expect_commands(*command, name, page);
  }
}

TEST(Manual, HasEachCommandThatIsForPeople) {
  CLI::App app;
  Arguments arguments;
  add_commands(app, arguments);
  const std::string page = manual_page(app, "1.2.3");
  expect_commands(app, "chamber", page);
  EXPECT_THAT(page, HasSubstr(".TH \"CHAMBER\" 1 \"\" \"chamber 1.2.3\""));
  EXPECT_THAT(page, HasSubstr("chamber \\- injects faults"));
  EXPECT_THAT(page, HasSubstr("\\fBchamber run\\fR [\\fIoption\\fR ...] \\fIscenario\\fR\n"));
  EXPECT_THAT(page, HasSubstr("\\fBchamber matrix\\fR \\fIcommand\\fR\n"));
  EXPECT_THAT(page, HasSubstr("\\fB\\-\\-on\\fR \\fISUBSTRATE\\fR\nWhere the nodes run: local, kind or a platform file "
                              "(default: local)\n"));
  EXPECT_THAT(page, Not(HasSubstr("\\-\\-runner"))) << "hidden";
  EXPECT_THAT(page, Not(HasSubstr("default: /"))) << "a path of the machine that wrote it";
}

TEST(Manual, IsPlainRoff) {
  std::istringstream lines(page_of_program());
  const std::regex macro(R"(\.(TH|SH|SS|TP|PP)( .*)?)");
  for (std::string line; std::getline(lines, line);) {
    EXPECT_FALSE(line.empty());
    EXPECT_TRUE(line[0] != '.' || std::regex_match(line, macro)) << line;
    for (const char letter : line) EXPECT_TRUE(letter >= ' ' && letter <= '~') << line;
  }
}

TEST(Manual, GroffHasNothingToSay) {
  if (access("/usr/bin/groff", X_OK) != 0) GTEST_SKIP() << "groff is not installed";
  SpawnOptions options;
  options.arguments = {"/usr/bin/groff", "-man", "-Tutf8", "-ww", "-z"};
  options.environment = {{"PATH", "/usr/bin:/bin"}};
  const auto groff = run_program(options, page_of_program(), Deadline::in(std::chrono::seconds(30)));
  ASSERT_TRUE(groff) << groff.error().message();
  EXPECT_TRUE(groff->status.success());
  EXPECT_EQ(groff->output, "");
}

}  // namespace
}  // namespace chamber
