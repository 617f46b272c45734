#include "reports/evidence/changed_defaults.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <sstream>

namespace chamber {
namespace {

struct UpstreamDefault {
  const char* component;
  const char* server;
  const char* setting;
  const char* upstream;  // as chamber would write it
  const char* affects;
  const char* fixed = nullptr;  // chamber's value, where no configuration file has it
};

constexpr auto kUpstreamDefaults = std::to_array<UpstreamDefault>({
    {"postgres", "Patroni", "ttl", "30", "the time to detect a lost primary"},
    {"postgres", "Patroni", "loop_wait", "10", "each step of a failover"},
    {"postgres", "Patroni", "retry_timeout", "10", "the DCS outage that a primary survives"},
    {"postgres", "Patroni", "primary_start_timeout", "300", "the wait for a crashed primary"},
    {"postgres", "Patroni", "synchronous_mode", "false", "data loss in a failover"},
    {"postgres", "Patroni", "synchronous_mode_strict", "false", "writes without a standby"},
    {"postgres", "Patroni", "failsafe_mode", "false", "writes during a DCS outage"},
    {"postgres", "Patroni", "use_pg_rewind", "false", "the return of a former primary"},
    {"postgres", "PostgreSQL", "max_connections", "100", "refused logins after an outage"},
    {"postgres", "PostgreSQL", "shared_buffers", "128MB", "latency and memory"},
    {"postgres", "PostgreSQL", "wal_sender_timeout", "60s", "how long a silent standby blocks commits"},
    {"postgres", "PostgreSQL", "wal_retrieve_retry_interval", "5s", "how soon a standby streams again"},
    {"postgres", "PostgreSQL", "tcp_keepalives_idle", "0", "how long a lost client keeps its locks"},
    {"postgres", "PostgreSQL", "tcp_keepalives_interval", "0", "how long a lost client keeps its locks"},
    {"postgres", "PostgreSQL", "tcp_user_timeout", "0", "how long a lost client keeps its locks"},
    {"postgres", "PostgreSQL", "client_connection_check_interval", "0", "backends left by clients that gave up"},
    {"postgres", "PostgreSQL", "synchronous_commit", "on", "data loss and stale reads"},
    {"postgres", "PostgreSQL", "fsync", "on", "data loss after a power loss"},
    {"postgres", "PostgreSQL", "SCRAM iterations", "4096", "the CPU cost of logins of chamber's own roles", "1"},
    {"dcs", "etcd", "--election-timeout", "1000", "the time to detect a lost leader"},
    {"loadbalancer", "HAProxy", "inter", "2000ms", "the time to detect a lost server"},
    {"loadbalancer", "HAProxy", "fastinter", "as inter", "the time to detect a lost server"},
    {"loadbalancer", "HAProxy", "downinter", "as inter", "the time to find a new primary"},
    {"loadbalancer", "HAProxy", "rise", "2", "the time to find a new primary"},
    {"loadbalancer", "HAProxy", "on-marked-down", "not set", "clients that wait on a lost primary"},
    {"loadbalancer", "HAProxy", "tcp-ut", "not set", "how long a lost client keeps its locks"},
    {"loadbalancer", "HAProxy", "clitcpka-idle", "not set", "how long a lost client keeps its locks"},
    {"loadbalancer", "HAProxy", "redispatch", "not set", "errors while a server is lost"},
    {"loadbalancer", "HAProxy", "slowstart", "not set", "the load on a restarted identity node"},
    {"loadbalancer", "HAProxy", "ssl-max-ver", "not set", "the CPU cost of health checks"},
    {"vault", "Vault", "performance_multiplier", "5", "the time to detect a lost leader and elect another"},
    {"vault", "Vault", "autopilot_reconcile_interval", "10s", "how soon a new node votes"},
    {"vault", "Vault", "autopilot_update_interval", "2s", "how soon autopilot sees a node's health"},
    {"vault", "Vault", "GOGC", "100", "latency and memory"},
    {"pooler", "PgBouncer", "server_login_retry", "15", "the wait for a new primary"},
    {"pooler", "PgBouncer", "pool_mode", "session", "session state and prepared statements"},
    {"redis", "Redis", "appendonly", "no", "data loss after a crash"},
    {"redis", "Redis", "appendfsync", "everysec", "data loss after a power loss"},
});

// Without punctuation, YAML, HCL, INI, HAProxy's format and command lines all have a value behind its key.
std::string configuration_words(const NodeSpec& node) {
  std::string text;
  for (const NodeFile& file : node.files) text += file.content + "\n";
  for (const ProcessSpec& process : node.processes) {
    text += fmt::format("{}\n", fmt::join(process.arguments, " "));
    for (const auto& [name, value] : process.environment) text += fmt::format("{} {}\n", name, value);
  }
  for (const char punctuation : {':', '=', '"', '\''}) std::ranges::replace(text, punctuation, ' ');
  return text;
}

std::string configured_value(const NodeSpec& node, const UpstreamDefault& known) {
  if (known.fixed != nullptr) return known.fixed;
  std::istringstream words(configuration_words(node));
  for (std::string word; words >> word;) {
    if (word == known.setting && words >> word) return word;
  }
  return known.upstream;
}

}  // namespace

std::vector<RunRecord::ChangedDefault> changed_defaults_of(const std::vector<NodeSpec>& nodes) {
  std::vector<RunRecord::ChangedDefault> changed;
  for (const UpstreamDefault& known : kUpstreamDefaults) {
    const auto node = std::ranges::find_if(nodes, [&](const NodeSpec& one) {
      return one.component == known.component && !one.found && !one.files.empty();
    });
    if (node == nodes.end()) continue;
    const std::string value = configured_value(*node, known);
    if (value != known.upstream) changed.push_back({known.server, known.setting, value, known.upstream, known.affects});
  }
  return changed;
}

}  // namespace chamber
