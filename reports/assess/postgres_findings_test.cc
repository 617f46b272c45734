#include "reports/assess/postgres_findings.h"

#include <gtest/gtest.h>

namespace chamber {
namespace {

TEST(PostgresFindings, TheNumberOfClientsIsAFigureWithItsKey) {
  FailureOutcome outcome{.failure = "postgres-many-clients", .about = "Many connect."};
  outcome.findings.emplace_back(AssessFinding::Kind::kOutage, outcome.failure, "Requests were slow.");
  add_client_limits({{.clients = 500},
                     {19, ClientLimit::Next::kWaited, true, "PgBouncer", "default_pool_size", 20, "pgbouncer.ini", 7}},
                    outcome);
  ASSERT_EQ(outcome.findings.size(), 2U);
  EXPECT_EQ(outcome.findings[0].text, "Many connect. Beside the load's, at least 500 clients were connected at once.");
  EXPECT_EQ(outcome.findings[1].kind_name(), "limit");
  EXPECT_EQ(key_sentences(outcome.findings[1].cause.keys), "pgbouncer.ini:7 has `default_pool_size = 20`.");
}

TEST(PostgresFindings, APatroniThatFoundNoEtcdIsAFindingWithoutAnOutage) {
  FailureOutcome outcome{.failure = "postgres-etcd-member-lost", .about = "A member is lost."};
  add_stranded_patroni([](const std::vector<std::string>&) { return false; }, outcome);
  EXPECT_TRUE(outcome.findings.empty());
  add_stranded_patroni([](const std::vector<std::string>&) { return true; }, outcome);
  ASSERT_EQ(outcome.findings.size(), 1U);
  EXPECT_EQ(outcome.findings[0].text, "A member is lost. The restarted node stayed down until the member was back.");
}

}  // namespace
}  // namespace chamber
