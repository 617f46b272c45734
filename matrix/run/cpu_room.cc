#include "matrix/run/cpu_room.h"

#include <algorithm>

namespace chamber::matrix {
namespace {

// The use is averaged over this time, so it has the whole effect of a start only after it.
constexpr Duration kRoomWindow = std::chrono::seconds(3);

}  // namespace

void CpuRoom::note(const CpuReading& reading) {
  readings_.push_back(reading);
  while (readings_.size() > 2 && readings_[1].at + kRoomWindow <= reading.at) readings_.pop_front();
}

void CpuRoom::started(Instant at) {
  std::erase_if(starts_, [&](Instant start) { return start + kRoomWindow <= at; });
  starts_.push_back(at);
}

double CpuRoom::free_cores() const {
  if (readings_.size() < 2 || readings_.back().at <= readings_.front().at) return cpus_;
  const CpuReading& from = readings_.front();
  const CpuReading& to = readings_.back();
  const double length_s = seconds(to.at - from.at);
  const double unused = cpus_ - (to.own_s - from.own_s) / length_s;
  return from.idle_s && to.idle_s ? std::min(unused, (*to.idle_s - *from.idle_s) / length_s) : unused;
}

bool CpuRoom::has_room(Instant at, int starting) const {
  // A start-up pauses between its bursts, and a pause must not admit more of them than there are CPUs.
  if (starting >= cpus_) return false;
  const double cores_of_start = std::min(1.0, cpus_ / 2.0);
  const auto unmeasured = std::ranges::count_if(starts_, [&](Instant start) { return start + kRoomWindow > at; });
  return free_cores() >= cores_of_start * static_cast<double>(unmeasured + 1);
}

}  // namespace chamber::matrix
