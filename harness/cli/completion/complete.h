// What fits at the end of a command line that somebody is typing: what the shells' completion asks (ci/completion/).
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace chamber {

struct Suggestion {
  std::string word;
  std::string about = {};  // one line; of names that live, none
};

// Of the words after `chamber` the last one is being typed, and may be empty. Bash gives "--on=kind" as three words,
// the others as one; the answer is as they gave it. What can't be found out is left out: nobody wants an error between
// two keys.
[[nodiscard]] std::vector<Suggestion> complete(const CLI::App& app, const std::vector<std::string>& words);

// Prints a line for each, "WORD<tab>ABOUT", or the word alone.
int complete_command(const CLI::App& app, const std::vector<std::string>& words);

}  // namespace chamber
