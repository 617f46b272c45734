// Looks which alerts there are, for the check alerted and for the report's time axis.
#pragma once

#include <map>
#include <string>
#include <thread>
#include <vector>

#include "fixtures/platform/platform.h"
#include "harness/history/recorder.h"

namespace chamber {

class AlertWatch {
 public:
  // Where the cell has no metrics it does nothing.
  AlertWatch(Platform& platform, Recorder& recorder);
  // Looks a last time.
  void finish();

 private:
  bool look();

  AlertSource* source_;  // null when the stack has no monitoring
  Recorder& recorder_;
  bool is_readable_ = true;
  std::map<std::string, std::vector<std::string>> last_;
  std::jthread thread_;
};

}  // namespace chamber
