#include "harness/session/attach/stop_conditions.h"

#include <gmock/gmock.h>
#include <sys/socket.h>

#include <atomic>

#include "harness/base/eventually.h"
#include "harness/session/attach/line_channel.h"

namespace chamber {
namespace {

TEST(StopConditions, ARunStopsOnlyWhenAConditionHoldsLongEnough) {
  const std::stop_source run;
  StopConditions conditions(run, std::chrono::milliseconds(1));
  std::atomic<int> asked = 0;
  const auto flapping = [&]() -> Result<void> {
    return asked++ % 2 == 0 ? Result<void>() : fail(ErrorKind::kUnavailable, "flaps");
  };
  ASSERT_TRUE(conditions.watch(flapping, std::chrono::seconds(30)));
  const auto later = [&]() -> Result<void> {
    return asked < 20 ? Result<void>() : fail(ErrorKind::kUnavailable, "down");
  };
  ASSERT_TRUE(conditions.watch(later));
  EXPECT_FALSE(sleep_until(now() + std::chrono::seconds(20), run.get_token()));
  conditions.stop("a second reason");
  conditions.end();
  EXPECT_EQ(conditions.why_stopped(), "down");
  EXPECT_FALSE(conditions.watch(later)) << "one that is met at once is returned";
}

// A frozen command must not hold up the thread that undoes a fault.
TEST(LineChannel, CarriesLongMessagesAndGivesUpOnAPeerThatDoesNotRead) {
  std::array<int, 2> ends{};
  ASSERT_EQ(socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), 0);
  LineChannel one(Fd(dup(ends[0])), Fd(ends[0]));
  LineChannel other(Fd(dup(ends[1])), Fd(ends[1]));
  const nlohmann::json message{{"text", std::string(std::size_t{1} << 20, '\n')}};
  const Deadline deadline = Deadline::in(std::chrono::seconds(30));
  std::jthread sender([&] { EXPECT_TRUE(one.send(message, deadline)); });
  EXPECT_TRUE(other.receive(deadline).value() == message);
  sender.join();
  EXPECT_FALSE(one.send(message, Deadline::in(std::chrono::milliseconds(20))));
  EXPECT_FALSE(one.send({{"beat", true}}, deadline)) << "half a line has left";
}

}  // namespace
}  // namespace chamber
