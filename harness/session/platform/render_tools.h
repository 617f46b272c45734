// Runs helm, kustomize and the other tools that render a platform, in a temporary directory and without a kubeconfig.
#pragma once

#include <memory>

#include "fixtures/kubernetes/sources/renderer.h"
#include "fixtures/servers/surroundings.h"
#include "harness/base/fd.h"
#include "harness/session/platform/upstream_renderer.h"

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
  [[nodiscard]] SpawnOptions tool_options(const std::filesystem::path& directory) const;

  servers::Surroundings surroundings_;
  Fd lock_;  // of the temporary directory
  kubernetes::Renderer renderer_;
  std::optional<UpstreamRenderer> upstream_;
};

}  // namespace chamber
