// Violations are the failures that a retry cannot undo. A slow answer may come from a slow machine, and a second
// attempt can show that. A lost write, a corrupt object or a node that never came back counts whatever the next attempt
// does.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace chamber {
struct Downtime;
}  // namespace chamber

namespace chamber::matrix {

struct Attempt;

// True when an operation with this class of error, such as "torn object", returned corrupt data.
[[nodiscard]] bool is_corruption(std::string_view error);

// Finds the violation of a stored attempt from its reason, "CHECK WORKLOAD: finding", and its evidence.
[[nodiscard]] std::vector<std::string> violations_in(std::string_view why,
                                                     const std::vector<std::string>& evidence = {});

// Also if no check counted them.
[[nodiscard]] bool has_lost_writes(const Downtime& downtime);
// Why that fails a measurement.
[[nodiscard]] std::string measured_loss_text(const Downtime& downtime);
// In a measurement any lost write is a violation, even if the run itself allowed it.
void fail_measured_loss(Attempt& attempt);

}  // namespace chamber::matrix
