// What each component can be set to. A setting is a member here and a row of the component's table (settings_table.h)
// in component_settings.cc; all else follows.
#pragma once

#include <chrono>
#include <string>

#include "harness/cell/settings_table.h"

namespace chamber {

struct VaultSettings {
  int performance_multiplier = 1;
  int shares = 5;
  int threshold = 3;
  std::string seal = "shamir";
  bool attended = true;
  bool audited = true;
  int audit_logs = 1;
  bool root_revoked = true;
  bool backups = false;
  std::string certificates = "authority";
  std::chrono::seconds certificate_lifetime = std::chrono::hours(24);
  std::chrono::seconds password_lifetime = std::chrono::hours(1);  // none is replaced by itself in a run

  [[nodiscard]] bool issues_certificates() const { return certificates == "pki"; }
  static const SettingsTable<VaultSettings>& table();
};

struct PostgresSettings {
  std::string replication = "synchronous";
  std::string synchronous_commit = "on";
  bool fsync = true;
  std::chrono::seconds ttl{8};
  std::chrono::seconds loop_wait{1};
  std::chrono::seconds retry_timeout{3};
  std::chrono::seconds primary_start_timeout{0};
  bool failsafe = false;
  bool rewind = true;
  std::string store = "auto";  // settled() makes one of the others, or kubernetes, of auto
  bool backups = false;

  [[nodiscard]] bool synchronous() const { return replication != "asynchronous"; }
  [[nodiscard]] bool strict() const { return replication == "strict"; }
  static const SettingsTable<PostgresSettings>& table();
};

struct IdentitySettings {
  std::string engine = "auto";  // auto | zitadel | standin: the component's engine, which is no setting
  int connections = 20;

  static const SettingsTable<IdentitySettings>& table();
};

struct LoadBalancerSettings {
  std::chrono::milliseconds check_every{300};
  std::chrono::milliseconds check_timeout{1000};

  static const SettingsTable<LoadBalancerSettings>& table();
};

struct ApplicationSettings {
  std::chrono::seconds render_interval{2};
  std::chrono::seconds token_lifetime = std::chrono::hours(24);
  bool logs_in_again = true;

  static const SettingsTable<ApplicationSettings>& table();
};

struct MetricsSettings {
  static constexpr const char* kNoFile = "none";
  std::chrono::seconds alert_after{2};
  std::string rules = kNoFile;      // what stands in the file that a scenario names
  std::string dashboard = kNoFile;  // the same
  std::chrono::seconds warn_before = std::chrono::minutes(10);

  static const SettingsTable<MetricsSettings>& table();
};

}  // namespace chamber
