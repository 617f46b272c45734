#include "harness/load/load_end.h"

#include <mutex>
#include <utility>

namespace chamber::load {
namespace {

std::stop_source load_end_source(bool renew) {
  static std::mutex mutex;
  static std::stop_source source;
  const std::lock_guard lock(mutex);
  return renew ? std::exchange(source, {}) : source;
}

}  // namespace

std::stop_token next_load_end() {
  return load_end_source(false).get_token();
}

void announce_load_end() {
  load_end_source(true).request_stop();
}

}  // namespace chamber::load
