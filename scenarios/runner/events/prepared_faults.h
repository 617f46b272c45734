// Keeps a network fault ready while it waits for its event. Finding an open link for its proof can take seconds.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "harness/cell/action.h"
#include "harness/cell/fault.h"

namespace chamber {

class PreparedFaults {
 public:
  // What the fault could be if its event came now.
  using Candidates = std::function<std::vector<ActionRequest>()>;
  using Make = std::function<Result<std::unique_ptr<Fault>>(const ActionRequest&)>;

  // Prepares them again and again in a thread of its own, because roles move and links close.
  PreparedFaults(Candidates candidates, Make make);
  // Ends the preparing. Null if no fault between these nodes is ready.
  [[nodiscard]] std::unique_ptr<Fault> take(const ActionRequest& request);

 private:
  using Ends = std::pair<std::vector<std::string>, std::vector<std::string>>;

  void prepare_all(const std::stop_token& stop);

  Candidates candidates_;
  Make make_;
  std::mutex mutex_;
  std::map<Ends, std::unique_ptr<Fault>> ready_;
  std::jthread thread_;  // after what it uses
};

}  // namespace chamber
