#include "harness/net/failed_calls.h"

#include <utility>

namespace chamber {
namespace {

thread_local FailedCalls* collecting_calls = nullptr;

}  // namespace

FailedCalls::FailedCalls() : outer_(std::exchange(collecting_calls, this)) {}

FailedCalls::~FailedCalls() {
  collecting_calls = outer_;
}

void FailedCalls::add(std::string_view request, std::string_view answer) {
  constexpr std::size_t kMostCalls = 3;
  if (collecting_calls == nullptr || collecting_calls->calls_.size() == kMostCalls) return;
  collecting_calls->calls_.push_back({std::string(request), std::string(answer)});
}

}  // namespace chamber
