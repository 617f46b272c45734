// The manual's tables of the words that no schema describes come from the definitions that `chamber explain` prints.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <fstream>

#include "scenarios/language/error_classes.h"
#include "scenarios/words/automatic_checks.h"

namespace chamber {
namespace {

void expect_table_in_page(const std::string& page, const std::string& table) {
  constexpr std::string_view kTableBegin = "<!-- begin: harness/cli/explain/manual_tables_test.cc -->\n";
  std::ifstream file(page);
  std::string text{std::istreambuf_iterator<char>(file), {}};
  const std::size_t begin = text.find(kTableBegin);
  const std::size_t end = text.find("<!-- end -->", begin);
  ASSERT_NE(end, std::string::npos) << page << " has lost the marks of its table";
  const std::size_t first = begin + kTableBegin.size();
  EXPECT_TRUE(text.substr(first, end - first) == table)
      << page << " differs from the definitions; run this test with CHAMBER_WRITE_SCHEMAS=1";
  if (std::getenv("CHAMBER_WRITE_SCHEMAS") != nullptr) std::ofstream(page) << text.replace(first, end - first, table);
}

TEST(ManualTables, HaveEveryAutomaticCheck) {
  std::string table = "| Check | Passes when | Otherwise |\n|---|---|---|\n";
  for (const language::AutomaticCheck& check : language::automatic_checks())
    table += fmt::format("| `{}` | {} | {} |\n", check.name, check.doc, check.otherwise);
  expect_table_in_page("harness/docs/tables/checks.md", table);
}

TEST(ManualTables, HaveEveryErrorClass) {
  std::string table = "| Class | Meaning |\n|---|---|\n";
  for (const language::ErrorClassMeaning& meaning : language::error_class_meanings())
    table += fmt::format("| `{}` | {} |\n", meaning.name, meaning.doc);
  expect_table_in_page("harness/docs/tables/error-classes.md", table);
}

}  // namespace
}  // namespace chamber
