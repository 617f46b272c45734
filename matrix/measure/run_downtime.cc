#include "matrix/measure/run_downtime.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/document/json_value.h"

namespace chamber::matrix {
namespace {

void take_longest_outage(const nlohmann::json& workload, Downtime& downtime) {
  for (const nlohmann::json& outage : workload.value("outages", nlohmann::json::array())) {
    downtime.ended = downtime.ended && outage.at("recovered").get<bool>();
    if (outage.at("length_s").get<double>() <= downtime.seconds) continue;
    outage.at("length_s").get_to(downtime.seconds);
    downtime.parts.clear();
    for (const nlohmann::json& part : outage.at("parts"))
      downtime.parts.push_back({part.at("part"), part.at("length_s")});
  }
}

std::string kind_of_check(const nlohmann::json& check) {
  const auto name = check.at("check").get<std::string>();
  return name.substr(0, name.find(' '));
}

void take_outage_limit(const nlohmann::json& check, Downtime& downtime) {
  const nlohmann::json budget = check.value("budget", nlohmann::json());
  if (kind_of_check(check) != "outage" || !budget.is_object() || !check.value("not_enforced", "").empty()) return;
  if (budget.at("name") == "outage " + downtime.workload)
    downtime.seconds = std::max(downtime.seconds, budget.at("observed").get<double>());
  const auto limit = budget.at("limit").get<double>();
  downtime.met_limit = (!downtime.limit_s || downtime.met_limit) && check.at("judgement") == "pass";
  downtime.limit_s = std::min(downtime.limit_s.value_or(limit), limit);
}

// Several checks find the same loss, so the largest count is kept.
void take_lost_writes(const nlohmann::json& check, Downtime& downtime) {
  for (const nlohmann::json& violation : check.value("violations", nlohmann::json::array())) {
    if (violation.at("class") == "lost")
      downtime.lost_writes = std::max(downtime.lost_writes.value_or(0), violation.at("count").get<std::uint64_t>());
  }
  const std::string kind = kind_of_check(check);
  const bool finds_loss =
      kind == "no_lost_acks" || kind == "linearizable" || kind == "set_full" || kind == "lost_since";
  const bool is_clean = check.at("judgement") == "pass" && !check.value("would_fail", false) &&
                        check.value("operations", nlohmann::json(0)) != 0;
  if (finds_loss && is_clean && downtime.ended && !downtime.lost_writes) downtime.lost_writes = 0;
}

}  // namespace

void add_downtimes(const nlohmann::json& result, Facts& facts) {
  const nlohmann::json& checks = result.at("verdict").at("results");
  for (const nlohmann::json& workload : result.at("observed").at("workloads")) {
    if (!workload.contains("outages")) continue;  // an older result
    Downtime downtime{.workload = workload.at("name")};
    take_longest_outage(workload, downtime);
    for (const nlohmann::json& check : checks) {
      const std::string name = check.at("check").get<std::string>() + " ";
      if (!name.starts_with(fmt::format("{} {} ", kind_of_check(check), downtime.workload))) continue;
      take_outage_limit(check, downtime);
      take_lost_writes(check, downtime);
    }
    facts.downtimes.push_back(std::move(downtime));
  }
  for (const nlohmann::json& check : checks) {
    if (kind_of_check(check) == "filled_data") facts.notes.push_back(check.at("summary"));  // it states the sizes
  }
  const auto is_other_failure = [](const nlohmann::json& check) {
    return check.at("judgement") == "fail" && !check.value("budget", nlohmann::json()).is_object();
  };
  facts.missed_only_limits = result.at("judgement") == "fail" && result.at("reasons").empty() &&
                             facts.violations.empty() && std::ranges::none_of(checks, is_other_failure);
}

document::Shape<DowntimePart> downtime_part_shape() {
  return document::Object<DowntimePart>("a part of an outage")
      .required("part", &DowntimePart::phase, document::any_text(), "")
      .required("seconds", &DowntimePart::seconds, document::amount(), "");
}

document::Shape<Downtime> downtime_shape() {
  using D = Downtime;
  return document::Object<D>("a downtime")
      .required("workload", &D::workload, document::any_text(), "")
      .required("seconds", &D::seconds, document::amount(), "The longest outage.")
      .required("ended", &D::ended, document::flag(), "false: the load ended first, so seconds is a lower bound.")
      .optional("limit_s", &D::limit_s, document::amount(), "")
      .required("met_limit", &D::met_limit, document::flag(), "")
      .required("parts", &D::parts, document::many(downtime_part_shape()), "")
      .optional("lost_writes", &D::lost_writes, document::count<std::uint64_t>(), "Absent: no check could tell.");
}

}  // namespace chamber::matrix
