// https://prometheus.io/docs/specs/om/open_metrics_spec/
#include "reports/results/where.h"

namespace chamber::results {
namespace {

std::string metric_label(const std::string& name, const std::string& value) {
  std::string text = name + "=\"";
  for (const char c : value) {
    if (c == '\n') {
      text += "\\n";
      continue;
    }
    if (c == '"' || c == '\\') text += '\\';
    text += c;
  }
  return text + '"';
}

}  // namespace

Result<std::string> Store::open_metrics(const Filter& filter) const {
  const Where where(filter);
  const std::string last =
      "(SELECT r.id, r.scenario, r.environment, r.substrate, r.status, r.started, ROW_NUMBER() OVER (PARTITION BY "
      "r.scenario, "
      "r.environment, r.substrate ORDER BY r.started DESC) AS place FROM chamber_runs AS r" +
      where.text() + ") AS l";
  const auto runs = CHAMBER_TRY(database_->run(
      "SELECT l.scenario, l.environment, l.substrate, l.status FROM " + last + " WHERE l.place = 1 ORDER BY 1, 2, 3",
      where.values()));
  const auto labels = [](const Row& row) {
    return metric_label("scenario", *row[0]) + "," + metric_label("environment", *row[1]) + "," +
           metric_label("substrate", *row[2]);
  };
  std::string text =
      "# TYPE chamber_run_passed gauge\n# HELP chamber_run_passed Whether the last run of a scenario passed.\n";
  for (const Row& row : runs) {
    text += fmt::format("chamber_run_passed{{{}}} {}\n", labels(row), *row[3] == "passed" ? 1 : 0);
  }
  const auto figures =
      CHAMBER_TRY(database_->run("SELECT l.scenario, l.environment, l.substrate, f.name, f.unit, f.value FROM " + last +
                                     " JOIN chamber_figures AS f ON f.run = l.id WHERE l.place = 1 ORDER BY 1, 2, 3, 4",
                                 where.values()));
  text += "# TYPE chamber_figure gauge\n# HELP chamber_figure What was measured in the last run of a scenario.\n";
  for (const Row& row : figures) {
    text += fmt::format("chamber_figure{{{},{},{}}} {}\n", labels(row), metric_label("figure", *row[3]),
                        metric_label("unit", *row[4]), *row[5]);
  }
  return text + "# EOF\n";
}

}  // namespace chamber::results
