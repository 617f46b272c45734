// Runs helm, kustomize and the other tools that render a platform, in a temporary directory and without a kubeconfig.
#pragma once

#include <memory>

#include "fixtures/kubernetes/sources/renderer.h"
#include "fixtures/servers/surroundings.h"
#include "harness/base/fd.h"

namespace chamber {

class RenderTools {
 public:
  // Tools are looked for in PATH, then in tools/bin of the cache. Also removes what a killed process left behind.
  [[nodiscard]] static Result<std::unique_ptr<RenderTools>> open(servers::Surroundings surroundings);

  RenderTools(servers::Surroundings surroundings, std::filesystem::path scratch, Fd lock);
  ~RenderTools();
  RenderTools(const RenderTools&) = delete;
  RenderTools& operator=(const RenderTools&) = delete;

  [[nodiscard]] kubernetes::Renderer& renderer() { return renderer_; }

 private:
  [[nodiscard]] Result<std::string> output_of(const kubernetes::Command& command) const;

  servers::Surroundings surroundings_;
  Fd lock_;  // of the temporary directory
  kubernetes::Renderer renderer_;
};

}  // namespace chamber
