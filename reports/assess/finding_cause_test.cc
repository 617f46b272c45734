#include "reports/assess/finding_cause.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "fixtures/platform/files/team_files.h"
#include "reports/assess/assess_report.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

using testing::EndsWith;
using testing::HasSubstr;

class FindingCauses : public testing::Test {
 protected:
  using Kind = AssessFinding::Kind;

  void read(const std::string& component, const std::string& kind, const std::string& path, const std::string& text) {
    read(component, {.files = {{.component = component, .kind = kind, .path = path, .content = text}}});
  }
  void read(const std::string& component, TeamHosts team) {
    const language::Vocabulary& vocabulary = language::standard_vocabulary();
    ASSERT_TRUE(survey_team(vocabulary, team));
    const auto reading = read_team_files(*vocabulary.component(component), team);
    ASSERT_TRUE(reading) << reading.error().message();
    setup_.keys = reading->quoted;
  }
  void read_checks(const std::string& options) {
    read("loadbalancer", "haproxy", "lb.cfg",
         "defaults\n  mode tcp\nlisten writes\n  bind :6000\n  option httpchk GET /primary\n  default-server " +
             options + "\n  server a a:5432 check port 8008 fall 7\n  server b b:5432 check port 8008\n");
  }

  // `blamed` is the setting that the run's own report names.
  std::string cause(const std::string& failure, Kind kind, const std::string& blamed = "") {
    outcome_.findings = {{kind, failure, "", 1, blamed}};
    add_causes(outcome_, setup_, [&](const auto& texts) { return std::ranges::contains(texts, logged_); });
    return cause_text(outcome_.findings.front(), {});
  }

  FailureOutcome outcome_;
  RunSetup setup_;
  std::string logged_;
};

TEST_F(FindingCauses, NameTheKeyAsTheFileSpellsItOrSayThatItIsMissing) {
  read("postgres", "patroni", "p.yml",
       "ttl: 60\nmaster_start_timeout: 3600\npostgresql:\n  parameters: {fsync: off}\n");
  EXPECT_THAT(cause("postgres-dies", Kind::kOutage, "stack.postgres.ttl"), EndsWith(". p.yml:1 has `ttl: 60`."));
  EXPECT_THAT(cause("postgres-recovery-hangs", Kind::kOutage, "stack.postgres.primary_start_timeout"),
              EndsWith("p.yml:2 has `master_start_timeout: 3600`."));
  EXPECT_THAT(cause("postgres-loses-power", Kind::kData, "stack.postgres.fsync"),
              EndsWith("p.yml:4 has `fsync: off`."));
  // The plan lacks the setting if only a later node's file has it.
  EXPECT_THAT(cause("postgres-loses-power", Kind::kStayedDown), EndsWith("p.yml:4 has `fsync: off`."));
  EXPECT_THAT(cause("postgres-dies", Kind::kData, "stack.postgres.replication"),
              EndsWith("p.yml has no `synchronous_mode`."));
  outcome_.loss_is_lower_bound = true;
  EXPECT_THAT(cause("postgres-lags-and-dies", Kind::kData, "stack.postgres.replication"),
              EndsWith("no `maximum_lag_on_failover` (default: 1048576)."));
}

TEST_F(FindingCauses, BlameAHealthCheckOnlyIfStandbysPassIt) {
  logged_ = "in a read-only transaction";
  read_checks("rise 2");
  EXPECT_EQ(cause("postgres-dies", Kind::kFailingBefore), "");
  const std::string servers = "  server a a:5432 check port 8008\n  server b b:5432 check port 8008\n";
  read("loadbalancer", "haproxy", "lb.cfg", "listen writes\n  bind :6000\n  option httpchk GET /health\n" + servers);
  EXPECT_THAT(cause("postgres-dies", Kind::kFailingBefore), EndsWith("lb.cfg:3 has `option httpchk /health`."));
  read("loadbalancer", "haproxy", "lb.cfg", "listen writes\n  bind :6000\n" + servers);
  EXPECT_THAT(cause("postgres-dies", Kind::kStayedDown), EndsWith("lb.cfg has no `option httpchk`."));
  logged_ = "promoted self to leader";
  EXPECT_EQ(cause("postgres-dies", Kind::kStayedDown), "");
}

