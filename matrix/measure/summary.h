// Downtime and data loss over the repeats of a matrix. Runs of different setups are never combined.
#pragma once

#include "matrix/measure/comparison.h"
#include "matrix/result.h"

namespace chamber::matrix {

struct MeasuredRun {
  std::string id;  // of its case
  bool inconclusive = false;
  Downtime downtime;
  std::string link = {};     // to its report; not in the JSON
  std::string machine = {};  // likewise
};

// One setup of a scenario.
struct VariantSummary {
  std::string label;                   // the values in which it differs from the others: "stack.postgres.ttl=20s"
  std::vector<MeasuredRun> runs = {};  // every attempt that has a figure; without any, the figures below mean nothing
  std::size_t without_figure = 0;      // errors, and cases that were not run
  std::size_t inconclusive = 0;
  std::size_t never_ended = 0;  // these count with the time until the load ended
  std::size_t met_limit = 0;
  double median_s = 0;
  std::optional<Interval> interval = {};  // of the median, at 95 %
  double best_s = 0;
  double worst_s = 0;
  std::optional<double> limit_s = {};
  std::vector<DowntimePart> parts = {};             // the median of each
  std::uint64_t lost_writes = 0;                    // in all runs together
  std::size_t loss_checked = 0;                     // runs
  std::optional<SampleComparison> comparison = {};  // with the first variant
  bool on_other_machines = false;                   // than the first variant
};

struct DowntimeSummary {
  std::string scenario;
  std::string workload;
  std::vector<VariantSummary> variants = {};
};

// For each workload of the scenarios that had a fault, an outage or a loss. Those that lost writes come first.
[[nodiscard]] std::vector<DowntimeSummary> summarize_downtime(const MatrixResult& result);

[[nodiscard]] document::Shape<DowntimeSummary> downtime_summary_shape();

}  // namespace chamber::matrix
