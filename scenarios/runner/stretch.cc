#include "scenarios/runner/stretch.h"

#include <cmath>

namespace chamber {

language::Plan stretched(language::Plan plan, double times, const std::string& why) {
  const auto stretch_value = [&](Duration& time, document::Source& source) {
    const double millis = std::round(seconds(time) * times * 1000);  // as people write them
    time = std::chrono::milliseconds(static_cast<std::int64_t>(millis));
    source = document::Source::said(fmt::format("{} × {:.1f}: {}", source.text(), times, why));
  };
  const auto stretch = [&](document::Located<Duration>& time) { stretch_value(time.value, time.source); };
  for (language::FaultEntry& fault : plan.faults) {
    stretch(fault.at);
    if (fault.length) stretch(*fault.length);
  }
  stretch(plan.duration);
  for (language::CheckEntry& check : plan.checks) {
    for (auto& [name, parameter] : check.parameters.all()) {
      auto* const limit = std::get_if<language::Budget>(&parameter.value);
      if (limit != nullptr && limit->name.empty()) stretch_value(limit->fixed, parameter.source);
    }
  }
  return plan;
}

}  // namespace chamber