TEST_F(FindingCauses, QuoteNoValueThatASettingReplaced) {
  read("postgres", "patroni", "p.yml", "ttl: 60\n");
  setup_.of_files = {{"stack.postgres.ttl", "60s"}};
  setup_.overrides = {{"stack.postgres.ttl", "1m"}};
  EXPECT_THAT(cause("postgres-dies", Kind::kOutage, "stack.postgres.ttl"), HasSubstr("p.yml:1"));
  outcome_.settings = setup_.overrides = {{"stack.postgres.ttl", "40s"}};
  EXPECT_THAT(cause("postgres-dies", Kind::kOutage, "stack.postgres.ttl"), EndsWith("It depends on `ttl` (40s)."));
}

TEST_F(FindingCauses, NeedTheEvidenceOfTheRun) {
  read("postgres", "patroni", "p.yml", "synchronous_mode: true\nsynchronous_mode_strict: true\n");
  outcome_.settings = {{"stack.postgres.replication", "strict"}};
  EXPECT_EQ(cause("postgres-standby-lost", Kind::kOutage), "");
  EXPECT_EQ(cause("postgres-loses-power", Kind::kStayedDown), "");
  logged_ = "Updating synchronous privilege";
  EXPECT_THAT(cause("postgres-standby-lost", Kind::kOutage), HasSubstr("p.yml:1 has `synchronous_mode: true`."));
  outcome_.is_lower_bound = true;
  EXPECT_THAT(cause("postgres-standby-lost", Kind::kStayedDown), EndsWith("`synchronous_mode_strict: true`."));
}

TEST_F(FindingCauses, NameTheHealthChecksThatTakeMostOfTheTime) {
  const auto routing = [&](const std::string& options) {
    read_checks(options);
    return cause("postgres-hands-over", Kind::kOutage, "stack.loadbalancer.check_every");
  };
  EXPECT_THAT(routing("rise 4 fastinter 1s inter 3s"), EndsWith("passed. lb.cfg:6 has `rise 4` and `fastinter 1s`."));
  EXPECT_THAT(routing("rise 2 inter 3s"), EndsWith("passed. lb.cfg:6 has `rise 2` and `inter 3s`."));
  EXPECT_THAT(routing("rise 1 inter 3s downinter 9s"), EndsWith("passed. lb.cfg:6 has `downinter 9s`."));
  EXPECT_THAT(cause("postgres-hands-over", Kind::kOutage, "stack.loadbalancer.fall"),
              EndsWith("lb.cfg:7 has `fall 7`. lb.cfg:6 has `inter 3s`."));
}

TEST_F(FindingCauses, QuoteNoLoginOfEtcd) {
  read("postgres", "patroni", "p.yml",
       "scope: a\nname: a\nrestapi: {listen: '0.0.0.0:8008'}\netcd3: {url: 'http://root:made-up@e1:2379'}\n"
       "postgresql: {listen: '0.0.0.0:5432', data_dir: /srv/a}\n");
  logged_ = "waiting on etcd";
  EXPECT_THAT(cause("postgres-etcd-member-lost", Kind::kOutage), EndsWith("p.yml:4 has `url: e1:2379`."));
}

TEST_F(FindingCauses, TakeTheDynamicConfigurationFromTheFirstNode) {
  TeamHosts team;
  for (const char* const text :
       {"name: a\nbootstrap: {dcs: {postgresql: {parameters: {archive_mode: 'on', fsync: off}}}}\n", "name: b\n"}) {
    const int node = static_cast<int>(team.files.size());
    team.files.push_back({.component = "postgres", .kind = "patroni", .path = std::to_string(node), .content = text});
    team.files.back().node = node;
  }
  read("postgres", team);
  EXPECT_THAT(cause("postgres-loses-power", Kind::kData, "stack.postgres.fsync"), EndsWith("0:2 has `fsync: off`."));
  EXPECT_THAT(outcome_.warnings, testing::IsEmpty());
}

TEST_F(FindingCauses, WarnOfAMissingWalArchive) {
  read("postgres", "patroni", "p.yml", "postgresql: {parameters: {archive_mode: 'on'}}\n");
  cause("postgres-dies", Kind::kOutage);
  EXPECT_THAT(outcome_.warnings, testing::IsEmpty());
  read("postgres", "patroni", "p.yml", "ttl: 30\n");
  cause("postgres-dies", Kind::kOutage);
  EXPECT_THAT(distinct_warnings({outcome_, outcome_}), testing::ElementsAre(HasSubstr("no `archive_mode`")));
}

}  // namespace
}  // namespace chamber
