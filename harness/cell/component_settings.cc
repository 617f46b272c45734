#include "harness/cell/component_settings.h"

namespace chamber {

using namespace std::chrono_literals;  // house: literals alone

const SettingsTable<VaultSettings>& VaultSettings::table() {
  using S = VaultSettings;
  static const SettingsTable<S> kTable =
      SettingsTable<S>()
          .whole("performance_multiplier", &S::performance_multiplier, {1, 10},
                 "Raft's time-outs are multiplied by it; 1 is advised for production.")
          .whole("shares", &S::shares, {1, 10}, "Into how many its key is split.")
          .whole("threshold", &S::threshold, {1, 10}, "How many of the shares are needed.")
          .choice("seal", &S::seal,
                  {{"shamir", "Shares of its key, given by an operator."},
                   {"transit", "The component transit; nobody has to do anything."},
                   {"awskms", "The component kms, an emulator of AWS KMS; nobody has to do anything."}},
                  "What unseals a node.")
          .flag("attended", &S::attended, "An operator gives a node that was restarted its shares.")
          .flag("audited", &S::audited, "Requests are written to an audit log; without one Vault answers all the same.")
          .whole("audit_logs", &S::audit_logs, {1, 3},
                 "How many of these there are; Vault answers as long as one of them can be written.")
          .flag("root_revoked", &S::root_revoked, "The root token is revoked when all is set up.")
          .flag("backups", &S::backups, "A Raft snapshot of the bring-up's end is put into the object store.")
          .choice("certificates", &S::certificates,
                  {{"authority", "The cell's authority, before anything runs."},
                   {"pki", "Vault's PKI engine, as soon as it can; renewed at two thirds of their life."}},
                  "Who issues the listeners' certificates.")
          .duration("certificate_lifetime", &S::certificate_lifetime, {15s, 72h},
                    "Of those that the PKI engine issues, in whole seconds.")
          .duration("password_lifetime", &S::password_lifetime, {5s, 24h * 365},
                    "How long the database's static role has a password until Vault gives it the next, in whole "
                    "seconds.");
  return kTable;
}

const SettingsTable<PostgresSettings>& PostgresSettings::table() {
  using S = PostgresSettings;
  static const SettingsTable<S> kTable =
      SettingsTable<S>()
          .choice("replication", &S::replication,
                  {{"synchronous", "Commits wait for a standby; only one that has them all is promoted."},
                   {"strict", "As synchronous, and no commit at all while there is no standby."},
                   {"asynchronous", "Commits wait for nobody: a failover can lose acknowledged ones."}},
                  "What a commit waits for.")
          .choice("synchronous_commit", &S::synchronous_commit,
                  {{"on", "Until the standby has flushed it."},
                   {"remote_apply", "Until the standby shows it."},
                   {"remote_write", "Until the standby's kernel has it."},
                   {"local", "Until it is flushed locally."},
                   {"off", "Not even that."}},
                  "PostgreSQL's synchronous_commit.")
          .flag("fsync", &S::fsync, "PostgreSQL's fsync; without it a lost host loses acknowledged commits.")
          .duration("ttl", &S::ttl, {3s, 1h},
                    "How long Patroni's leader lock lasts, and a session whose client fell silent.")
          .duration("loop_wait", &S::loop_wait, {1s, 1h}, "How often Patroni looks.")
          .duration("retry_timeout", &S::retry_timeout, {3s, 1h}, "How long Patroni retries the store and PostgreSQL.")
          .duration("primary_start_timeout", &S::primary_start_timeout, {0s, 1h},
                    "How long a crashed primary may take to start before a standby takes over.")
          .flag("failsafe", &S::failsafe, "Patroni's failsafe_mode: go on without the store while all members answer.")
          .flag("rewind", &S::rewind,
                "A former primary that wrote on alone joins again by pg_rewind; without, by a copy of everything.")
          .choice("store", &S::store,
                  {{"auto", "In Kubernetes where nodes are pods; there the stack has no dcs. Elsewhere in etcd."},
                   {"etcd", "In etcd everywhere."}},
                  "Where Patroni keeps its leader lock.")
          .flag("backups", &S::backups,
                "A base backup and every segment of the log go to the object store (pgBackRest).");
  return kTable;
}

const SettingsTable<IdentitySettings>& IdentitySettings::table() {
  using S = IdentitySettings;
  static const SettingsTable<S> kTable =
      SettingsTable<S>().whole("connections", &S::connections, {1, 100}, "The most PostgreSQL connections of a node.");
  return kTable;
}

const SettingsTable<LoadBalancerSettings>& LoadBalancerSettings::table() {
  using S = LoadBalancerSettings;
  static const SettingsTable<S> kTable =
      SettingsTable<S>()
          .duration(
              "check_every", &S::check_every, {50ms, 60s},
              "How often it asks a server that is down whether it may be used; one that is up once a second at most.")
          .duration("check_timeout", &S::check_timeout, {50ms, 10min}, "How long a server may take to answer that.");
  return kTable;
}

const SettingsTable<MetricsSettings>& MetricsSettings::table() {
  using S = MetricsSettings;
  static const SettingsTable<S> kTable =
      SettingsTable<S>()
          .duration("alert_after", &S::alert_after, {0s, 1h},
                    "How long a harm lasts until our rules make an alert of it, in whole seconds.")
          .text("rules", &S::rules, "A file with your own rules for Prometheus, relative to the scenario's; or none.")
          .text("dashboard", &S::dashboard,
                "A file with a dashboard of yours for Grafana, for metrics.look-for-series; or none.")
          .duration("warn_before", &S::warn_before, {0s, 1h},
                    "How long before a certificate's end our rules warn of it, in whole seconds.");
  return kTable;
}

const SettingsTable<ApplicationSettings>& ApplicationSettings::table() {
  using S = ApplicationSettings;
  static const SettingsTable<S> kTable =
      SettingsTable<S>()
          .duration("render_interval", &S::render_interval, {1s, 1h}, "How often the agent looks for a new secret.")
          .duration("token_lifetime", &S::token_lifetime, {5s, 24h},
                    "How long the agent's token holds when it isn't renewed, in whole seconds.")
          .flag("logs_in_again", &S::logs_in_again,
                "What the agent logs in with is good more than once; Kubernetes' tokens always are.");
  return kTable;
}

}  // namespace chamber
