#include "reports/run/stand_in.h"

namespace chamber {

std::string source_of_stand_in(const RunRecord& record, const std::string& component) {
  for (const auto& engine : record.engines) {
    if (engine.component == component && engine.engine == kStandIn) return engine.source;
  }
  return "";
}

}  // namespace chamber
