// What the clients do. Made in fixtures/platform/workloads.cc, which is given these parameters.
#include "scenarios/language/error_classes.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

ParameterSpec keys(std::int64_t fallback, const char* doc = "Over how many keys the operations are spread.") {
  return {.name = "keys",
          .type = ParameterType::kWhole,
          .doc = doc,
          .fallback = fallback,
          .bounds = document::Bounds<std::int64_t>{1, 1'000'000}};
}

ParameterSpec reads() {
  return {.name = "reads",
          .type = ParameterType::kPercentage,
          .doc = "The share of reads; the others write.",
          .fallback = document::Percentage{50}};
}

// The error classes of every workload that speaks HTTP (harness/load/http_workload.h), and these.
std::vector<std::string> http_errors(std::vector<std::string> own = {}) {
  own.insert(own.begin(), {"timeout", "not sent", "connection lost", "broken response", kAnyStatus});
  return own;
}

std::vector<std::string> vault_errors(std::vector<std::string> own = {}) {
  own.insert(own.begin(), {"sealed", "no active node", "redirected"});
  return http_errors(std::move(own));
}

std::vector<WorkloadSpec> of_vault() {
  const ParameterSpec remembers = {.name = "remembers",
                                   .type = ParameterType::kFlag,
                                   .doc = "Asks for the password once and goes on with it, as no application should.",
                                   .fallback = false};
  const ParameterSpec size = {.name = "size",
                              .type = ParameterType::kByteSize,
                              .doc = "Of what each secret holds beside its value; Vault takes no entry above 1 MiB.",
                              .bounds = document::Bounds<std::int64_t>{1, 1'000 << 10}};
  return {{"vault.register",
           "vault",
           "Reads and check-and-set writes of KV v2 secrets.",
           {keys(20), reads(), size},
           {"linearizable", "no_lost_acks", "valid_reads"},
           {"linearizable"},
           vault_errors()},
          {"application.secret",
           "application",
           "Replaces a secret in Vault while applications read it from their agent's file.",
           {reads()},
           {"staleness", "valid_reads"},
           {"valid_reads", "staleness"},
           {"timeout", "not acknowledged", "no file", "no number"}},
          {"vault.each_node",
           "vault",
           "Asks each node in turn, whatever its state, over a new TLS connection.",
           {},
           {},
           {},
           http_errors({"certificate expired"})},
          {"vault.static_login",
           "vault",
           "Logs in to the database with a static role, whose password Vault replaces. Needs postgres.",
           {remembers},
           {},
           {},
           http_errors({"turned away", "no connection"})},
          {"vault.database_credentials",
           "vault",
           "Has Vault issue database credentials, logs in with them, renews and revokes. Needs postgres.",
           {},
           {"credentials_live"},
           {"credentials_live"},
           vault_errors({"no connection", "no address"})},
          {"vault.audited",
           "vault",
           "Numbered requests of several kinds, to be found in the audit logs at the end.",
           {},
           {"audit_complete"},
           {"audit_complete"},
           http_errors({"no log"})}};
}

std::vector<WorkloadSpec> of_postgres() {
  const ParameterSpec isolation = {.name = "isolation",
                                   .type = ParameterType::kChoice,
                                   .doc = "PostgreSQL's isolation level of every transaction.",
                                   .fallback = value("serializable"),
                                   .choices = {{"serializable", "As if they ran one after the other."},
                                               {"repeatable_read", "Each sees one snapshot."},
                                               {"read_committed", "Each statement sees its own snapshot."}}};
  const ParameterSpec accounts = {.name = "accounts",
                                  .type = ParameterType::kWhole,
                                  .doc = "Each holds 100 at first.",
                                  .fallback = std::int64_t(8),
                                  .bounds = document::Bounds<std::int64_t>{2, 1000}};
  const ParameterSpec read_from = {
      .name = "read_from",
      .type = ParameterType::kChoice,
      .doc = "Which nodes a client reads from.",
      .fallback = value("one_node"),
      .choices = {
          {"one_node", "Each client stays with one, the primary included."},
          {"any_node", "Each read goes to the next."},
          {"sync_standby",
           "All reads go to the standby that is synchronous when the load begins, or without one to any standby."}}};
  const ParameterSpec few = keys(8, "How many keys are in use at one time; few make conflicts.");
  const std::vector<std::string> errors = {"timeout", "no connection", "connection lost", kAnySqlstate};
  return {{"postgres.append",
           "postgres",
           "Appends rows through the load balancer and reads them back.",
           {keys(20), reads()},
           {"no_lost_acks", "set_full", "monotonic_reads", "staleness", "valid_reads", "no_stale_reads"},
           {"no_lost_acks", "valid_reads", "no_stale_reads"},
           errors},
          {"postgres.list_append",
           "postgres",
           "Transactions that append to lists and read them.",
           {few, reads(), isolation},
           {"isolation", "no_stale_reads"},
           {"isolation", "no_stale_reads"},
           errors},
          {"postgres.rw_register",
           "postgres",
           "Transactions that write and read single values.",
           {few, reads(), isolation},
           {"isolation", "no_stale_reads"},
           {"isolation", "no_stale_reads"},
           errors},
          {"postgres.bank",
           "postgres",
           "Transfers between accounts, and reads of all of them.",
           {accounts, reads(), isolation},
           {"bank"},
           {"bank"},
           errors},
          {"postgres.replica_reads",
           "postgres",
           "Writes through the load balancer, reads straight from primary and standbys.",
           {keys(20), reads(), read_from},
           {"monotonic_reads", "staleness", "valid_reads"},
           {"valid_reads", "monotonic_reads"},
           errors}};
}

std::vector<WorkloadSpec> of_identity() {
  const ParameterSpec grant = {.name = "grant",
                               .type = ParameterType::kChoice,
                               .doc = "How machine users log in.",
                               .fallback = value("client_credentials"),
                               .choices = {{"client_credentials", "With a secret."},
                                           {"private_key_jwt", "With an assertion that their key signs."}}};
  const ParameterSpec retry_every = {
      .name = "retry_every",
      .type = ParameterType::kDuration,
      .doc =
          "How long after a failure it asks again, elsewhere, within its time-out; without this every answer counts.",
      .bounds = between(std::chrono::milliseconds(1), std::chrono::minutes(1))};
  return {{"identity.token",
           "identity",
           "Gets tokens, each key for a machine user of its own.",
           {keys(8), grant, retry_every},
           {},
           {},
           http_errors({"no key"})},
          {"identity.users",
           "identity",
           "Makes machine users through the management API and looks them up at the end.",
           {keys(8)},
           {"no_lost_acks"},
           {"no_lost_acks"},
           http_errors()},
          {"identity.token_lifecycle",
           "identity",
           "Has tokens issued by one node, uses them at others, has id tokens checked, revokes.",
           {},
           {"tokens_valid"},
           {"tokens_valid"},
           http_errors({"not looked up", "no key set"})}};
}

std::vector<WorkloadSpec> of_objectstore() {
  const ParameterSpec size = {.name = "size",
                              .type = ParameterType::kByteSize,
                              .doc = "Of one object.",
                              .fallback = document::ByteSize{4096},
                              .bounds = document::Bounds<std::int64_t>{1, 64 << 20}};
  return {{"objectstore.put_get",
           "objectstore",
           "Puts objects and gets them back.",
           {keys(20), reads(), size},
           {"linearizable", "no_lost_acks", "valid_reads", "no_stale_reads"},
           {"linearizable", "valid_reads", "no_stale_reads"},
           http_errors({"torn object", "denied object", kAnyS3Code})}};
}

}  // namespace

std::vector<WorkloadSpec> standard_workloads() {
  std::vector<WorkloadSpec> all;
  for (const auto& some : {of_vault(), of_postgres(), of_identity(), of_objectstore()}) {
    all.insert(all.end(), some.begin(), some.end());
  }
  return all;
}

}  // namespace chamber::language
