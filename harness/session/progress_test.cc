#include "harness/session/progress.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <nlohmann/json.hpp>

#include "fixtures/platform/commands/live_output.h"
#include "harness/process/error_json.h"

namespace chamber {
namespace {

using testing::HasSubstr;
using testing::Not;

std::string progress_of_a_run(bool verbose) {
  testing::internal::CaptureStderr();
  {
    Progress progress(ProgressStyle::kPlain, verbose);
    const auto task = [&](const char* name, const char* phase, const char* state) {
      progress.event({{"event", "task"}, {"name", name}, {"phase", phase}, {"state", state}, {"text", "refused"}});
    };
    task("kind: network", "cluster", "done");
    task("vault: start", "bootstrap", "again");
    task("vault: start", "bootstrap", "done");
    task("dcs: start", "bootstrap", "failed");
    task("gate: bootstrap", "bootstrap", "done");
    task("gate: secrets", "secrets", "done");
    progress.brought_up(nlohmann::json::parse(
        R"({"total_s": 2, "tasks": [{"name": "certificates", "start_s": 0, "end_s": 1, "critical": true}]})"));
    progress.detail("found: 3 replicas");
    progress.event({{"event", "progress"}, {"what", "fault"}, {"text", "kill vault-0"}});
    for (const int at : {1, 11, 61}) {
      const auto none = nlohmann::json::array();
      progress.event({{"event", "live"}, {"at_s", at}, {"of_s", 90}, {"faults", none}, {"workloads", none}});
    }
  }
  return testing::internal::GetCapturedStderr();
}

TEST(ProgressLines, LackAStepsStandardOutputWhereAMatrixStoresThem) {
  const auto shown = [] {
    testing::internal::CaptureStderr();
    Progress(ProgressStyle::kPlain).event({{"event", "progress"}, {"what", kUnstoredOutput}, {"text", "| printed"}});
    return testing::internal::GetCapturedStderr();
  };
  EXPECT_THAT(shown(), HasSubstr("| printed"));
  setenv(kErrorFileVariable, "case.error", 1);
  EXPECT_EQ(shown(), "");
  unsetenv(kErrorFileVariable);
}

TEST(ProgressLines, ShowFaultsAndFailuresAndTheRestOnlyWhenVerbose) {
  const std::string brief = progress_of_a_run(false);
  const std::string verbose = progress_of_a_run(true);
  for (const char* always : {"kind: network", "failed   dcs: start: refused", "The servers came up in 2.0 s.",
                             "fault    kill vault-0", "61 of 90 s"}) {
    EXPECT_THAT(brief, HasSubstr(always));
    EXPECT_THAT(verbose, HasSubstr(always));
  }
  for (const char* detail : {"up       vault: start", "retry    vault: start", "The critical path was certificates",
                             "found: 3 replicas", "phase    secrets done", "11 of 90 s"}) {
    EXPECT_THAT(brief, Not(HasSubstr(detail)));
    EXPECT_THAT(verbose, HasSubstr(detail));
  }
}

}  // namespace
}  // namespace chamber
