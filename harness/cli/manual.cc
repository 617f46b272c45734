#include "harness/cli/manual.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <array>
#include <vector>

#include "harness/base/text.h"
#include "harness/base/utf8.h"
#include "harness/cli/help/command_help.h"

namespace chamber {
namespace {

struct Term {
  std::string_view term;
  std::string_view about;
};

constexpr std::array kVariables{
    Term{"CHAMBER_RUNS", "Where runs and cells are kept; otherwise $XDG_STATE_HOME/chamber/runs."},
    Term{"CHAMBER_CACHE", "Where servers are kept; otherwise $XDG_CACHE_HOME/chamber."},
    Term{"CHAMBER_PROJECT",
         "The directory with your own scenarios, matrices and servers. The default is the nearest .chamber from the "
         "current directory upwards. With `none` there is no project."},
    Term{"CHAMBER_HOME",
         "The directory with the built-in scenarios and other data. By default it is found beside the program."},
    Term{"CHAMBER_VAULT, …", "The path of a server, like --server vault=PATH."},
    Term{"CI", "Plain lines in place of a progress display."},
};

// The letters that groff takes for others: hyphens, quotes and accents of typography. A name like that can't be pasted.
std::string_view plain_letter(char letter) {
  switch (letter) {
    case '\\':
      return "\\(rs";
    case '-':
      return "\\-";
    case '"':
      return "\\(dq";
    case '\'':
      return "\\(aq";
    case '`':
      return "\\(ga";
    case '^':
      return "\\(ha";
    case '~':
      return "\\(ti";
    default:
      return {};
  }
}

std::string bold(std::string_view text) {
  return fmt::format("\\fB{}\\fR", roff_text(text));
}

std::string italic(std::string_view text) {
  return fmt::format("\\fI{}\\fR", roff_text(text));
}

std::string item(const std::string& term, std::string_view about) {
  return fmt::format(".TP\n{}\n{}\n", term, roff_text(about));
}

template <typename Terms>
std::string section(std::string_view title, const Terms& terms) {
  std::string out = fmt::format(".SH {}\n", title);
  for (const Term& term : terms) out += item(bold(term.term), term.about);
  return out;
}

std::vector<const CLI::Option*> shown_options(const CLI::App& command, bool positional) {
  const bool outermost = command.get_parent() == nullptr;
  return command.get_options([&](const CLI::Option* option) {
    const bool said_before = !outermost && option == command.get_help_ptr();
    return !option->get_group().empty() && option->get_positional() == positional && !said_before;
  });
}

std::vector<const CLI::App*> shown_commands(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App* command) { return !command->get_group().empty(); });
}

// "chamber matrix plan"
std::string full_name(const CLI::App& command) {
  const CLI::App* const parent = command.get_parent();
  return parent == nullptr ? command.get_name() : fmt::format("{} {}", full_name(*parent), command.get_name());
}

std::string maybe_left_out(const std::string& what, bool maybe) {
  return maybe ? fmt::format("[{}]", what) : what;
}

std::string synopsis(const CLI::App& command) {
  std::string out = bold(full_name(command));
  if (!shown_options(command, false).empty()) out += fmt::format(" [{} ...]", italic("option"));
  if (!shown_commands(command).empty()) {
    out += " " + maybe_left_out(italic("command"), command.get_require_subcommand_min() == 0);
  }
  for (const CLI::Option* option : shown_options(command, true)) {
    std::string name = italic(option->get_name(true));
    if (option->get_items_expected_max() > 1) name += " ...";
    out += " " + maybe_left_out(name, !option->get_required());
  }
  return out + "\n";
}

std::string option_item(const CLI::Option& option) {
  std::string names;
  for (const std::string& name : option.get_snames()) names += bold("-" + name) + ", ";
  for (const std::string& name : option.get_lnames()) names += bold("--" + name) + ", ";
  names.resize(names.size() - 2);
  if (option.get_items_expected_max() > 0) {
    const std::string type = option.get_type_name();
    names += " " + italic(type.substr(0, type.find(':')));  // without what its values are held to
  }
  // A path is the default of this machine and user alone.
  const std::string preset = option.get_default_str();
  const bool told = !preset.empty() && !preset.starts_with('/');
  return item(names,
              told ? fmt::format("{} (default: {})", option.get_description(), preset) : option.get_description());
}

std::string options_of(const CLI::App& command) {
  std::string out;
  for (const CLI::Option* option : shown_options(command, true)) {
    out += item(italic(option->get_name(true)), option->get_description());
  }
  for (const CLI::Option* option : shown_options(command, false)) out += option_item(*option);
  return out;
}

std::string commands_below(const CLI::App& app) {
  std::string out;
  for (const CLI::App* command : shown_commands(app)) {
    out += fmt::format(".SS \"{}\"\n{}.PP\n{}.\n", roff_text(full_name(*command)), synopsis(*command),
                       roff_text(command->get_description()));
    out += options_of(*command) + commands_below(*command);
  }
  return out;
}

}  // namespace

std::string roff_text(std::string_view text) {
  std::string out;
  if (text.starts_with('.')) out = "\\&";  // otherwise it is a macro
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto letter = static_cast<unsigned char>(text[i]);
    if (const std::string_view plain = plain_letter(text[i]); !plain.empty()) {
      out += plain;
    } else if (letter < 0x80) {
      out += letter < ' ' ? ' ' : text[i];
    } else if (const utf8::Character wide = utf8::first_of(text.substr(i)); wide.bytes > 0) {
      out += fmt::format("\\[u{:04X}]", static_cast<unsigned>(wide.code));
      i += wide.bytes - 1;
    } else {
      out += '?';
    }
  }
  return out;
}

std::string manual_page(const CLI::App& app, std::string_view version) {
  const std::string& name = app.get_name();
  std::string about = app.get_description();
  if (about.starts_with(name + " ")) about.erase(0, name.size() + 1);
  std::string out = fmt::format(".TH \"{}\" 1 \"\" \"{} {}\" \"User Commands\"\n", roff_text(text::upper(name)),
                                roff_text(name), roff_text(version));
  out += fmt::format(".SH NAME\n{} \\- {}\n", roff_text(name), roff_text(about));
  out += fmt::format(".SH SYNOPSIS\n{} {} [{} ...]\n", bold(name), italic("command"), italic("option"));
  out += ".SH OPTIONS\nBefore or after any command:\n" + options_of(app);
  out += ".SH COMMANDS\n" + commands_below(app);
  out += ".SH EXIT STATUS\n";
  for (const ExitCode& one : general_exit_codes()) out += item(bold(one.code), one.meaning);
  return out + section("ENVIRONMENT", kVariables);
}

}  // namespace chamber
