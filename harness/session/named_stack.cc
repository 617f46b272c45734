#include "harness/session/named_stack.h"

#include "scenarios/language/catalogue.h"
#include "scenarios/language/plan.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/words.h"

namespace chamber {

Result<Stack> stack_named(const std::string& name, const std::vector<std::string>& overrides) {
  if (name == "production" || name == "minimal") {
    const language::PlanRequest request{.file = name, .text = fmt::format("stack: {}\n", name), .overrides = overrides};
    return language::cell_stack(CHAMBER_TRY(language::stack_of(request, language::standard_vocabulary())));
  }
  const auto catalogue = CHAMBER_TRY(language::Catalogue::open());
  auto request = catalogue.request(name);
  if (!request) {
    return fail(ErrorKind::kInput, "there is no stack '{}'; use production, minimal, or a scenario's name: {}", name,
                request.error().message());
  }
  request->overrides = overrides;
  return language::cell_stack(CHAMBER_TRY(language::make_plan(*request, language::standard_vocabulary())));
}

}  // namespace chamber
