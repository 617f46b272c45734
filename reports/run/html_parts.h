// The sections of the page, each as markup that is safe to join. Internal to this folder.
#pragma once

#include <string>

#include "reports/format/html_page.h"
#include "reports/run/report.h"

namespace chamber::html {

// The failed check, with the chart and the server logs of that time; "" when no check failed.
[[nodiscard]] std::string failure(const Report& report);
[[nodiscard]] std::string checks(const Verdict& verdict, const Timeline& timeline);
[[nodiscard]] std::string check_row(const CheckResult& result, const Timeline& timeline);
// The violation that a check found, as bars below the nearest faults; "" when there is none.
[[nodiscard]] std::string drawing(const CheckResult& check, const std::vector<FaultSpan>& all_faults);

[[nodiscard]] std::string changes_section(const Report& report);

// What the charts are drawn into, with the totals that stand there without a script.
[[nodiscard]] std::string charts(const Timeline& timeline, const CommandTimelines& commands = {},
                                 const ResourceReport& resources = {});
[[nodiscard]] std::string chart_data(const Timeline& timeline, const CommandTimelines& commands = {},
                                     const ResourceReport& resources = {});  // JSON

[[nodiscard]] std::string steps(const CommandTimelines& commands);
[[nodiscard]] std::string bring_up(const RunRecord::BringUp& bring_up);

}  // namespace chamber::html
