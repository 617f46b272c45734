#include "harness/cli/help/help.h"

#include <gmock/gmock.h>

#include <CLI/CLI.hpp>

#include "harness/cli/arguments.h"

namespace chamber {
namespace {

class CommandLineHelp : public testing::Test {
 protected:
  CommandLineHelp() { add_commands(app_, arguments_); }

  std::string advice_for(const std::string& line) {
    EXPECT_THROW(app_.parse(line), CLI::ParseError) << line;
    return usage_advice(app_);
  }
  std::vector<std::string> warnings_for(const std::string& line) {
    app_.parse(line);
    return usage_warnings(app_);
  }
  void expect_help_below(const CLI::App& parent, const std::vector<std::string>& path) {
    for (const CLI::App* const command : parent.get_subcommands({})) {
      if (command->get_group().empty()) continue;
      std::vector<std::string> words = path;
      words.push_back(command->get_name());
      EXPECT_THAT(help_of(app_, words).value(),
                  testing::AllOf(testing::HasSubstr("Examples:\n  chamber " + words.front()),
                                 testing::HasSubstr("Exit codes:\n  0 "), testing::HasSubstr("--json")));
      EXPECT_THAT(help_of(app_, path).value(), testing::HasSubstr("\n  " + words.back() + " "));
      expect_help_below(*command, words);
    }
  }

  CLI::App app_;
  Arguments arguments_;
};

TEST_F(CommandLineHelp, EachCommandIsListedAndHasExamplesAndExitCodes) {
  expect_help_below(app_, {});
}

TEST_F(CommandLineHelp, StartsWithThreeCommandsToTry) {
  const std::string help = help_of(app_, {}).value();
  EXPECT_THAT(help.substr(0, help.find("Usage:")), testing::HasSubstr("Try these first:\n  chamber assess --example "));
  EXPECT_THAT(help_of(app_, {"run"}).value(), testing::Not(testing::HasSubstr("Try these first")));
}

TEST_F(CommandLineHelp, AMistypedWordGetsASuggestion) {
  EXPECT_THAT(advice_for("mesure x"), testing::HasSubstr("did you mean \"measure\"?"));
  EXPECT_THAT(advice_for("matrix rnu quick"), testing::HasSubstr("did you mean \"run\"?"));
  EXPECT_THAT(advice_for("merge a b"), testing::HasSubstr("did you mean \"chamber matrix merge\"?"));
  EXPECT_THAT(advice_for("matrix list"), testing::HasSubstr("did you mean \"chamber list\""));
  EXPECT_THAT(advice_for("run x --sede=1"), testing::HasSubstr("did you mean \"--seed\"?"));
  EXPECT_THAT(advice_for("explore --like x --vary a=1,2"), testing::HasSubstr("takes no value"));
  EXPECT_FALSE(help_of(app_, {"mesure"}));
}

TEST_F(CommandLineHelp, OptionsThatDoSomethingElseGetAWarning) {
  EXPECT_THAT(warnings_for("measure x --runs 5"), testing::ElementsAre(testing::HasSubstr("--times 5")));
  EXPECT_THAT(warnings_for("matrix run x --resume"), testing::ElementsAre(testing::HasSubstr("--out")));
  EXPECT_THAT(warnings_for("matrix run x --resume --out y"), testing::IsEmpty());
}

}  // namespace
}  // namespace chamber
