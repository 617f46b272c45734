// Where the time of an outage went. harness/docs/reference/outage-parts.md has the rules.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/shape.h"
#include "harness/history/history.h"

namespace chamber {

enum class OutagePhase : std::uint8_t {
  kFault,
  kDetection,
  kRestart,
  kElection,
  kLease,
  kFailover,
  kRouting,
  kClient,
  kShutdown,
  kSetup,
  kDependency,
  kUnattributed
};
[[nodiscard]] std::string_view to_string(OutagePhase phase);
// In a sentence: "client recovery".
[[nodiscard]] std::string_view phase_label(OutagePhase phase);

struct OutagePart {
  OutagePhase phase = OutagePhase::kUnattributed;
  double start_s = 0;  // on the run's clock
  double end_s = 0;
  std::string evidence = {};
  std::string setting = {};                // that governs its length; may be empty
  std::string value = {};                  // of that setting; may be empty
  std::vector<std::string> warnings = {};  // 'vault-0 logged "…"', the most telling first; only without a setting
  std::string next = {};                   // see OutageAdvice
  std::vector<std::string> overrides = {};
  bool lacked_api = false;  // a known effect of a Kubernetes API outage: api_waits.h

  [[nodiscard]] double length_s() const { return end_s - start_s; }
};

class OutageSplitter {
 public:
  // The history must outlive this. If the run directory cannot be read, every outage is unattributed and says why.
  OutageSplitter(const std::filesystem::path& folder, const History& history);

  // In order and without gaps, so the parts add up to the outage.
  [[nodiscard]] std::vector<OutagePart> split(const std::string& workload, double start_s, double end_s) const;

 private:
  struct Run;

  const History& history_;
  std::shared_ptr<const Run> run_;
  std::string problem_;  // why run_ is null
};

[[nodiscard]] document::Shape<OutagePart> outage_part_shape();
// "detection 7.20 s, election 1.10 s, routing 200 ms": the sum of each kind. Empty if nothing is attributed.
[[nodiscard]] std::string parts_text(const std::vector<OutagePart>& parts);

}  // namespace chamber
