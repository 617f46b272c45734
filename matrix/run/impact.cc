#include "matrix/run/impact.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "harness/history/operation.h"

namespace chamber::matrix {
namespace {

using nlohmann::json;

// A pass of one of these means that no acknowledged write was lost.
constexpr std::array<std::string_view, 3> kDurabilityChecks = {"no_lost_acks ", "linearizable ", "set_full "};
// These can show lost or damaged data, but their pass does not rule out a loss.
constexpr std::array<std::string_view, 7> kIntegrityChecks = {
    "bank ", "isolation ", "list-append ", "rw-register ", "valid_reads ", "credentials_live ", "audit_complete "};

// The harm that the checks showed.
struct Harm {
  bool downtime = false;
  bool data_loss = false;
};

std::string clients_line(const json& workload, bool conflicts_are_served) {
  const auto name = workload.at("name").get<std::string>();
  const auto all = workload.at("operations").get<std::uint64_t>();
  std::uint64_t conflicts = 0;
  json errors = json::array();
  for (const json& error : workload.at("errors")) {
    if (conflicts_are_served && error.at("error").get<std::string>() == kConflict && error.at("outcome") == "fail") {
      conflicts += error.at("count").get<std::uint64_t>();
    } else {
      errors.push_back(error);
    }
  }
  const auto failed =
      workload.at("fail").get<std::uint64_t>() + workload.at("unknown").get<std::uint64_t>() - conflicts;
  if (failed == 0) return fmt::format("{}: all {} operations were served", name, all);
  std::string line = fmt::format("{}: {} of {} operations failed", name, failed, all);
  const auto commonest = std::max_element(errors.begin(), errors.end(),
                                          [](const json& a, const json& b) { return a.at("count") < b.at("count"); });
  if (commonest != errors.end())
    line += fmt::format(", most often with '{}'", commonest->at("error").get<std::string>());
  return line;
}

bool has_passed(const json& check) {
  return check.at("judgement") == "pass" && check.value("not_enforced", "").empty();
}

bool never_came_back(const json& check) {
  return check.at("check").get<std::string>().starts_with("service restored ") && check.at("judgement") == "fail";
}

// Returns true when there was downtime.
bool add_downtime(const json& checks, Impact& impact) {
  constexpr std::string_view kOutage = "outage ";
  bool was_down = false;
  for (const json& check : checks) {
    const auto name = check.at("check").get<std::string>();
    const auto summary = check.at("summary").get<std::string>();
    if (name.starts_with(kOutage)) {
      impact.downtime.push_back(fmt::format("{}: {}", name.substr(kOutage.size()), summary));
      const json budget = check.value("budget", json());
      was_down = was_down || (budget.is_object() && budget.at("observed").get<double>() > 0);
    } else if (never_came_back(check)) {
      impact.downtime.push_back(fmt::format("{} failed: {}", name, summary));
      was_down = true;
    }
  }
  return was_down;
}

// Returns true when a check found a loss. It says "none" only when every check of durability passed.
bool add_data_loss(const json& checks, Impact& impact) {
  bool is_checked = false;
  bool is_lost = false;
  for (const json& check : checks) {
    const auto name = check.at("check").get<std::string>();
    const bool allows_loss = name.starts_with("lost_since ");
    const auto is_its_kind = [&](std::string_view kind) { return name.starts_with(kind); };
    const bool shows_damage = check.at("judgement") == "fail" && std::ranges::any_of(kIntegrityChecks, is_its_kind);
    if (!allows_loss && !shows_damage && std::ranges::none_of(kDurabilityChecks, is_its_kind)) continue;
    is_checked = true;
    if (!allows_loss && has_passed(check)) continue;
    const bool is_unknown = check.at("judgement") == "inconclusive";
    impact.data_lost.push_back(
        fmt::format("{}{}: {}", is_unknown ? "unknown; " : "", name, check.at("summary").get<std::string>()));
    is_lost = is_lost || check.at("judgement") == "fail";
  }
  const bool stayed_down = std::ranges::any_of(checks, never_came_back);
  if (is_checked && impact.data_lost.empty())
    impact.data_lost.emplace_back(stayed_down ? "unknown; the service did not come back" : "none");
  return is_lost;
}

// `affects` is "COMPONENT downtime" or "COMPONENT data loss". A hook or Job that failed can explain anything.
bool explains(const std::string& affects, const std::vector<std::string>& faults, Harm harm) {
  if (affects == "installation") return true;
  const std::string component = affects.substr(0, affects.find(' '));
  const bool is_hit = std::ranges::any_of(faults, [&](const std::string& fault) {
    return fault.find(component + ".") != std::string::npos || fault.find(component + "-") != std::string::npos;
  });
  return is_hit &&
         ((harm.downtime && affects.ends_with(" downtime")) || (harm.data_loss && affects.ends_with(" data loss")));
}

}  // namespace

Impact impact_of(const json& result) {
  Impact impact;
  const json& run = result.at("run");
  impact.has_platform = run.contains("platform") && run.at("platform").is_object();
  for (const json& fault : run.at("faults")) {
    const auto name = fault.at("name").get<std::string>();
    if (std::ranges::find(impact.faults, name) == impact.faults.end()) impact.faults.push_back(name);
  }
  const json& checks = result.at("verdict").at("results");
  for (const json& workload : result.at("observed").at("workloads")) {
    // A conflict is a healthy answer only from a service that makes progress.
    const auto is_stuck = [&](const json& check) {
      return never_came_back(check) &&
             check.at("check") == "service restored " + workload.at("name").get<std::string>();
    };
    impact.clients.push_back(clients_line(workload, std::ranges::none_of(checks, is_stuck)));
  }
  const Harm harm{.downtime = add_downtime(checks, impact), .data_loss = add_data_loss(checks, impact)};
  // Without the fault, nothing ties the downtime to a setting.
  for (const json& check : checks) {
    if (check.at("check") != "faults proved" || has_passed(check)) continue;
    impact.faults.push_back("but " + check.at("summary").get<std::string>());
    if (!harm.data_loss) return impact;
  }
  if (!impact.has_platform) return impact;
  const json& platform = run.at("platform");
  for (const json& remark : platform.at("remarks")) {
    if (!explains(remark.value("affects", ""), impact.faults, harm)) continue;
    impact.fixes.push_back(
        fmt::format("{} ({})", remark.at("text").get<std::string>(), remark.at("seen_in").get<std::string>()));
  }
  const auto slow_failover = platform.at("why_stretched").get<std::string>();
  if (harm.downtime && !slow_failover.empty()) impact.fixes.push_back(slow_failover);
  return impact;
}

}  // namespace chamber::matrix
