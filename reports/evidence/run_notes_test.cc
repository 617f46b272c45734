#include "reports/evidence/run_notes.h"

#include <gmock/gmock.h>

#include "reports/run/render.h"

namespace chamber {
namespace {

Report report_with_patroni(const std::string& version) {
  Report report;
  report.record.engines = {{"postgres", "postgresql+patroni", "15.20 + " + version, "PATH", {}}};
  return report;
}

TEST(RunNotes, AreInEveryFormat) {
  Report report = report_with_patroni("3.1.2");
  report.plan.stretch_note = "Twice as long";
  report.plan.scaled_limits_note = "Limits were scaled";
  for (const std::string& text : {verdict_table(report, {}), render_html(report), render_markdown(report),
                                  render_junit(report), render_json(report)}) {
    EXPECT_THAT(text, testing::HasSubstr("is an old version"));
    EXPECT_THAT(text, testing::HasSubstr("Twice as long"));
    EXPECT_THAT(text, testing::HasSubstr("Limits were scaled"));
  }
}

TEST(RunNotes, NameTheServersWhoseEndOfLifeWasBeforeTheRun) {
  Report report;
  report.record.engines = {{"vault", "vault", "1.21.4", "PATH", {}},
                           {"objectstore", "minio", "RELEASE.2025-09-07T16-13-09Z", "PATH", {}}};
  report.record.started = "2026-02-13T23:00:00Z";
  EXPECT_THAT(run_notes(report), testing::IsEmpty());
  report.record.started = "2026-04-14T00:00:00Z";
  EXPECT_THAT(run_notes(report), testing::ElementsAre(testing::AllOf(testing::HasSubstr("vault 1.21.4 (2026-04-13)"),
                                                                     testing::HasSubstr("minio RELEASE"),
                                                                     testing::HasSubstr("selects vault 2."))));
  report.record.engines.erase(report.record.engines.begin());
  EXPECT_THAT(run_notes(report), testing::SizeIs(1));
  EXPECT_THAT(run_notes(report, Notes::kActionable), testing::IsEmpty());
}

TEST(RunNotes, SayNothingOfACurrentPatroniOrOfATeamsOwn) {
  EXPECT_THAT(run_notes(report_with_patroni("4.1.6")), testing::IsEmpty());
  Report report = report_with_patroni("3.1.2");
  report.record.platform = RunRecord::Platform{.file = "platform.yaml"};
  EXPECT_THAT(run_notes(report), testing::IsEmpty());
  report.record.changed_defaults = {{"Patroni", "ttl", "8", "30", ""}};
  EXPECT_THAT(run_notes(report), testing::SizeIs(1));
}

}  // namespace
}  // namespace chamber
