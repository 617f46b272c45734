// The fault `upgrade`: nodes go on with another version of their server.
#pragma once

#include <memory>

#include "chaos/faults/node_fault.h"

namespace chamber {

// What `upgrade` does, and who knows the server that it does it to.
struct Upgrade {
  std::string to;       // "1.21.1"
  std::string program;  // that has this version, as nodes see it
  bool all_at_once = false;
  bool graceful = true;                             // servers are asked to end, not killed
  bool goes_back = false;                           // at the fault's end
  std::function<Result<void>()> prepare = nullptr;  // before the first node is exchanged; null: nothing is needed
  std::function<Result<std::string>(const std::string& node)> version = nullptr;  // as the server says
  std::function<Result<void>(const std::string& node)> recover = nullptr;         // returns when it does its work again
};

// The targets are upgraded in their order.
MadeAction make_upgrade(const ActionRequest& request, Substrate& substrate, Upgrade upgrade);

}  // namespace chamber
