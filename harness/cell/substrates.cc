#include "harness/cell/substrates.h"

#include <algorithm>
#include <cctype>
#include <filesystem>

namespace chamber {

Capabilities SubstrateLimits::capabilities() const {
  return [this](const Requirement& requirement) {
    return has(requirement.capability) ? std::string() : lacks.at(requirement.capability);
  };
}

const std::vector<SubstrateLimits>& substrates() {
  using enum Capability;
  static const std::vector<SubstrateLimits> all{
      {kLocal, {{kPods, "nodes are no pods there; --on kind they are"}}},
      {kKind,
       {{kDnsFaults, "pods are known by the cluster's DNS, which they share with Kubernetes itself"},
        {kMemoryLimits, "how much memory a pod has is for its manifest to say"},
        {kClockSkew, "the harness writes into no process of a Kubernetes node"},
        {kUpgrades, "the image of its pods has one version of each server"},
        {kPowerLoss, "a pod's volume is a folder of the Kubernetes node, which keeps all that was written"},
        {kDiskFaults, "a pod's volume is a folder of the Kubernetes node, whose disk the whole cluster shares"},
        {kClientLinks, "the load shares its address with the Kubernetes node, whose own packets would be hurt too"},
        {kBackups, "the image of a PostgreSQL pod has no pgBackRest, and the pod may not talk to the object store"}}}};
  return all;
}

bool names_platform(std::string_view on) {
  std::string extension = std::filesystem::path(on).extension().string();
  std::ranges::transform(extension, extension.begin(), [](unsigned char c) { return std::tolower(c); });
  return extension == ".yaml" || extension == ".yml";
}

const SubstrateLimits* find_substrate(std::string_view on) {
  const auto found = std::ranges::find(substrates(), names_platform(on) ? kKind : on, &SubstrateLimits::name);
  return found == substrates().end() ? nullptr : &*found;
}

}  // namespace chamber
