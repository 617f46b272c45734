#include "harness/result/downtime.h"

#include <algorithm>
#include <map>
#include <ranges>

#include "harness/document/json_value.h"

namespace chamber {

Downtime downtime(const Verdict& verdict, const WorkloadTimeline& workload) {
  const DataLoss loss = data_loss(verdict, workload.name);
  Downtime down{.workload = workload.name,
                .ended = std::ranges::all_of(workload.outages, &OutageSpan::recovered),
                .lost_writes = loss.writes,
                .data_loss = loss.state,
                .at_least_because = workload.at_least_because(),
                .losses = loss.losses,
                .rpo_s = verdict.losses_of(workload.name).rpo_s};
  if (const OutageSpan* const longest = longest_outage(workload); longest != nullptr && longest->length_s() > 0) {
    down.seconds = longest->length_s();
    for (const OutagePart& part : longest->parts)
      down.parts.push_back({std::string(to_string(part.phase)), std::max(0.0, part.length_s())});
  }
  std::map<std::string, double> limits;  // by budget
  std::optional<double> missed;
  for (const CheckResult& check : verdict.results) {
    if (!check.is("outage") || check.subject() != workload.name || !check.budget || !check.not_enforced.empty())
      continue;
    const Budget& budget = *check.budget;
    if (budget.name == "outage " + workload.name) down.seconds = std::max(down.seconds, budget.observed);
    down.met_limit = (limits.empty() || down.met_limit) && check.judgement == Judgement::kPass;
    double& limit = limits.try_emplace(budget.name, budget.limit).first->second;
    limit = std::min(limit, budget.limit);
    if (!budget.kept()) missed = std::min(missed.value_or(budget.limit), budget.limit);
  }
  // With one limit for reads and one for writes, the longest outage may reach the greater.
  if (missed) {
    down.limit_s = missed;
  } else if (const auto whole = limits.find("outage " + workload.name); whole != limits.end()) {
    down.limit_s = whole->second;
  } else if (!limits.empty()) {
    down.limit_s = std::ranges::max(std::views::values(limits));
  }
  return down;
}

const OutageSpan* longest_outage(const WorkloadTimeline& workload) {
  return workload.outages.empty() ? nullptr : &*std::ranges::max_element(workload.outages, {}, &OutageSpan::length_s);
}

document::Shape<DowntimePart> downtime_part_shape() {
  return document::Object<DowntimePart>("a part of an outage")
      .required("part", &DowntimePart::phase, document::any_text(), "")
      .required("seconds", &DowntimePart::seconds, document::amount(), "");
}

document::Shape<Downtime> downtime_shape() {
  using D = Downtime;
  document::Object<D> object("a downtime");
  object.required("workload", &D::workload, document::any_text(), "")
      .required("seconds", &D::seconds, document::amount(), "The longest outage.")
      .required("ended", &D::ended, document::flag(), "false: the load ended first, so seconds is a lower bound.")
      .optional("limit_s", &D::limit_s, document::amount(), "")
      .required("met_limit", &D::met_limit, document::flag(), "")
      .required("parts", &D::parts, document::many(downtime_part_shape()), "")
      .optional("lost_writes", &D::lost_writes, document::count<std::uint64_t>(), "Absent: no check could tell.")
      .optional("data_loss", &D::data_loss, loss_state_shape(), "")
      .optional("at_least_because", &D::at_least_because, document::any_text(),
                "Not empty: why seconds is a lower bound.")
      .optional("rpo_s", &D::rpo_s, document::amount(), "The stack's `rpo`.");
  document::add_unless_empty(object, "losses", &D::losses, losses_shape(), "Each loss or rollback.");
  return object;
}

}  // namespace chamber
