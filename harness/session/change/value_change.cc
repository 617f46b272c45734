#include "harness/session/change/value_change.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "fixtures/kubernetes/api/install_order.h"
#include "harness/session/platform/foreseen_platform.h"

namespace chamber {

Result<ValueChange> change_by_values(kubernetes::PlatformFile platform, const kubernetes::Revision& installed,
                                     const std::vector<std::string>& values) {
  using kubernetes::Edit;
  platform.rendering.values = values;
  const auto render = [&] {
    return prepared(platform, servers::Surroundings::of_process(), [](kubernetes::Revision& sources) {
      sources = kubernetes::with_upgrade_hooks(std::move(sources));
    });
  };
  kubernetes::Revision next = CHAMBER_TRY(render()).sources;
  kubernetes::keep_generated_values(next, CHAMBER_TRY(render()).sources, installed);
  ValueChange change{.values = values, .step = {.to = fmt::format("{}", fmt::join(values, ", ")), .edits = {}}};
  // Any upgrade has hooks that the installation had not, so those do not show which releases are upgraded.
  const auto is_change = [](const Edit& edit) {
    return edit.kind == Edit::Kind::kUpdate || kubernetes::hook_phase(edit.object) == kubernetes::HookPhase::kNoHook;
  };
  for (const kubernetes::RenderedSource& source : next) {
    const auto old = std::ranges::find_if(installed, [&](const kubernetes::RenderedSource& one) {
      return one.about == source.about && one.origin == source.origin;
    });
    const bool is_new = old == installed.end();
    const std::vector<Edit> edits =
        kubernetes::edits_between(is_new ? kubernetes::Revision() : kubernetes::Revision{*old}, {source});
    if (std::ranges::none_of(edits, is_change)) continue;
    change.step.edits.append_range(edits);
    if (!is_new) change.sources.insert(static_cast<std::size_t>(old - installed.begin()));
  }
  if (change.step.edits.empty())
    return fail(ErrorKind::kInput, "{} changes nothing in the test cluster", change.step.to);
  return change;
}

}  // namespace chamber
