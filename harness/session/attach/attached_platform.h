// The cluster of an attach file, and the platform that runs in it.
#pragma once

#include <optional>

#include "fixtures/kubernetes/api/kubectl.h"
#include "fixtures/substrates/attach/grants_check.h"
#include "fixtures/substrates/attach/home.h"
#include "fixtures/substrates/attach/survey.h"
#include "harness/session/platform/team_platform.h"

namespace chamber {

struct AttachedCluster {
  attach::AttachFile file;
  std::shared_ptr<Objects> api;
  std::optional<kubernetes::Kubectl> kubectl;  // none: this process is a pod of the cluster

  // It verifies the uid of chamber's namespace.
  [[nodiscard]] static Result<AttachedCluster> open(attach::AttachFile file);
  [[nodiscard]] attach::HomeObjects home() const { return {api, file.home.name_space}; }
};

struct AttachedPlatform {
  AttachedCluster cluster;
  attach::Survey survey;
  attach::GrantsCheck grants;

  // kInput when a namespace does not consent.
  [[nodiscard]] static Result<AttachedPlatform> examine(AttachedCluster cluster);
  [[nodiscard]] TeamPlatform team() const;
  // The deployment that runs test. Null when there is none.
  [[nodiscard]] const FoundComponent* find(const std::string& component) const;
};

}  // namespace chamber
