// The longest part of an outage, and a change of the setting that it depends on.
#pragma once

#include <string>
#include <vector>

namespace chamber {

struct OutageSpan;

// Each member may be empty.
struct OutageAdvice {
  std::string cause;                   // one or two sentences on the longest part
  std::string next;                    // a sentence
  std::vector<std::string> overrides;  // for --set, such as "stack.postgres.ttl=20s"; they are valid together
  bool lacked_api = false;             // of the longest part
  std::string setting = {};            // the short form of `cause`; empty if no setting governs that part
};

[[nodiscard]] OutageAdvice outage_advice(const OutageSpan& outage);

}  // namespace chamber
