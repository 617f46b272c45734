// What is asked of the results that are kept.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/base/utf8.h"
#include "matrix/measure/statistics.h"
#include "reports/format/escape.h"
#include "reports/format/figures.h"
#include "reports/results/where.h"

namespace chamber::results {
namespace {

using nlohmann::json;

constexpr std::size_t kId = 8;  // digits of an id that people are shown

std::string text_of(const json& value) {
  if (value.is_string()) return escape_terminal(value.get<std::string>());
  if (value.is_array()) return text_of(value.front()) + " to " + text_of(value.back());
  if (value.is_number_float()) return fmt::format("{:.3g}", value.get<double>());
  return value.is_null() ? "" : value.dump();
}

json share(std::size_t some, std::size_t all) {
  return all == 0 ? json(nullptr) : json(rounded(100.0 * static_cast<double>(some) / static_cast<double>(all)));
}

}  // namespace

std::string table_of(const Answer& answer) {
  std::vector<std::size_t> widths;
  for (const std::string& column : answer.columns) widths.push_back(column.size());
  for (const auto& row : answer.rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], utf8::length(text_of(row[i])));
  }
  std::string out;
  const auto add = [&](const std::string& text, std::size_t column, bool to_the_right) {
    const std::string room(widths[column] - std::min(widths[column], utf8::length(text)), ' ');
    const bool is_last = column + 1 == widths.size();
    out += to_the_right ? room + text : text + (is_last ? "" : room);
    out += is_last ? "\n" : "  ";
  };
  for (std::size_t i = 0; i < answer.columns.size(); ++i) {
    const bool numbers = !answer.rows.empty() && answer.rows.front()[i].is_number();
    add(answer.columns[i], i, numbers);
  }
  for (const auto& row : answer.rows) {
    for (std::size_t i = 0; i < row.size(); ++i) add(text_of(row[i]), i, row[i].is_number());
  }
  return answer.remark.empty() ? out : out + answer.remark + "\n";
}

json json_of(const Answer& answer) {
  json list = json::array();
  for (const auto& row : answer.rows) {
    json object = json::object();
    for (std::size_t i = 0; i < row.size(); ++i) object[answer.columns[i]] = row[i];
    list.push_back(std::move(object));
  }
  return list;
}

Result<Answer> Store::list(const Filter& filter, int last) const {
  const Where where(filter);
  const auto rows =
      CHAMBER_TRY(database_->run("SELECT r.started, r.id, r.scenario, r.status, r.environment, r.release_name, "
                                 "r.bring_up_s + r.load_s, r.why FROM "
                                 "chamber_runs AS r" +
                                     where.text() + fmt::format(" ORDER BY r.started DESC, r.id LIMIT {}", last),
                                 where.values()));
  Answer answer{{"started", "run", "scenario", "status", "environment", "release", "seconds", "why"}, {}};
  for (const Row& row : rows) {
    answer.rows.push_back({row[0]->substr(0, 19), row[1]->substr(0, kId), *row[2], *row[3], *row[4], *row[5],
                           rounded(std::stod(*row[6])), *row[7]});
  }
  return answer;
}

Result<Answer> Store::show(const std::string& run) const {
  const auto found =
      CHAMBER_TRY(database_->run("SELECT id, scenario, status, why, started, environment, configuration, phase, "
                                 "substrate, release_name, versions, "
                                 "command, folder, variant FROM chamber_runs WHERE id LIKE $1 OR folder = $2 LIMIT 2",
                                 {run + "%", run}));
  if (found.size() != 1) {
    return fail(ErrorKind::kInput, "{} run matches '{}'; see `chamber results list`",
                found.empty() ? "no" : "more than one", run);
  }
  constexpr std::array kNames = {"run",   "scenario",  "status",  "why",      "started", "environment", "configuration",
                                 "phase", "substrate", "release", "versions", "command", "folder",      "variant"};
  Answer answer{{"what", "value", "budget"}, {}};
  for (std::size_t i = 0; i < kNames.size(); ++i) {
    const std::string& value = found.front()[i].value();
    if (!value.empty()) answer.rows.push_back({kNames.at(i), value, nullptr});
  }
  const auto figures = CHAMBER_TRY(database_->run(
      "SELECT name, value, unit, budget FROM chamber_figures WHERE run = $1 ORDER BY name", {found.front()[0]}));
  for (const Row& row : figures) {
    answer.rows.push_back({*row[0], quantity_text(std::stod(*row[1]), *row[2]),
                           row[3] ? json(quantity_text(std::stod(*row[3]), *row[2])) : json(nullptr)});
  }
  return answer;
}

Result<Answer> Store::flakes(const Filter& filter) const {
  const Where where(filter);
  const auto rows = CHAMBER_TRY(database_->run(
      "SELECT scenario, COUNT(*), SUM(CASE WHEN passed > 0 AND passed < attempts THEN 1 ELSE 0 END), SUM(CASE WHEN "
      "passed = 0 "
      "THEN 1 ELSE 0 END) FROM (SELECT r.scenario, r.case_id, COUNT(*) AS attempts, SUM(CASE WHEN r.status = 'passed' "
      "THEN 1 "
      "ELSE 0 END) AS passed FROM chamber_runs AS r" +
          where.text() + " GROUP BY r.scenario, r.case_id) AS cases GROUP BY scenario ORDER BY 3 DESC, 1",
      where.values()));
  Answer answer{{"scenario", "cases", "flakes", "%", "at least %", "at most %", "never passed"}, {}};
  for (const Row& row : rows) {
    const std::size_t cases = std::stoull(*row[1]);
    const std::size_t flakes = std::stoull(*row[2]);
    const Interval interval = share_interval(flakes, cases);
    answer.rows.push_back({*row[0], cases, flakes, share(flakes, cases), rounded(100 * interval.least),
                           rounded(100 * interval.most), std::stoull(*row[3])});
  }
  answer.remark = "a flake is a case that passed only on a retry; the range is the 95 % confidence interval";
  return answer;
}

Result<Answer> Store::slowest(const Filter& filter) const {
  const Where where(filter);
  const auto rows = CHAMBER_TRY(database_->run(
      "SELECT r.scenario, COUNT(*), AVG(r.bring_up_s + r.load_s), MAX(r.bring_up_s + r.load_s), AVG(r.bring_up_s) FROM "
      "chamber_runs AS r" +
          where.text() + " GROUP BY r.scenario ORDER BY 3 DESC",
      where.values()));
  Answer answer{{"scenario", "runs", "mean seconds", "most", "of them bring-up"}, {}};
  for (const Row& row : rows) {
    answer.rows.push_back({*row[0], std::stoull(*row[1]), rounded(std::stod(*row[2])), rounded(std::stod(*row[3])),
                           rounded(std::stod(*row[4]))});
  }
  return answer;
}

}  // namespace chamber::results
