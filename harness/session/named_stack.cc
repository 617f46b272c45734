#include "harness/session/named_stack.h"

#include "scenarios/language/catalogue.h"
#include "scenarios/language/plan.h"
#include "scenarios/words/cell_stack.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

Result<language::PlanRequest> request_of_stack(const std::string& name, const std::vector<std::string>& overrides,
                                               const matrix::ChosenEnvironment& environment) {
  Result<language::PlanRequest> request = language::PlanRequest{.file = name, .text = fmt::format("stack: {}\n", name)};
  if (!is_profile(name)) request = CHAMBER_TRY(language::Catalogue::open()).request(name);
  if (!request) {
    return fail(ErrorKind::kInput, "there is no stack '{}'; use production, minimal, or a scenario's name: {}", name,
                request.error());
  }
  request->overrides = overrides;
  environment.apply_to(*request);
  return request;
}

}  // namespace

bool is_profile(const std::string& name) {
  return name == "production" || name == "minimal";
}

Result<Stack> stack_named(const std::string& name, const std::vector<std::string>& overrides,
                          const matrix::ChosenEnvironment& environment) {
  const language::PlanRequest request = CHAMBER_TRY(request_of_stack(name, overrides, environment));
  if (request.text)
    return language::cell_stack(CHAMBER_TRY(language::stack_of(request, language::standard_vocabulary())));
  return language::cell_stack(CHAMBER_TRY(language::make_plan(request, language::standard_vocabulary())));
}

Result<language::ResolvedStack> resolved_stack_named(const std::string& name, const std::vector<std::string>& overrides,
                                                     const matrix::ChosenEnvironment& environment) {
  return language::stack_of(CHAMBER_TRY(request_of_stack(name, overrides, environment)),
                            language::standard_vocabulary());
}

}  // namespace chamber
