#include "scenarios/words/saved_budgets.h"

#include <nlohmann/json.hpp>
#include <regex>

#include "fixtures/registry/registry.h"
#include "harness/base/whole_file.h"
#include "harness/document/json_value.h"
#include "harness/document/parse.h"

namespace chamber {
namespace {

constexpr const char* kBudgetsFile = "budgets.json";

document::Shape<language::NamedBudgets> budgets_shape() {
  using Named = Component::NamedBudget;
  const document::Shape<Named> one = document::Object<Named>("a budget")
                                         .required("value", &Named::value, document::any_number(), "")
                                         .required("unit", &Named::unit, document::any_text(), "")
                                         .required("source", &Named::source, document::any_text(), "");
  return document::map_of(document::text(), one, "a map of budgets");
}

// For a stored run without the file.
language::NamedBudgets budgets_in(const Verdict& verdict) {
  // `refused` names its budget only in its summary.
  static const std::regex kRefused(R"(, from ([0-9]{1,6}\.[0-9]{1,6})s after the fault on \(([a-z_.]{1,60}): )");
  language::NamedBudgets budgets;
  for (const CheckResult& result : verdict.results) {
    if (std::smatch found; std::regex_search(result.summary, found, kRefused)) {  // house: a stored verdict
      const std::string source = found.suffix();
      budgets[found[2]] = {std::stod(found[1]), "s", source.substr(0, source.rfind(')'))};
    }
    const auto colon = result.budget ? result.budget->source.find(": ") : std::string::npos;
    if (colon == std::string::npos) continue;
    budgets[result.budget->source.substr(0, colon)] = {result.budget->limit, result.budget->unit,
                                                       result.budget->source.substr(colon + 2)};
  }
  return budgets;
}

}  // namespace

Result<void> save_budgets(const language::NamedBudgets& budgets, const std::filesystem::path& folder) {
  return write_whole(folder / kBudgetsFile, document::write_json(budgets_shape(), budgets).dump(2));
}

Result<language::NamedBudgets> load_budgets(const std::filesystem::path& folder, const Verdict& verdict) {
  const std::filesystem::path file = folder / kBudgetsFile;
  if (std::error_code error; !std::filesystem::exists(file, error))
    return with_budget_aliases(definitions(), budgets_in(verdict));
  const auto saved = nlohmann::json::parse(CHAMBER_TRY(document::read_text(file)), nullptr, false);
  return with_budget_aliases(definitions(),
                             CHAMBER_TRY(document::read_json(budgets_shape(), saved).context(file.string())));
}

}  // namespace chamber
