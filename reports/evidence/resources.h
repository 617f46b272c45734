// What a report says about the resources that the nodes and chamber used.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/history/resources/samples.h"

namespace chamber {

// Why the CPUs were short.
enum class CpuShortage : std::uint8_t {
  kUnknown,        // the run has no samples
  kOtherPrograms,  // they took a fifth of the machine
  kHypervisor,     // it did so, for a tenth of the run or more
  kKubernetes,     // the load alone would have left room
  kLoad,           // it kept the machine busy without a fault
  kFaults,         // the machine was busy mostly during faults
  kBursts,         // it was idle for much of the time
};

struct ResourceReport {
  // A long run has the highest amount of each group of samples.
  using Line = std::vector<std::optional<double>>;
  std::vector<double> at_s = {};
  std::map<std::string, std::array<Line, kResourceKinds.size()>> lines = {};  // by user, then by resource

  std::vector<std::string> findings = {};  // sentences on jumps during faults and on growth, the largest first
  CpuShortage shortage = CpuShortage::kUnknown;
  std::string cpu_users = {};  // sentences on who took the CPU, and when
};

[[nodiscard]] ResourceReport resource_report(const History& history);

}  // namespace chamber
