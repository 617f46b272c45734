#include "reports/outage/failover_steps.h"

#include <algorithm>

#include "reports/evidence/component_file.h"

namespace chamber {
namespace {

document::Shape<FailoverSteps> failover_steps_shape() {
  using S = FailoverSteps;
  const document::Shape<std::string> text = document::any_text();
  const document::Shape<FailoverStep> step =
      document::Object<FailoverStep>("a step")
          .required("logs", &FailoverStep::logs, document::texts(), "")
          .optional("setting", &FailoverStep::setting, text, "")
          .optional("budget", &FailoverStep::budget, text, "")
          .optional("elsewhere", &FailoverStep::elsewhere, text, "")
          .optional("on_any_node", &FailoverStep::on_any_node, document::flag(), "");
  return document::Object<S>("a failover")
      .required("role", &S::role, text, "")
      .optional("made_by", &S::made_by, text, "")
      .optional("logged_by_holder", &S::logged_by_holder, document::flag(), "")
      .optional("handed_over", &S::handed_over, step, "")
      .optional("started", &S::started, step, "")
      .required("detected", &S::detected, step, "")
      .required("ready", &S::ready, step, "")
      .optional("routed", &S::routed, step, "")
      .optional("routing_errors", &S::routing_errors, document::texts(), "");
}

}  // namespace

Result<std::vector<FailoverSteps>> failover_steps_of(const std::string& component, const std::string& source) {
  std::vector<FailoverSteps> all = CHAMBER_TRY(read_component_file(component, "failover.yaml", failover_steps_shape()));
  const auto is_for_source = [&](const FailoverSteps& steps) {
    return !steps.made_by.empty() && source.starts_with(steps.made_by);
  };
  const bool has_own = std::ranges::any_of(all, is_for_source);
  std::erase_if(all,
                [&](const FailoverSteps& steps) { return has_own ? !is_for_source(steps) : !steps.made_by.empty(); });
  return all;
}

}  // namespace chamber
