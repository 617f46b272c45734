#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>

#include "harness/base/eventually.h"
#include "harness/base/test_capability.h"
#include "harness/base/test_deadline.h"
#include "harness/process/memory_group.h"
#include "harness/process/process.h"

namespace chamber {
namespace {

constexpr std::uint64_t kMiB = 1U << 20U;

class MemoryGroupTest : public testing::Test {
 protected:
  void SetUp() override {
    if (const auto possible = memory_groups_possible(); !possible) CHAMBER_LACKS(possible.error().message());
    auto made = MemoryGroup::create(name_);
    ASSERT_TRUE(made) << made.error().message();
    group_ = std::move(*made);
  }
  void TearDown() override {
    group_ = nullptr;
    const auto removed = remove_memory_group(name_);
    EXPECT_TRUE(removed) << removed.error().message();
  }
  // How a program ends that keeps so many MiB.
  std::string keeping(std::uint64_t mebibytes) {
    const std::string bytes = std::to_string(mebibytes * kMiB);
    SpawnOptions options;
    options.arguments = {"/bin/sh", "-c", "head -c " + bytes + " /dev/zero | tail -c " + bytes + " >/dev/null"};
    options.environment = {{"PATH", "/usr/bin:/bin"}};
    options.memory_group = group_->door();
    const auto done = run_program(options, "", soon());
    return done ? to_string(done->status) : done.error().message();
  }

  const std::string name_ = "chamber-itest-" + std::to_string(getpid());
  std::unique_ptr<MemoryGroup> group_;
};

TEST_F(MemoryGroupTest, ItsRemovalWaitsForTheLastProcess) {
  SpawnOptions options;
  options.arguments = {"/bin/sleep", "0.5"};
  options.memory_group = group_->door();
  const auto process = Process::spawn(options);
  ASSERT_TRUE(process) << process.error().message();
  const auto removed = remove_memory_group(name_);
  EXPECT_TRUE(removed) << removed.error().message();
}

TEST_F(MemoryGroupTest, TheKernelEndsWhoTakesMoreThanThereIs) {
  EXPECT_EQ(keeping(32), "exit code 0");
  EXPECT_EQ(*group_->ended(), 0U);
  ASSERT_TRUE(group_->limit(8 * kMiB, std::chrono::seconds(60)));
  EXPECT_EQ(keeping(32), "exit code 137");
  EXPECT_GE(*group_->ended(), 1U);
  ASSERT_TRUE(group_->free());
  EXPECT_EQ(keeping(32), "exit code 0");
}

TEST_F(MemoryGroupTest, SwapIsNoWayAroundTheLimit) {
  const auto value_in = [](const std::string& path) {
    std::string value;
    std::ifstream(path) >> value;
    return value;
  };
  // Lowered and raised: cgroup v1 refuses a memory limit above the one for memory and swap.
  for (const std::uint64_t more : {16 * kMiB, 8 * kMiB, 32 * kMiB}) {
    ASSERT_TRUE(group_->limit(more, std::chrono::seconds(60)));
  }
  const std::string version_1 = "/sys/fs/cgroup/memory/" + name_ + "/memory.";
  if (value_in(version_1 + "limit_in_bytes").empty()) {
    const std::string swap = value_in("/sys/fs/cgroup/" + name_ + "/memory.swap.max");
    if (swap.empty()) GTEST_SKIP() << "this kernel has no swap accounting";
    EXPECT_EQ(swap, "0");
    return;
  }
  EXPECT_EQ(value_in(version_1 + "swappiness"), "0");
  if (const std::string with_swap = value_in(version_1 + "memsw.limit_in_bytes"); !with_swap.empty()) {
    EXPECT_EQ(with_swap, value_in(version_1 + "limit_in_bytes"));
  }
}

TEST_F(MemoryGroupTest, ALimitEndsByItself) {
  ASSERT_TRUE(group_->limit(8 * kMiB, std::chrono::milliseconds(300)));
  const auto freed = eventually({"the limit to end", soon()}, [&]() -> Result<void> {
    const std::string how = keeping(32);
    if (how == "exit code 0") return {};
    return fail(ErrorKind::kUnavailable, "{}", how);
  });
  EXPECT_TRUE(freed) << freed.error().message();
  EXPECT_TRUE(group_->free()) << "it had ended";
}

}  // namespace
}  // namespace chamber
