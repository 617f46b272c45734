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

struct RunEvidence;

enum class OutagePhase : std::uint8_t {
  kFault,
  kDetection,
  kRestart,
  kElection,
  kFailover,
  kRouting,
  kClient,
  kUnattributed
};
[[nodiscard]] std::string_view to_string(OutagePhase phase);

struct OutagePart {
  OutagePhase phase = OutagePhase::kUnattributed;
  double start_s = 0;  // on the run's clock
  double end_s = 0;
  std::string evidence = {};
  std::string setting = {};  // that governs its length; may be empty
  std::string value = {};    // of that setting; may be empty

  [[nodiscard]] double length_s() const { return end_s - start_s; }
};

class OutageSplitter {
 public:
  // The history must outlive this. If the run directory cannot be read, every outage is unattributed and says why.
  OutageSplitter(const std::filesystem::path& folder, const History& history);

  // In order and without gaps, so the parts add up to the outage.
  [[nodiscard]] std::vector<OutagePart> split(const std::string& workload, double start_s, double end_s) const;

 private:
  const History& history_;
  std::shared_ptr<const RunEvidence> run_;
  std::string problem_;  // why run_ is null
};

[[nodiscard]] document::Shape<OutagePart> outage_part_shape();
// "detection 7.20 s, election 1.10 s, routing 200 ms". Empty if nothing is attributed.
[[nodiscard]] std::string parts_text(const std::vector<OutagePart>& parts);
// A sentence that names the setting behind the longest part. Empty if it has none.
[[nodiscard]] std::string parts_advice(const std::vector<OutagePart>& parts);

}  // namespace chamber
