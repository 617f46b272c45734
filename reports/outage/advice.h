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
  std::string setting = {};            // that they change
  double share_left = 0;               // a timer's new value divided by its old one; 0 if unknown
  bool lacked_api = false;             // of the longest part
};

[[nodiscard]] OutageAdvice outage_advice(const Report& report, const OutageSpan& outage);

// An optimistic estimate of any outage's length after the advice is followed.
[[nodiscard]] double length_after_s(const OutageAdvice& advice, const OutageSpan& outage);

}  // namespace chamber
