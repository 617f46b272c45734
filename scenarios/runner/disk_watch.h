// Looks how much the disks of nodes hold, for the check disk_use.
#pragma once

#include <string_view>
#include <thread>
#include <vector>

#include "harness/cell/substrate.h"
#include "harness/check/service/disk_use.h"
#include "harness/history/recorder.h"
#include "scenarios/language/plan.h"

namespace chamber {

class DiskWatch {
 public:
  // Of the nodes of each component that a check of the plan asks for; where none does it does nothing.
  DiskWatch(Substrate& substrate, Recorder& recorder, const language::Plan& plan);
  // Looks a last time.
  void finish();

 private:
  void look();

  Substrate& substrate_;
  Recorder& recorder_;
  std::vector<NodeSpec> nodes_;
  std::jthread thread_;
};

// What `du --block-size=1 --max-depth=2 FOLDER` says: the folder itself, and the largest of those two below it, or of
// those right below it where there is none.
[[nodiscard]] DiskReading read_disk_use(std::string_view output, std::string_view folder);

}  // namespace chamber
