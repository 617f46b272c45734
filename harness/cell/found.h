// A team's own components, as they were found in a Kubernetes cluster. Plain data.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/cell/node.h"
#include "harness/document/shape.h"
#include "harness/result/weakness.h"

namespace chamber {

// Values of Clue::affects. A run stores them, so they must not change.
inline constexpr const char* kAffectsStart = "start";                // the component cannot start
inline constexpr const char* kAffectsInstallation = "installation";  // the run is then inconclusive
inline constexpr const char* kAffectsChange = "change";              // also inconclusive

// What a weakness causes when a fault hits the component. A report names the warning beside such a result.
enum class Harm : std::uint8_t { kOther, kDowntime, kDataLoss };

// The other values: "vault downtime", "postgres data loss", and empty for kOther.
struct Affected {
  std::string component;
  Harm harm = Harm::kOther;

  [[nodiscard]] std::string text() const;
  [[nodiscard]] static Affected read(const std::string& affects);
};

// A fact, and the object that shows it.
struct Clue {
  std::string fact;     // "3 nodes"
  std::string seen_in;  // "StatefulSet vault/vault"
  // For a warning, the harm that it can explain.
  std::string affects = {};
  std::string topic = {};  // see harness/base/warning_topics.h
  // For a warning, what `fact` says to set, and the same as a value of the component's usual chart. Not stored.
  std::string setting = {};
  std::string value = {};
  std::optional<Weakness> weakness = {};
};

// Where the administrator's credentials are.
struct FoundLogin {
  std::string user;              // "postgres"; empty: a Secret has it
  std::string name_space;        //
  std::string secret;            // the Secret's name; empty: there is none
  std::string user_key;          // of the Secret
  std::string password_key;      //
  std::string user_secret = {};  // has `user_key`, if `secret` does not
  std::string password = {};     // without a Secret: the manifest's plain text. Never write it to a file.
};

// How its listeners are verified.
struct FoundTls {
  std::string secret;          // with the CA certificate; empty: no TLS
  std::string key;             // of the Secret
  std::string name;            // that each node's certificate has
  std::string authority = {};  // the CA certificate, once it was read
};

struct FoundComponent {
  std::string component;       // "vault", as a stack knows it
  std::string made_by;         // "hashicorp/vault-helm"
  std::vector<FoundPod> pods;  // the component's nodes, in their order
  std::uint16_t port = 0;      // that they listen on for clients
  std::string process;         // the name of the server's program
  std::string selector;        // the value of the hint `pods` that chooses this deployment
  // The clients' Service, and its address and port.
  std::string service;  // "vault-active.vault.svc"
  std::string address;  // "None" for a headless Service
  std::uint16_t service_port = 0;
  std::string configuration;  // the server's own, as the cluster has it
  FoundLogin login;
  FoundTls tls;
  std::string issuer;            // of identity: "https://login.example:8443"
  std::string manager;           // the cluster manager that chooses its primary; empty: none
  bool serves_identity = false;  // of postgres: it is the database of the team's identity server
  double failover_s = 0;         // of postgres: the hint `failover`; 0: not given
  double rpo_s = 0;              // the hint `rpo`; 0: not given
  bool replaces_ours = false;    // it can replace the built-in component
  std::string why_untested;      // if it cannot: the reason, and what to do
  bool lacks_database = false;   // that reason is that the platform has no database for it; not stored
  bool is_controller = false;    // see Chart::is_controller; `process` is then the name of its container
  // Further facts, which only the component's own code reads.
  std::map<std::string, std::string> traits;
  // How many times as long as the built-in component it takes to replace a lost leader, and the setting that says so.
  double slower = 1;
  std::string why_slower;
  std::vector<Clue> clues;           // how all this is known
  std::vector<std::string> missing;  // why it is not complete (yet): "vault/vault-2 waits: …"

  [[nodiscard]] bool is_headless() const { return address == "None"; }
  // Empty when it is not set.
  [[nodiscard]] std::string trait(const std::string& name) const;
};

[[nodiscard]] const document::Shape<Clue>& clue_shape();
[[nodiscard]] const document::Shape<FoundComponent>& found_shape();

}  // namespace chamber
