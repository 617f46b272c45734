// Faults on the disks of nodes: fill_disk, stall_disk, fail_disk.
#pragma once

#include <memory>

#include "chaos/fault.h"

namespace chamber {

[[nodiscard]] bool is_disk_fault(std::string_view kind);

Result<std::unique_ptr<Fault>> make_disk_fault(const FaultRequest& request, Substrate& substrate);

}  // namespace chamber
