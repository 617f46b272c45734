// What the faults of this directory share.
#pragma once

#include <fmt/ranges.h>

#include <memory>
#include <utility>
#include <vector>

#include "chaos/faults/host_scope.h"
#include "fixtures/platform/definition.h"
#include "fixtures/platform/platform.h"
#include "fixtures/platform/spec_parts.h"

namespace chamber {

class NodeFault : public Fault {
 public:
  NodeFault(ActionRequest request, Substrate& substrate) : request_(std::move(request)), substrate_(substrate) {}
  [[nodiscard]] std::string describe() const override {
    return fmt::format("{} {}{}{}", request_.name, fmt::join(request_.targets, ", "),
                       direction() == "both" ? "" : " (" + direction() + ")",
                       has_zone_scope(request_) ? kZoneSuffix : "");
  }

 protected:
  [[nodiscard]] std::string direction() const { return request_.get_or<std::string>("direction", "both"); }
  // Empty for all of the node.
  [[nodiscard]] std::string program() const { return request_.get_or<std::string>("program", ""); }

  ActionRequest request_;
  Substrate& substrate_;
};

// `part` is one of the optional parts of a substrate.
inline Result<void> require_part(const void* part, const ActionRequest& request, const Substrate& substrate) {
  if (part != nullptr) return {};
  return fail(ErrorKind::kHarness, "substrate {} cannot inject '{}'", substrate.name(), request.name);
}

// The factory of a fault that needs nothing but these parts of the substrate, such as &Substrate::dns.
template <typename T, auto... kParts>
MadeAction on_substrate(const ActionRequest& request, Platform& platform) {
  Substrate& substrate = platform.substrate();
  for (const void* part : std::vector<const void*>{(substrate.*kParts)()...})
    CHAMBER_CHECK(require_part(part, request, substrate));
  return std::make_unique<T>(request, substrate);
}

[[nodiscard]] std::vector<ActionDefinition> process_faults();
[[nodiscard]] std::vector<ActionDefinition> disk_faults();
[[nodiscard]] std::vector<ActionDefinition> name_faults();
[[nodiscard]] std::vector<ActionDefinition> memory_faults();
[[nodiscard]] std::vector<ActionDefinition> clock_faults();
[[nodiscard]] std::vector<ActionDefinition> upgrade_faults();
[[nodiscard]] std::vector<ActionDefinition> link_faults();
[[nodiscard]] std::vector<ActionDefinition> pod_faults();
[[nodiscard]] std::vector<ActionDefinition> host_faults();
[[nodiscard]] std::vector<ActionDefinition> host_link_faults();
[[nodiscard]] std::vector<ActionDefinition> wipe_faults();

}  // namespace chamber
