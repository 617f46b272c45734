// The process chamber-render (fixtures/kubernetes/sources/upstream), which starts at the first call. One thread.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>

#include "fixtures/servers/surroundings.h"
#include "harness/base/fd.h"
#include "harness/process/process.h"

namespace chamber {

class UpstreamRenderer {
 public:
  // `options` has its environment and its directory, where its log is kept.
  UpstreamRenderer(servers::Surroundings surroundings, SpawnOptions options)
      : surroundings_(std::move(surroundings)), options_(std::move(options)) {}
  ~UpstreamRenderer() { stop(); }
  UpstreamRenderer(const UpstreamRenderer&) = delete;
  UpstreamRenderer& operator=(const UpstreamRenderer&) = delete;

  // kInput with the library's message. If a call ends the process, the next starts another.
  [[nodiscard]] Result<nlohmann::json> call(const std::string& operation, const nlohmann::json& input);

 private:
  Result<void> start();
  void stop();
  [[nodiscard]] Result<std::string> exchange(std::string_view request) const;
  [[nodiscard]] std::filesystem::path log_file() const { return options_.working_directory / "renderer.log"; }

  servers::Surroundings surroundings_;
  SpawnOptions options_;
  std::optional<Result<std::filesystem::path>> program_;  // a failed build is not repeated
  std::optional<Process> process_;
  Fd socket_;
};

}  // namespace chamber
