// A partial outage, in which only a share of the requests fails. It is found by counting requests and not seconds, so
// that its length does not depend on the rate of the load.
//
//     requests   ....x..x......xx.....x...x.......x..x...........      ...xxxxxxxx......xxxxxxxx...x......
//     episode        [---------------------------------]                  none: two complete outages and a stray error
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace chamber {

enum class RequestFate : std::uint8_t {
  kServed,
  kStartsBurst,  // the first of a few failures of its kind in a row
  kFailed,       // one of the others, or of so many that they are an outage by themselves
};

// The bursts that an episode needs. Complete outages can belong to it, but do not make one.
inline constexpr std::size_t kLeastBursts = 7;

// Its members are positions among the requests, or counts of them.
struct FailureEpisode {
  std::size_t first = 0;  // failure
  std::size_t last = 0;
  std::size_t failed = 0;
  std::size_t bursts = 0;
  std::size_t usual_gap = 0;  // the served requests between two runs, on average
};

// The stretches in which failures keep coming at a steady rate that is clearly above `tolerated`, in no order.
[[nodiscard]] std::vector<FailureEpisode> failure_episodes(std::span<const RequestFate> requests, double tolerated);

}  // namespace chamber
