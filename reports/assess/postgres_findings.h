// The findings of those failures of PostgreSQL whose result is neither an outage nor a loss.
#pragma once

#include <vector>

#include "harness/history/events.h"
#include "reports/assess/finding_cause.h"

namespace chamber {

// They take the place of a finding about an outage, because the test's own clients kept the load out.
void add_client_limits(const std::vector<ClientLimit>& limits, FailureOutcome& outcome);

// A Patroni that could not start without the lost etcd member is a finding, even if another node served the clients.
void add_stranded_patroni(const LogSearch& was_logged, FailureOutcome& outcome);

}  // namespace chamber
