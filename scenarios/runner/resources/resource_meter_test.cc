#include "scenarios/runner/resources/resource_meter.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <ctime>
#include <filesystem>
#include <fstream>

#include "scenarios/runner/resources/resource_watch.h"

namespace chamber {
namespace {

// This process is the node "shop-0", with the children that it has.
class ResourceMeterTest : public testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove(log_); }

  MeteredCell cell() {
    return {.logs = {{"shop-0", {log_}}, {"shop-1", {}}},
            .processes = [this] { return processes_; },
            .processes_of =
                [this](const std::string& node) {
                  ++questions_;
                  return node == "shop-0" ? std::vector{getpid()} : std::vector<pid_t>();
                }};
  }

  // It has used 0.3 s of CPU and stopped itself.
  static pid_t busy_child() {
    const pid_t child = fork();
    if (child == 0) {
      while (clock() < CLOCKS_PER_SEC * 3 / 10) continue;
      _exit(raise(SIGSTOP));
    }
    waitpid(child, nullptr, WUNTRACED);
    return child;
  }

  static void end_child(pid_t child) {
    kill(child, SIGKILL);
    waitpid(child, nullptr, 0);
  }

  static double used(const ResourceSample& sample, Resource resource) {
    const double amount = sample.amount("shop-0", resource).value_or(-1);
    return kind_of(resource).is_rate ? amount * seconds(sample.to - sample.from) : amount;
  }

  std::string log_ = testing::TempDir() + "resource-meter-" + std::to_string(getpid());
  std::vector<pid_t> processes_{getpid()};
  int questions_ = 0;
};

TEST_F(ResourceMeterTest, CountsAChildOnceWhetherItWasSeenOrNot) {
  ResourceMeter meter(cell());
  const pid_t child = busy_child();
  ASSERT_GT(child, 0);
  processes_.push_back(child);
  EXPECT_NEAR(used(meter.sample(), Resource::kCpu), 0.3, 0.1);
  end_child(child);
  EXPECT_NEAR(used(meter.sample(), Resource::kCpu), 0, 0.1);
  const pid_t unseen = busy_child();
  ASSERT_GT(unseen, 0);
  end_child(unseen);
  EXPECT_NEAR(used(meter.sample(), Resource::kCpu), 0.3, 0.1);
}

TEST_F(ResourceMeterTest, SeesNewFilesMemoryAndLogLines) {
  std::ofstream(log_) << "from before the load\n";
  ResourceMeter meter(cell());
  const ResourceSample before = meter.sample();
  std::ofstream log(log_, std::ios::app);
  log << "one\ntwo\nthree" << std::flush;
  const std::string memory(std::size_t{64} << 20U, 'x');
  const ResourceSample after = meter.sample();
  EXPECT_EQ(used(before, Resource::kLogLines), 0);
  EXPECT_NEAR(used(after, Resource::kLogLines), 2, 1e-6);
  EXPECT_EQ(used(after, Resource::kOpenFiles), used(before, Resource::kOpenFiles) + 1);
  EXPECT_GT(used(after, Resource::kMemory), used(before, Resource::kMemory) + 48) << memory.size();
  EXPECT_EQ(after.amount("shop-1", Resource::kMemory), 0) << "a node that is down uses nothing";
  EXPECT_EQ(questions_, 2) << "each node is asked once";
}

TEST(ResourceInterval, KeepsTheSamplesOfALongRunBounded) {
  EXPECT_EQ(resource_interval(std::chrono::minutes(45)), std::chrono::seconds(1));
  EXPECT_EQ(resource_interval(std::chrono::hours(8)), std::chrono::seconds(4));
}

}  // namespace
}  // namespace chamber
