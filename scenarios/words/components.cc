// The components that a stack may have: counts, engines, settings.
#include "harness/cell/component_settings.h"
#include "scenarios/language/stack.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

using document::Named;

// Patroni's own rule for its timing (Patroni documentation, "Dynamic configuration settings").
std::string patroni_timing(const ResolvedComponent& postgres) {
  const auto ttl = postgres.settings.get<Duration>("ttl");
  const auto loop_wait = postgres.settings.get<Duration>("loop_wait");
  const auto retry_timeout = postgres.settings.get<Duration>("retry_timeout");
  for (const char* name : {"ttl", "loop_wait", "retry_timeout", "primary_start_timeout"}) {
    const auto setting = postgres.settings.get<Duration>(name);
    if (!setting || *setting % std::chrono::seconds(1) == Duration(0)) continue;
    return fmt::format("Patroni takes whole seconds, and {} is {}", name, document::to_text(*setting));
  }
  if (!ttl || !loop_wait || !retry_timeout || *loop_wait + 2 * *retry_timeout <= *ttl) return {};
  return fmt::format(
      "Patroni needs loop_wait + 2 × retry_timeout ≤ ttl, and {} + 2 × {} is more than {}; write a ttl of at least {}",
      document::to_text(*loop_wait), document::to_text(*retry_timeout), document::to_text(*ttl),
      document::to_text(*loop_wait + 2 * *retry_timeout));
}

ParameterSpec patroni_version() {
  return {.name = "patroni",
          .doc =
              "Patroni's version, such as 3.1.0; `chamber servers get patroni@3.1.0` installs it. The default is the "
              "pinned version."};
}

bool is_dotted_number(const std::string& text) {
  return text.find_first_not_of("0123456789.") == std::string::npos && !text.starts_with('.') && !text.ends_with('.') &&
         text.find("..") == std::string::npos;
}

std::string postgres_rule(const ResolvedComponent& postgres) {
  const auto patroni = postgres.settings.get<std::string>("patroni");
  if (patroni && !is_dotted_number(*patroni)) {
    return fmt::format("patroni is {}, which is not a version; write one such as 3.1.0", document::quote(*patroni));
  }
  return patroni_timing(postgres);
}

// What may be hurt of so many nodes: where a majority does the work (Raft, and MinIO's writes), where each one does,
// and where a commit is on the primary and one standby.
constexpr auto kMinority = [](std::int64_t nodes) { return (nodes - 1) / 2; };
constexpr auto kAllButOne = [](std::int64_t nodes) { return nodes - 1; };
constexpr auto kPrimaryOrStandby = [](std::int64_t nodes) { return std::int64_t{nodes > 1 ? 1 : 0}; };

ParameterSpec can_lose_power() {
  return {.name = "can_lose_power",
          .type = ParameterType::kFlag,
          .doc =
              "Its nodes' disks forget what was not synced when their power is lost, which `chamber chaos` then draws "
              "too. A lose_power of the scenario's own needs no such word.",
          .fallback = false};
}

ParameterSpec can_limit_memory() {
  return {.name = "can_limit_memory",
          .type = ParameterType::kFlag,
          .doc =
              "Its nodes' memory can be limited, which takes root and which `chamber chaos` then draws too. A "
              "limit_memory of the scenario's own needs no such word.",
          .fallback = false};
}

std::vector<ParameterSpec> and_what_chaos_may(std::vector<ParameterSpec> settings) {
  settings.push_back(can_lose_power());
  settings.push_back(can_limit_memory());
  return settings;
}

ComponentSpec postgres() {
  std::vector<ParameterSpec> settings = PostgresSettings::table().specs();
  settings.push_back(patroni_version());
  return {.name = "postgres",
          .doc = "PostgreSQL under Patroni, with automatic failover.",
          .minimal = 1,
          .production = 3,
          .tolerates = kPrimaryOrStandby,
          .needs = {"dcs", "loadbalancer"},
          .needs_when = {{"backups", "true", "vault"}, {"backups", "true", "objectstore"}},
          .engines = {{"postgresql", "PostgreSQL and Patroni."}},
          .settings = and_what_chaos_may(std::move(settings)),
          .rule = postgres_rule};
}

