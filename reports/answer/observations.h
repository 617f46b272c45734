// Sentences on what a run did and what its clients saw. Each is empty when there is nothing to say.
#pragma once

#include <string>

#include "reports/run/report.h"

namespace chamber {

// The load, the faults and the failovers.
[[nodiscard]] std::string test_sentences(const Report& report);
// Those that failed or got no answer. A conflict is an answer.
[[nodiscard]] std::uint64_t unserved_requests(const WorkloadTimeline& workload);
// It does not repeat a length that is in `told`.
[[nodiscard]] std::string downtime_sentences(const Report& report, const std::string& told);
// Only what checks have verified: "No data was lost in vault.register."
[[nodiscard]] std::string intact_data_sentences(const Report& report);

// The workload of the gravest failed check, or else the one that suffered most. Null without a workload.
[[nodiscard]] const WorkloadTimeline* leading_workload(const Report& report);

[[nodiscard]] bool is_leading_role(const std::string& role);

// "a, b and c"
[[nodiscard]] std::string spoken_list(std::vector<std::string> items);
// Joins with a space.
void add_sentence(std::string& text, const std::string& sentence);

}  // namespace chamber
