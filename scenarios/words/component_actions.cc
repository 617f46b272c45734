// What scenarios can ask of each component: names, parameters, documentation.
#include <iterator>

#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

ParameterSpec count(const char* name, const char* doc, std::int64_t fallback) {
  return {.name = name,
          .type = ParameterType::kWhole,
          .doc = doc,
          .fallback = fallback,
          .bounds = document::Bounds<std::int64_t>{1, 10}};
}

// How it is done rightly; false is the mistake that a scenario's fails_when makes.
ParameterSpec rightly(const char* name, const char* doc) {
  return {.name = name, .type = ParameterType::kFlag, .doc = doc, .fallback = true};
}

// What is done at once, and to a component as a whole.
FaultSpec whole(const std::string& name, const char* doc, std::vector<ParameterSpec> parameters = {}) {
  return {.name = name,
          .doc = doc,
          .lasting = Lasting::kNo,
          .parameters = std::move(parameters),
          .component = name.substr(0, name.find('.')),
          .takes_target = false};
}

ParameterSpec finish() {
  return rightly("finish", "False: it is given up before its end, and taken for done.");
}

// About what Vault keeps for others.
std::vector<FaultSpec> vault_secret_actions() {
  const ParameterSpec at_most = {.name = "at_most",
                                 .type = ParameterType::kDuration,
                                 .doc = "No password may get older than this.",
                                 .required = true};
  const ParameterSpec into = {.name = "into",
                              .type = ParameterType::kChoice,
                              .doc = "Where it is restored.",
                              .fallback = ParameterValue(std::string("fresh")),
                              .choices = {{"fresh", "A server of its own, beside the cluster."},
                                          {"cluster", "The running cluster, which forgets what came after it."}}};
  const ParameterSpec latest = rightly("latest", "False: the snapshot is from before the last writes.");
  return {
      whole("vault.rotate-static-role", "Gives the database engine's static role a new password."),
      whole("vault.rotate-database-root",
            "Gives Vault's own account in the database a password that nobody else knows.", {finish()}),
      {.name = "vault.watch-passwords",
       .doc = "How old the static role's password gets until Vault replaces it (stack.vault.password_lifetime).",
       .parameters = {at_most},
       .component = "vault",
       .takes_target = false},
      {.name = "vault.restore",
       .doc = "A snapshot is restored into a fresh server or the running cluster; whether every secret is in it is "
              "looked at.",
       .lasting = Lasting::kNo,
       .parameters = {latest, into},
       .component = "vault",
       .takes_target = false,
       .only_with = std::make_pair("seal", "shamir")},
      whole("vault.try-access",
            "Every application tries every one's secrets and transit key; whether it gets at its own alone is looked "
            "at.")};
}

std::vector<FaultSpec> vault_actions() {
  const ParameterSpec few = count("few", "How many shares are tried that are too few.", 2);
  const ParameterSpec shares = count("shares", "Into how many shares the new key is split.", 5);
  const ParameterSpec threshold = count("threshold", "How many of them are needed.", 3);
  const ParameterSpec lifetime = {.name = "lifetime",
                                  .type = ParameterType::kDuration,
                                  .doc = "Of each certificate, in whole seconds.",
                                  .required = true,
                                  .bounds = document::Bounds<std::int64_t>{Duration(std::chrono::seconds(2)).count(),
                                                                           Duration(std::chrono::hours(24)).count()}};
  const ParameterSpec renew = rightly("renew", "False: nobody renews them, and they expire.");
  const ParameterSpec keep = rightly("keep", "False: what was written before is deleted.");
  const auto of_shares = std::make_pair("seal", "shamir");
  return {
      whole("vault.step-down",
            "The active node gives up its leadership (sys/step-down); for 10 s it does not stand again."),
      {.name = "vault.seal",
       .doc = "The node forgets its keys (sys/seal) until the fault's end; then it is unsealed.",
       .component = "vault"},
      {.name = "vault.unseal-with-wrong-shares",
       .doc = "Restarts the node and tries too few shares, one many times, foreign ones, and last the right ones.",
       .lasting = Lasting::kNo,
       .parameters = {few},
       .component = "vault",
       .only_with = of_shares},
      {.name = "vault.rekey",
       .doc = "Splits a new key into new shares (sys/rekey), and tries the old and the new ones on a standby.",
       .lasting = Lasting::kNo,
       .parameters = {shares, threshold, finish()},
       .component = "vault",
       .takes_target = false,
       .least_nodes = 2,
       .only_with = of_shares},
      whole("vault.rotate-barrier", "Takes a new key for all that is written from now on (sys/rotate)."),
      whole("vault.generate-root",
            "Generates a root token from a quorum of shares and no token (sys/generate-root), uses it and revokes it."),
      {.name = "vault.block-audit",
       .doc = "The node's audit log can't be written until the fault's end.",
       .component = "vault"},
      {.name = "vault.rotate-audit",
       .doc = "The node's audit log gets another name, and the server opens a new one.",
       .lasting = Lasting::kNo,
       .parameters = {keep},
       .component = "vault"},
      {.name = "vault.short-certificates",
       .doc = "The node shows short-lived certificates from Vault's PKI, renewed at two thirds of their life.",
       .parameters = {lifetime, renew},
       .component = "vault"},
      {.name = "vault.watch-certificates",
       .doc = "Whether every listener of the cell shows a certificate of Vault's PKI, and at the end a renewed one.",
       .component = "vault",
       .takes_target = false}};
}

