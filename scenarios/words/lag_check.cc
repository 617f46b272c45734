// The check `replication_lag`.
#include "harness/check/replication/replication_lag.h"
#include "scenarios/words/check_word.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

Result<std::vector<Check>> replication_lag(const CheckRequest& request) {
  const TimeLimit limit = CHAMBER_TRY(limit_of(request, "at_most"));
  ReplicationLagOptions options{.component = request.subject(), .at_most = limit.at_most};
  if (limit.source) options.source = *limit.source;
  for (const FaultSpec& fault : standard_vocabulary().faults) {
    if (fault.effects.ends_processes || (fault.stops_service && !fault.effects.on_links))
      options.stopping_faults.insert(fault.name);
  }
  return std::vector<Check>{
      {request.name(), [options](const History& history) { return check_replication_lag(history, options); }, true}};
}

}  // namespace

CheckWord replication_lag_word() {
  return {{.name = kReplicationLag,
           .doc = "Replication lag: how long any replica is behind its leader during the load.",
           .subject = Subject::kComponent,
           .parameters = {at_most_parameter()},
           .least_nodes = 2},
          replication_lag};
}

}  // namespace chamber::language
