#include "harness/session/run_artifacts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "fixtures/broken/breakages.h"
#include "harness/base/version.h"
#include "harness/session/node_logs.h"
#include "reports/run/report.h"

namespace chamber {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

TEST(RunArtifacts, TellTheVersionOfTheHarness) {
  EXPECT_THAT(std::string(version()), testing::MatchesRegex("[0-9]+\\.[0-9]+\\.[0-9]+"));
  RunRecord record;
  record.engines.push_back(harness_engine(std::string(kNotBroken)));
  const auto read = run_record_from_json(to_json(record));
  ASSERT_TRUE(read) << read.error().message();
  EXPECT_EQ(read->engines.at(0).component, "harness");
  EXPECT_EQ(read->engines.at(0).engine, "chamber");
  EXPECT_EQ(read->engines.at(0).version, version());
  EXPECT_THAT(stand_ins(*read), IsEmpty()) << "it plays nobody's part";
}

TEST(RunArtifacts, TellThatTheHarnessIsBroken) {
  RunRecord record;
  record.engines.push_back(harness_engine("check_throws"));
  EXPECT_THAT(stand_ins(record), ElementsAre("chamber (broken: check_throws)"));
}

TEST(RunArtifacts, RecordThePlansKnownDefectsWithTheVersionThatRan) {
  language::KnownDefect declared;
  declared.server.value = "patroni";
  declared.versions.value = "<4.1";
  declared.checks.value = {"nodes recovered"};
  declared.about.value = "A former primary does not rejoin.";
  language::Plan plan;
  plan.known_defects = {declared};
  const auto defects = known_defects_of(plan, {{"postgres", "postgresql+patroni", "15.20 + 3.1.2", "", {}}});
  ASSERT_TRUE(defects) << defects.error().message();
  EXPECT_EQ(defects->at(0).ran, "3.1.2");
  EXPECT_TRUE(defects->at(0).affected);
  EXPECT_THAT(defects->at(0).checks, ElementsAre("nodes recovered"));
}

TEST(RunArtifacts, ASecretIsFoundWhereTwoBlocksOfALogMeet) {
  const std::vector<Secret> wanted{{"key", "first\nsecond\nthird"}, {"absent", "never logged"}};
  for (const std::size_t before : {0U, 1U, 10U, 19U, 20U}) {
    std::istringstream text(std::string(kLogBytesAtOnce - before, ' ') + R"(first\nsecond\nthird)");
    EXPECT_THAT(secrets_in_log(text, wanted).value(), ElementsAre("key")) << before;
  }
  std::ifstream directory("/");
  EXPECT_FALSE(secrets_in_log(directory, wanted));
}

}  // namespace
}  // namespace chamber
