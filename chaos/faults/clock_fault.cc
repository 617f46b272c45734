#include "chaos/faults/clock_fault.h"

#include <algorithm>
#include <chrono>

#include "harness/base/eventually.h"

namespace chamber {
namespace {

using std::chrono::milliseconds;

constexpr Duration kSaid = std::chrono::seconds(10);
// Servers say whole seconds: less could be none.
constexpr Duration kLeastTold = std::chrono::seconds(3);
constexpr Duration kOneSecond = std::chrono::seconds(1);

Duration since_1970() {
  return std::chrono::system_clock::now().time_since_epoch();
}

class ClockFault final : public Fault {
 public:
  ClockFault(FaultRequest request, Substrate& substrate) : request_(std::move(request)), substrate_(substrate) {}

  [[nodiscard]] std::string describe() const override {
    return fmt::format("{} {}", request_.kind, fmt::join(request_.targets, ", "));
  }

  Result<void> apply() override {
    began_ = now();
    for (const std::string& node : request_.targets) {
      CHAMBER_CHECK(substrate_.clocks()->skew_clock(node, request_.time.skew, request_.time_to_live));
    }
    return {};
  }

  Result<std::string> prove(const std::stop_token& stop) override {
    std::string proof;
    for (const std::string& node : request_.targets) {
      const Wait wait{.what = node + " to say another time",
                      .deadline = Deadline::in(std::min<Duration>(kSaid, request_.time_to_live)),
                      .stop = stop,
                      .pause_longest = milliseconds(100)};
      CHAMBER_CHECK(eventually(wait, [&]() -> Result<void> {
        const Duration off = CHAMBER_TRY(says(node));
        proof += fmt::format("{}{} says that it is {} {} than it is", proof.empty() ? "" : "; ", node,
                             human(std::max(off, -off)), off.count() < 0 ? "earlier" : "later");
        return {};
      }));
    }
    return proof;
  }

  Result<void> undo() override {
    for (const std::string& node : request_.targets) CHAMBER_CHECK(substrate_.clocks()->restore_clock(node));
    return {};
  }

 private:
  // How far off the time is that its server says, when that is as far as it should be.
  Result<Duration> says(const std::string& node) {
    const Duration asked = since_1970();
    const Duration said = std::chrono::seconds(CHAMBER_TRY(request_.time.of(node)));
    const Duration answered = since_1970();
    const Duration meant = request_.time.skew.after(now() - began_);
    const Duration off = said - answered;
    if (std::max(meant, -meant) < kLeastTold) return fail(ErrorKind::kUnavailable, "it is not far off yet");
    if (said + kOneSecond >= asked + meant - kOneSecond && said <= answered + meant + kOneSecond) return off;
    return fail(ErrorKind::kUnavailable, "its time is {} s off, and not {} s", off / kOneSecond, meant / kOneSecond);
  }

  FaultRequest request_;
  Substrate& substrate_;
  Instant began_;
};

}  // namespace

Result<std::unique_ptr<Fault>> make_clock_fault(const FaultRequest& request, Substrate& substrate) {
  if (!request.time.of) return fail(ErrorKind::kHarness, "a wrong time without who says it");
  if (substrate.clocks() == nullptr)
    return fail(ErrorKind::kHarness, "substrate {} cannot inject clock skew", substrate.name());
  return std::make_unique<ClockFault>(request, substrate);
}

}  // namespace chamber
