// A built-in component that a Kubernetes operator runs (language::OperatorChoice). chamber installs the operator and
// its resources like a team's platform, and then finds and adopts the pods in the same way.
#pragma once

#include <string>

#include "fixtures/platform/definition.h"
#include "fixtures/servers/surroundings.h"
#include "fixtures/substrates/kind/cluster/image_catalogue.h"
#include "fixtures/substrates/kind/cluster/install_plan.h"
#include "harness/session/platform/team_platform.h"

namespace chamber {

// kInput for a field that the resource's CRD in `installed` lacks. The API server would drop it without an error.
Result<void> require_known_fields(const kubernetes::Manifest& resource,
                                  const std::vector<kubernetes::Manifest>& installed);

class BuiltInOperator {
 public:
  // Nothing when the stack chooses no operator.
  [[nodiscard]] static std::optional<BuiltInOperator> of(const Stack& stack);

  // It has no sources. Its name is for messages and reports.
  [[nodiscard]] kubernetes::PlatformFile platform() const;
  // The components that the operator will run. It needs no server. kInput for a stack that the operator cannot run.
  [[nodiscard]] Result<TeamPlatform> foresee() const;
  [[nodiscard]] Result<kind::InstallPlan> install_plan(const kind::ImageCatalogue& images,
                                                       const servers::Surroundings& surroundings) const;
  // Marks what was found in the cluster as built in, and notes the operator's version and source.
  void claim(TeamPlatform& found, const kind::ImageCatalogue& images) const;
  // The stack without the servers that its pods do not need. A team's platform brings all of its own.
  [[nodiscard]] Stack to_supply(bool has_platform_file) const;

 private:
  BuiltInOperator(const Definition& definition, language::OperatorChoice choice, Stack stack)
      : definition_(&definition), choice_(std::move(choice)), stack_(std::move(stack)) {}

  const Definition* definition_;
  language::OperatorChoice choice_;
  Stack stack_;
};

}  // namespace chamber
