// The platform inside a cell, and the commands of cell_host.h that work on it.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <stop_token>

#include "harness/session/drivers/driver.h"
#include "scenarios/runner/runner.h"

namespace chamber {

class HostedCell {
 public:
  // Sends an event to whoever gave the command.
  using Tell = std::function<void(const nlohmann::json&)>;

  HostedCell(const SubstrateDriver& driver, HostResources resources)
      : driver_(driver), resources_(std::move(resources)) {}

  [[nodiscard]] const std::filesystem::path& path() const { return resources_.folder.path(); }
  // Any thread. Returns the answer.
  Result<nlohmann::json> carry_out(const Tell& tell, const Message& message, const std::stop_token& stop);
  // Any thread, while a run is under way.
  void abort_commands();
  // At the end of a kept cell's time.
  void expire();

 private:
  Result<nlohmann::json> open(const Message& message);
  Result<nlohmann::json> close(const nlohmann::json& request);
  Result<nlohmann::json> up(const Tell& tell, const nlohmann::json& request, const std::stop_token& stop);
  Result<nlohmann::json> run_scenario(const Tell& tell, const Message& message, const std::stop_token& stop);
  Result<RunOutcome> captured(const nlohmann::json& request, const std::filesystem::path& folder,
                              const std::function<Result<RunOutcome>()>& run);
  Result<nlohmann::json> status();
  Result<nlohmann::json> exec(const Message& message);
  Result<nlohmann::json> down();

  const SubstrateDriver& driver_;
  HostResources resources_;
  std::unique_ptr<Substrate> substrate_;
  std::unique_ptr<Platform> platform_;
  std::shared_ptr<CellMemory> memory_ = std::make_shared<CellMemory>();
  bool has_team_platform_ = false;
  std::mutex changing_;  // one bring-up or run at a time
};

}  // namespace chamber