std::string vault_shares(const ResolvedComponent& vault) {
  const auto shares = vault.settings.get<std::int64_t>("shares");
  const auto threshold = vault.settings.get<std::int64_t>("threshold");
  if (!shares || !threshold || *threshold <= *shares) return {};
  return fmt::format("a threshold of {} can't be reached with {} shares; write at most {}", *threshold, *shares,
                     *shares);
}

ComponentSpec vault() {
  return {.name = "vault",
          .doc = "HashiCorp Vault on Raft storage.",
          .minimal = 1,
          .production = 3,
          .impossible = {{2, "Raft needs both of two nodes for a quorum, so either one's loss stops it; write 1 or 3"}},
          .tolerates = kMinority,
          .needs_when = {{"seal", "transit", "transit"}, {"seal", "awskms", "kms"}, {"backups", "true", "objectstore"}},
          .engines = {{"vault", "The server."}},
          .settings = and_what_chaos_may(VaultSettings::table().specs()),
          .rule = vault_shares};
}

// The ways to break it of fixtures/broken, where there are any.
void add_broken(ComponentSpec& component) {
  const std::vector<Named> choices = breakage_choices(component.name);
  if (choices.size() < 2) return;
  component.settings.push_back({.name = "broken",
                                .type = ParameterType::kChoice,
                                .doc = "Breaks its promises on purpose, to prove that the checks notice.",
                                .fallback = value("no"),
                                .choices = choices});
}

}  // namespace

std::vector<ComponentSpec> standard_components() {
  std::vector<ComponentSpec> all = {
      vault(),
      postgres(),
      {.name = "dcs",
       .doc = "etcd, in which Patroni keeps the leader lock.",
       .minimal = 1,
       .production = 3,
       .impossible = {{2, "Raft needs both of two nodes for a quorum, so either one's loss stops it; write 1 or 3"}},
       .tolerates = kMinority,
       .engines = {{"etcd", "The server."}},
       .settings = {can_lose_power()}},
      {.name = "loadbalancer",
       .doc = "HAProxy before PostgreSQL and identity.",
       .minimal = 1,
       .production = 2,
       .tolerates = kAllButOne,
       .engines = {{"haproxy", "The server."}},
       .settings = LoadBalancerSettings::table().specs()},
      {.name = "identity",
       .doc = "ZITADEL, the OpenID provider.",
       .minimal = 1,
       .production = 2,
       .tolerates = kAllButOne,
       .needs = {"postgres", "vault", "loadbalancer"},
       .engines = {{"auto", "ZITADEL when it is there, otherwise the stand-in."},
                   {"zitadel", "The real server."},
                   {"standin", "A server that behaves as ZITADEL does."}},
       .settings = IdentitySettings::table().specs()},
      {.name = "objectstore",
       .doc = "MinIO, an S3 object store.",
       .minimal = 1,
       .production = 4,
       .impossible = {{2, "MinIO's erasure code needs 4 nodes with one drive each; write 1 or 4"},
                      {3, "MinIO's erasure code needs 4 nodes with one drive each; write 1 or 4"}},
       .tolerates = kMinority,
       .needs = {"vault"},
       .engines = {{"minio", "The server."}}},
      {.name = "application",
       .doc = "Programs that take a secret from a file, which a Vault Agent keeps up to date.",
       .minimal = 0,
       .production = 0,
       .needs = {"vault"},
       .engines = {{"agent", "The Vault Agent."}},
       .settings = ApplicationSettings::table().specs()},
      {.name = "metrics",
       .doc = "Prometheus, Alertmanager and a blackbox exporter: the metrics of every server, and alerts of them.",
       .minimal = 0,
       .production = 0,
       .most = 1,
       .engines = {{"prometheus", "The server."}},
       .settings = MetricsSettings::table().specs()},
      {.name = "transit",
       .doc = "A second Vault, whose transit engine unseals the first.",
       .minimal = 0,
       .production = 0,
       .most = 1,
       .engines = {{"vault", "The server."}}},
      {.name = "kms",
       .doc = "An emulator of AWS KMS, whose key unseals Vault; reports mark it as a stand-in.",
       .minimal = 0,
       .production = 0,
       .most = 1,
       .engines = {{"local-kms", "The emulator."}}}};
  for (ComponentSpec& component : all) add_broken(component);
  return all;
}

}  // namespace chamber::language
