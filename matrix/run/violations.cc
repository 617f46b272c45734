#include "matrix/run/violations.h"

#include <algorithm>
#include <array>

#include "scenarios/words/check_word.h"

namespace chamber::matrix {
namespace {

// First words of the checks that are not in the scenario language: those that every run has ("nodes recovered",
// "service restored"), and the names under which `isolation` reports. An unlisted name counts as a safety check.
constexpr std::array<std::string_view, 4> kOfSafety = {"no_secret_leaked", "nodes", "list-append", "rw-register"};
constexpr std::array<std::string_view, 7> kOfTheRun = {"phase",   "faults", "service", "enough_operations",
                                                       "harness", "clock",  "history"};
constexpr std::array<std::string_view, 1> kCorruption = {"torn object"};

std::string_view first_word(std::string_view check) {
  return check.substr(0, check.find(' '));
}

template <typename Names>
bool has(const Names& names, std::string_view check) {
  return std::find(names.begin(), names.end(), first_word(check)) != names.end();
}

const language::CheckWord* word_of(std::string_view check) {
  const std::vector<language::CheckWord>& words = language::check_words();
  const auto found =
      std::find_if(words.begin(), words.end(), [&](const auto& word) { return word.spec.name == first_word(check); });
  return found == words.end() ? nullptr : &*found;
}

bool mentions_corruption(std::string_view text) {
  return std::ranges::any_of(kCorruption,
                             [&](std::string_view error) { return text.find(error) != std::string_view::npos; });
}

// The summary of a failed `errors` check lists every forbidden class. Its evidence has the ones that occurred.
bool errors_show_corruption(std::string_view why, const std::vector<std::string>& evidence) {
  bool has_classes = false;
  for (const std::string& line : evidence) {
    if (line.find("NOT allowed: ") == std::string::npos) continue;
    if (mentions_corruption(line)) return true;
    has_classes = true;
  }
  return !has_classes && mentions_corruption(why);
}

}  // namespace

bool is_of_safety(std::string_view check) {
  const language::CheckWord* const word = word_of(check);
  return word == nullptr ? !has(kOfTheRun, check) : !word->of_service;
}

bool is_corruption(std::string_view error) {
  return std::ranges::find(kCorruption, error) != kCorruption.end();
}

std::vector<std::string> violations_in(std::string_view why, const std::vector<std::string>& evidence) {
  const std::size_t end = why.find(": ");
  if (end == std::string_view::npos) return {};
  const std::string_view check = why.substr(0, end);
  // A reason need not come from a check, so an unknown name is no violation here.
  const bool is_check = word_of(check) != nullptr || has(kOfSafety, check);
  const bool corrupt = first_word(check) == "errors" && errors_show_corruption(why, evidence);
  if (corrupt || (is_check && is_of_safety(check))) return {std::string(check)};
  return {};
}

}  // namespace chamber::matrix
