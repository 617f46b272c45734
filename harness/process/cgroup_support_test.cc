#include "harness/process/cgroup_support.h"

#include <gmock/gmock.h>

#include "harness/process/test_tree.h"

namespace chamber {
namespace {

std::string why_no_limit(const std::map<std::string, std::string>& files, bool has_swap) {
  const auto possible = check_memory_controller(TestTree(files).root(), has_swap);
  return possible ? "" : possible.error().message();
}

TEST(CgroupSupport, RefusesAContainersOwnGroup) {
  EXPECT_THAT(why_no_limit(
                  {{"cgroup.controllers", "cpu memory"}, {"cgroup.subtree_control", ""}, {"memory.max", "max"}}, false),
              testing::HasSubstr("not delegated"));
}

TEST(CgroupSupport, RefusesAKernelWithoutTheController) {
  EXPECT_THAT(why_no_limit({{"cgroup.controllers", "cpu pids"}}, false), testing::HasSubstr("cgroup_enable=memory"));
}

TEST(CgroupSupport, RefusesSwapOnlyWhenAGroupCannotBeKeptFromIt) {
  std::map<std::string, std::string> host{
      {"cgroup.controllers", "cpu memory"}, {"cgroup.subtree_control", "cpu memory"}, {"init.scope/memory.max", "max"}};
  EXPECT_EQ(why_no_limit(host, false), "");
  EXPECT_THAT(why_no_limit(host, true), testing::HasSubstr("swapoff"));
  host["init.scope/memory.swap.max"] = "max";
  EXPECT_EQ(why_no_limit(host, true), "");
  EXPECT_EQ(why_no_limit({{"memory.limit_in_bytes", "0"}}, true), "") << "v1 has memory.swappiness";
}

TEST(CgroupSupport, SwitchesSwapOffInEitherVersion) {
  for (const char* name : {"memory.swap.max", "memory.swappiness"}) {
    const TestTree group({{name, "60"}, {"cgroup.procs", ""}});
    EXPECT_TRUE(forbid_swap(group.root(), true));
    EXPECT_EQ(group.first_word(name), "0");
  }
  const TestTree unaccounted({{"memory.max", "max"}, {"cgroup.procs", ""}});
  EXPECT_TRUE(forbid_swap(unaccounted.root(), false));
  EXPECT_FALSE(forbid_swap(unaccounted.root(), true));
}

}  // namespace
}  // namespace chamber