std::vector<FaultSpec> postgres_actions() {
  const ParameterSpec log = rightly("log", "The log since the base backup is restored too.");
  const ParameterSpec reads =
      rightly("reads", "False: the verification reads no file, and asks only for the backup's state.");
  const ParameterSpec to = {.name = "to",
                            .doc = "The version: such as 15.20 or 17; `chamber servers get postgresql@15.20` gets it.",
                            .required = true};
  const ParameterSpec per_second = {.name = "per_second",
                                    .type = ParameterType::kByteSize,
                                    .doc = "What is written into it, such as 8MiB.",
                                    .required = true,
                                    .bounds = document::Bounds<std::int64_t>{1 << 20, 1 << 28}};
  return {
      whole("postgres.switchover", "Patroni is asked to hand over from the primary to a standby that has everything."),
      whole("postgres.reload-certificate",
            "Gives each node a new certificate and Patroni a SIGHUP; every port must serve it within 10 s."),
      whole("postgres.restore",
            "The backup is restored into a fresh server, up to a point that is named now; whether every row is in "
            "it is looked at.",
            {log}),
      whole("postgres.upgrade",
            "PostgreSQL itself goes on in another version: a minor one node by node, a major one by pg_upgrade.", {to}),
      {.name = "postgres.write-log",
       .doc = "So much is written into the log, with a checkpoint every 5 s.",
       .parameters = {per_second},
       .component = "postgres",
       .takes_target = false},
      whole("postgres.damage-backup",
            "One byte of the base backup, then one of the archived log, is wrong for a while; whether a "
            "verification says so is looked at.",
            {reads})};
}

std::vector<FaultSpec> rebuild_actions() {
  const ParameterSpec each_within = {
      .name = "each_within",
      .type = ParameterType::kDuration,
      .doc = "After so long a step is given up: object store, Vault, PostgreSQL, applications.",
      .fallback = ParameterValue(Duration(std::chrono::minutes(5)))};
  std::vector<FaultSpec> both{
      whole("platform.back-up", "A snapshot of Vault and PostgreSQL's log until now go to the object store."),
      whole("platform.rebuild",
            "Every node is killed and wiped but for the object store's drives, and all is made again of the last "
            "platform.back-up.",
            {each_within, rightly("old_masterkey", "False: identity gets a masterkey that is drawn anew.")})};
  for (FaultSpec& spec : both) {
    spec.component = "postgres";  // whose backups bring Vault and the object store with them
    spec.only_with = std::make_pair("backups", "true");
  }
  return both;
}

// Beside Vault's own.
std::vector<FaultSpec> access_actions() {
  return {
      whole("postgres.try-access", "Every role tries every table; whether it gets at its own alone is looked at.",
            {rightly("apart", "False: the load's role may read all data.")}),
      whole("objectstore.try-access", "Two tenants, and who has no key, try every bucket.",
            {rightly("apart", "False: a tenant's policy has a wildcard for its bucket.")}),
      whole("identity.try-access", "Owners and members of two organisations (the stand-in has one) look each other up.",
            {rightly("apart", "False: members are made owners.")})};
}

// Of identity, the object store and all together.
std::vector<FaultSpec> other_actions() {
  const ParameterSpec order = {
      .name = "order",
      .type = ParameterType::kChoice,
      .doc = "Of adding and removing.",
      .fallback = ParameterValue(std::string("add_first")),
      .choices = {{"add_first", "Add the new key, switch to it, remove the old one: nobody is ever without."},
                  {"remove_first", "Remove the old key, then add the new one: careless."}}};
  const ParameterSpec overlap = {.name = "overlap",
                                 .type = ParameterType::kDuration,
                                 .doc = "How long the old keys stay after the switch, for what is under way.",
                                 .fallback = ParameterValue(Duration(std::chrono::seconds(1)))};
  const ParameterSpec restart = rightly("restart", "Start the nodes again, without which they keep the old keys.");
  return {
      {.name = "platform.knock",
       .doc = "Whether a listener takes plain text or an old TLS, or shows what another authority signed; of pods also "
              "whom they reach and which Secrets they may read.",
       .lasting = Lasting::kNo,
       .takes_target = false},
      whole("metrics.look-for-series", "Whether some server exports each series that a rule or the dashboard names."),
      whole("kms.rotate-key", "The key gets new material; whether it still opens what the old one sealed is looked at.",
            {rightly("keep", "False: the old material is gone.")}),
      whole("identity.rotate-machine-keys",
            "Each machine user that logs in with a key gets another; whether the old one is then refused is looked "
            "at.",
            {order, overlap}),
      whole("objectstore.rotate-keys",
            "New root keys reach every node through Vault, and the nodes are started again; whether the old ones "
            "are then refused is looked at.",
            {restart})};
}

}  // namespace

std::vector<FaultSpec> component_actions() {
  std::vector<FaultSpec> all = vault_actions();
  for (std::vector<FaultSpec> some :
       {vault_secret_actions(), postgres_actions(), rebuild_actions(), access_actions(), other_actions()}) {
    std::move(some.begin(), some.end(), std::back_inserter(all));
  }
  return all;
}

}  // namespace chamber::language
