#include "harness/cli/help/help.h"

#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "harness/cli/help/command_help.h"
#include "harness/document/mistakes.h"
#include "harness/document/near_words.h"

namespace chamber {
namespace {

// "matrix run"; empty for the program itself.
std::string command_path(const CLI::App& command) {
  const CLI::App* const parent = command.get_parent();
  if (parent == nullptr) return {};
  return parent->get_parent() == nullptr ? command.get_name() : command_path(*parent) + " " + command.get_name();
}

std::vector<const CLI::App*> listed_commands(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App* command) { return !command->get_group().empty(); });
}

const CLI::App& chosen_command(const CLI::App& app) {
  return app.get_subcommands().empty() ? app : chosen_command(*app.get_subcommands().front());
}

class CommandsByJob final : public CLI::Formatter {
 public:
  std::string make_description(const CLI::App* app) const override {
    return app->get_description() + R"(.

Try these first:
  chamber assess --example                  Find the weaknesses of an example Vault and PostgreSQL
  chamber assess vault.hcl patroni.yml      Do the same with your own files, or with a directory
  chamber run vault-leader-killed           Kill the Vault leader under load, and get a verdict

)";
  }

  std::string make_subcommands(const CLI::App* app, CLI::AppFormatMode /*mode*/) const override {
    std::string text;
    std::string_view job;
    for (const CommandHelp& help : command_helps()) {
      if (help.job.empty()) continue;
      if (std::exchange(job, help.job) != help.job) text += fmt::format("\n{}:\n", job);
      text += fmt::format("  {:10} {}\n", help.name, app->get_subcommand(std::string(help.name))->get_description());
    }
    return text;
  }
};

std::string help_footer(const CommandHelp& help, const CLI::App& program) {
  std::string text = fmt::format("Examples:\n  {}\n\nExit codes:\n", fmt::join(help.examples, "\n  "));
  for (const ExitCode& general : general_exit_codes()) {
    const auto own = std::ranges::find(help.exit_codes, general.code, &ExitCode::code);
    const bool is_verdict = general.code == "1" || general.code == "4";
    if (own == help.exit_codes.end() && is_verdict) continue;
    text += fmt::format("  {:4} {}\n", general.code, own == help.exit_codes.end() ? general.meaning : own->meaning);
  }
  text += "\nGlobal options:";
  for (const CLI::Option* const option : program.get_options()) {
    if (option == program.get_help_ptr() || option == program.get_version_ptr()) continue;
    const std::string value = option->get_items_expected_max() > 0 ? option->get_type_name() : "";
    text += fmt::format("\n  {:27} {}", option->get_name() + " " + value, option->get_description());
  }
  return text;
}

void add_footers(CLI::App& command, const CLI::App& program) {
  const auto help = std::ranges::find(command_helps(), command_path(command), &CommandHelp::name);
  if (help != command_helps().end()) command.footer([help, &program] { return help_footer(*help, program); });
#if CLI11_VERSION_MAJOR * 100 + CLI11_VERSION_MINOR >= 206
  command.get_formatter()->enable_footer_formatting(false);  // it would reflow the examples
#endif
  for (CLI::App* const below : command.get_subcommands({})) add_footers(*below, program);
}

std::string unknown_command_text(const CLI::App& parent, const std::string& word) {
  std::vector<std::string> names;
  for (const CLI::App* const command : listed_commands(parent)) names.push_back(command->get_name());
  std::string near = document::suggest_near_words(word, names);
  if (near.empty()) {  // `chamber merge` for `chamber matrix merge`
    for (const CommandHelp& help : command_helps()) names.push_back(fmt::format("chamber {}", help.name));
    near = document::suggest_near_words(word, names);
  }
  const std::string path = command_path(parent);
  return fmt::format("there is no command {}{} `chamber help{}` lists them", document::quote(word),
                     near.empty() ? ";" : near, path.empty() ? "" : " " + path);
}

bool was_given(const CLI::App& command, const char* option) {
  const CLI::Option* const found = command.get_option_no_throw(option);
  return found != nullptr && found->count() > 0;
}

}  // namespace

void add_help(CLI::App& app) {
  app.formatter(std::make_shared<CommandsByJob>());
  add_footers(app, app);
  app.footer(
      "`chamber help COMMAND` has its options, examples and exit codes. `chamber explain WORD` explains a word.");
}

Result<std::string> help_of(const CLI::App& app, const std::vector<std::string>& words) {
  const CLI::App* command = &app;
  for (const std::string& word : words) {
    const auto named = command->get_subcommands([&word](const CLI::App* one) { return one->get_name() == word; });
    if (named.empty()) return fail(ErrorKind::kInput, "{}", unknown_command_text(*command, word));
    command = named.front();
  }
  const std::string name = words.empty() ? app.get_name() : fmt::format("{} {}", app.get_name(), fmt::join(words, " "));
  return command->get_formatter()->make_help(command, name, CLI::AppFormatMode::Normal);
}

std::string usage_advice(const CLI::App& app) {
  const std::vector<std::string> rest = app.remaining(true);
  const CLI::App& command = chosen_command(app);
  if (rest.empty()) return &command == &app ? "name a command; `chamber help` lists them" : "";
  if (!rest.front().starts_with('-')) {
    if (!listed_commands(command).empty()) return unknown_command_text(command, rest.front());
    if (command.get_name() != "explore" || !was_given(command, "--vary")) return {};
    return "--vary takes no value here; give one value with --set, or compare several with `chamber measure --vary`";
  }
  std::vector<std::string> names;
  for (const CLI::App* owner = &command; owner != nullptr; owner = owner->get_parent()) {
    for (const CLI::Option* const option : owner->get_options()) {
      if (!option->get_group().empty() && !option->get_positional()) names.push_back(option->get_name());
    }
  }
  const std::string option = rest.front().substr(0, rest.front().find('='));
  const std::string near = document::suggest_near_words(option, names);
  return near.empty() ? "" : fmt::format("there is no option {}{}", document::quote(option), near);
}

std::vector<std::string> usage_warnings(const CLI::App& app) {
  const CLI::App& command = chosen_command(app);
  std::vector<std::string> warnings;
  if (was_given(command, "--resume") && !was_given(command, "--out"))
    warnings.emplace_back("--resume has nothing to resume without --out, so this starts again in a new directory");
  const std::string runs = was_given(app, "--runs") ? app.get_option("--runs")->results().front() : "";
  std::error_code unreadable;
  if (!runs.empty() && runs.find_first_not_of("0123456789") == std::string::npos &&
      !std::filesystem::is_directory(runs, unreadable)) {
    warnings.push_back(
        fmt::format("--runs {0} names a directory; `chamber measure` and `chamber matrix run` repeat a "
                    "scenario with --times {0}",
                    runs));
  }
  return warnings;
}

}  // namespace chamber
