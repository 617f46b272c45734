// The table of a scenario's own commands, under the charts.
#include <algorithm>

#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/run/html_parts.h"

namespace chamber::html {

std::string steps(const CommandTimelines& commands) {
  if (commands.steps.empty()) return "";
  std::string out =
      "<h2 id=\"steps\">Steps</h2>\n<div class=\"card scroll\"><table><thead><tr><th scope=\"col\">Command</th>"
      "<th scope=\"col\">Node</th><th scope=\"col\">When</th><th scope=\"col\">Result</th>"
      "<th scope=\"col\">Output</th></tr></thead><tbody>\n";
  for (const StepSpan& step : commands.steps) {
    out += fmt::format(
        "<tr><th scope=\"row\">{}</th><td>{}</td><td>{}, for {}</td><td>{} {}{}</td><td><pre>{}</pre></td></tr>\n",
        escape_markup(step.title), escape_markup(step.node),
        step.is_setup ? "before the load" : clock_text(step.start_s), seconds_text(std::max(0.0, step.took_s)),
        icon(step.exit_code == 0 ? Judgement::kPass : Judgement::kFail),
        step.exit_code ? fmt::format("exit code {}", *step.exit_code) : "timed out",
        step.tries > 1 ? fmt::format(" after {} tries", step.tries) : "", escape_markup(step.output));
  }
  return out + "</tbody></table></div>\n";
}

}  // namespace chamber::html
