// With real servers, each setting lengthens the part of an outage that the report names it for.
#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

class OutagePartsAtNight : public ProjectTest {
 protected:
  using Lengths = std::map<std::string, double>;
  static constexpr double kUsualRoutingS = 0.6;  // twice the default check_every

  // Summed over the run's outages.
  Lengths parts_of(const std::string& scenario, const std::vector<std::string>& arguments = {}) {
    const Ended ended = run(scenario, arguments);
    const nlohmann::json outages =
        json_of(last_run() / "result.json").at("observed").at("workloads").at(0).at("outages");
    EXPECT_FALSE(outages.empty()) << ended.out << ended.err;
    Lengths lengths;
    for (const nlohmann::json& outage : outages) {
      double sum = 0;
      for (const nlohmann::json& part : outage.at("parts")) {
        lengths[part.at("part").get<std::string>()] += part.at("length_s").get<double>();
        sum += part.at("length_s").get<double>();
      }
      EXPECT_NEAR(sum, outage.at("length_s").get<double>(), 1e-6);
    }
    return lengths;
  }

  void expect_longer(Lengths before, Lengths after, const std::string& part, const std::string& setting) {
    SCOPED_TRACE(testing::PrintToString(before) + " became " + testing::PrintToString(after));
    EXPECT_GT(after[part], before[part] + 5);
    for (const char* other : {"detection", "election", "setup", "routing", "client", "unattributed"}) {
      EXPECT_TRUE(other == part || after[other] < before[other] + 3) << other;
    }
    EXPECT_THAT(chamber({"check", last_run()}).out, testing::ContainsRegex(setting));
  }
};

TEST_F(OutagePartsAtNight, ALongerTtlLengthensDetection) {
  add_scenario("killed", R"(
stack: {postgres: {nodes: 2, ttl: 20s}, dcs: 1, loadbalancer: 1}
load: [{workload: postgres.append, rate: 20/s, timeout: 2s}]
faults: [{at: 2s, do: kill, target: postgres.primary, for: 25s}]
duration: 28s
checks: [{roles_changed: postgres.primary}]
)");
  Lengths usual = parts_of("killed");
  EXPECT_LT(usual["routing"], kUsualRoutingS);
  const Lengths longer =
      parts_of("killed", {"--set", "stack.postgres.ttl=28s", "--set", "faults[0].for=33s", "--set", "duration=36s"});
  expect_longer(usual, longer, "detection", "stack.postgres.ttl[[:space:]]+[(]28s[)]");
}

// One switchover could end just before a health check, so there are three.
TEST_F(OutagePartsAtNight, ASlowerHealthCheckLengthensRouting) {
  add_scenario("switched", R"(
stack: {postgres: 2, dcs: 1, loadbalancer: {nodes: 1, check_every: 10s}}
load: [{workload: postgres.append, rate: 20/s, timeout: 2s}]
faults:
  - {at: 3s, do: postgres.switchover}
  - {at: 20s, do: postgres.switchover}
  - {at: 37s, do: postgres.switchover}
duration: 50s
checks: [{roles_changed: postgres.primary}]
)");
  Lengths slow = parts_of("switched");
  SCOPED_TRACE(testing::PrintToString(slow));
  EXPECT_GT(slow["routing"], 3 * kUsualRoutingS);
  EXPECT_LT(slow["detection"] + slow["client"], slow["routing"]);
  EXPECT_THAT(text_of(last_run() / "result.json"), testing::HasSubstr("stack.loadbalancer.check_every"));
}

TEST_F(OutagePartsAtNight, AClientWithoutATimeoutLengthensItsOwnRecovery) {
  copy_in("fixtures/service/drivers");
  const Lengths usual = parts_of("pool-survives-lost-host");
  expect_longer(usual, parts_of("pool-survives-lost-host", {"--set", "stack.pool.tcp_timeout=0"}), "client", "pool's");
}

}  // namespace
}  // namespace chamber::test
