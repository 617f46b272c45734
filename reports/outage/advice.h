// The cause of an outage, and the next step against it.
#pragma once

#include <string>
#include <vector>

namespace chamber {

struct OutageSpan;
struct Report;

// Each member may be empty.
struct OutageAdvice {
  std::string cause;                   // one or two sentences on the longest part
  std::string next;                    // a sentence
  std::vector<std::string> overrides;  // for --set, such as "stack.postgres.ttl=20s"; they are valid together
};

[[nodiscard]] OutageAdvice outage_advice(const Report& report, const OutageSpan& outage);

}  // namespace chamber
