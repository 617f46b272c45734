#include "matrix/run/cgroup_limits.h"

#include <gmock/gmock.h>

#include "harness/process/test_tree.h"

namespace chamber::matrix {
namespace {

constexpr Machine kLargeHost{64, 100'000, 90'000};

TEST(CgroupLimits, TheTightestOfAVersion2GroupAndItsParentsCounts) {
  const TestTree tree({{"pods/cpu.max", "250000 100000"},
                       {"pods/memory.max", "max"},
                       {"pods/one/cpu.max", "max 100000"},
                       {"pods/one/memory.max", "1073741824"},
                       {"pods/one/memory.current", "524288000"},
                       {"pods/one/memory.stat", "anon 1\nactive_file 104857600\ninactive_file 314572800"}});
  EXPECT_THAT(within_cgroups(kLargeHost, "0::/pods/one\n", tree.root()), testing::FieldsAre(2, 1024, 924));
}

TEST(CgroupLimits, AVersion1ContainerHasItsGroupAtTheRoot) {
  const TestTree tree({{"cpu,cpuacct/cpu.cfs_quota_us", "50000"},
                       {"cpu,cpuacct/cpu.cfs_period_us", "100000"},
                       {"memory/memory.limit_in_bytes", "536870912"},
                       {"memory/memory.usage_in_bytes", "209715200"},
                       {"memory/memory.stat", "inactive_file 5\ntotal_inactive_file 104857600"}});
  EXPECT_THAT(within_cgroups(kLargeHost, "4:memory:/docker/a:b\n2:cpu,cpuacct:/docker/a:b\n0::/\n", tree.root()),
              testing::FieldsAre(1, 512, 412));
}

TEST(CgroupLimits, WithoutLimitsTheHostCounts) {
  const TestTree tree({{"cpu/cpu.cfs_quota_us", "-1"},
                       {"cpu/cpu.cfs_period_us", "100000"},
                       {"memory/memory.limit_in_bytes", "9223372036854771712"}});
  for (const char* membership : {"4:memory:/\n1:cpu:/\n", "", "nonsense"}) {
    EXPECT_THAT(within_cgroups(kLargeHost, membership, tree.root()), testing::FieldsAre(64, 100'000, 90'000));
  }
}

}  // namespace
}  // namespace chamber::matrix
