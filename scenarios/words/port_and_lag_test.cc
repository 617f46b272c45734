// What a scenario may write for a fault on one port, and for the check of replication lag.
#include <gmock/gmock.h>

#include "scenarios/language/plan.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

Result<Plan> port_plan(const std::vector<std::string>& overrides) {
  return make_plan({.file = "scenarios/failover/patroni-api-cut-off.yaml", .overrides = overrides},
                   standard_vocabulary());
}

std::string port_refusal(const std::vector<std::string>& overrides) {
  const auto plan = port_plan(overrides);
  return plan ? "accepted" : plan.error().message();
}

TEST(FaultPort, IsANameOrANumberOfEitherEnd) {
  EXPECT_EQ(port_refusal({"faults[0].port=5432"}), "accepted");
  EXPECT_EQ(port_refusal({"faults[0].port=client", "faults[0].to=dcs.all"}), "accepted");
  for (const char* const port : {"client", "8009", "0", "-1", "73544", "8008x"})
    EXPECT_THAT(port_refusal({std::string("faults[0].port=") + port}),
                testing::HasSubstr("one of patroni (8008), sql (5432)"))
        << port;
  EXPECT_THAT(
      port_refusal({"stack.pooler=1", "faults[0]={at: 1s, do: partition, target: dcs.all, port: sql, for: 2s}"}),
      testing::HasSubstr("can be 5432 or 6432"));
}

TEST(ReplicationLagWord, RefusesWhatItCannotMeasure) {
  for (const auto& [check, message] :
       std::map<std::string, std::string>{{"loadbalancer, at_most: 2s", "report no log position"},
                                          {"dcs, at_most: 2s", "at least 2 nodes"},
                                          {"postgres, at_most: 50ms", "1s or more"},
                                          {"postgres, at_most: 1h", "raise `duration`"}}) {
    EXPECT_THAT(port_refusal({"stack.dcs=1", "checks[0]={replication_lag: " + check + "}"}),
                testing::HasSubstr(message));
  }
}

}  // namespace
}  // namespace chamber::language
