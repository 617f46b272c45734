// A team's own services on Kubernetes: the images that a cluster needs, and the pods that a platform must have.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "fixtures/kubernetes/discovery/inventory.h"
#include "fixtures/service/file/service_file.h"
#include "harness/cell/found.h"
#include "harness/cell/stack.h"

namespace chamber {

// Those of the stack's services that chamber runs itself. kInput with the position in the service's file when Docker
// lacks an image, or when a service has only `pods` and there is no platform.
[[nodiscard]] Result<std::vector<std::string>> images_of_services(const Stack& stack, bool on_platform);

using PodServices = std::vector<service::ServiceFile>;

// The services that have `pods`: all that are in use, or those of a stack.
[[nodiscard]] PodServices pod_services();
[[nodiscard]] PodServices pod_services(const Stack& stack);

// Adds those that have pods in the inventory.
void add_found_services(const PodServices& services, const kubernetes::Inventory& inventory,
                        std::vector<FoundComponent>& components);

// kInput with the position of `pods` for the first service that was not found.
Result<void> require_found(const PodServices& services, const std::vector<FoundComponent>& components,
                           const std::string& platform_file);

}  // namespace chamber
