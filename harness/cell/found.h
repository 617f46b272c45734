// Components that others made and started, as they were found in a Kubernetes cluster. Plain data.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/cell/node.h"
#include "harness/document/shape.h"

namespace chamber {

// Something that was seen there, and the object that says it.
struct Clue {
  std::string fact;     // "3 nodes"
  std::string seen_in;  // "StatefulSet vault/vault"
};

// What clients log in with. Of a secret only the place is known here.
struct FoundLogin {
  std::string user;          // "postgres"; empty: the Secret says it
  std::string name_space;    //
  std::string secret;        // the Secret's name; empty: there is none
  std::string user_key;      // of it
  std::string password_key;  //
};

// How its listeners are verified.
struct FoundTls {
  std::string secret;          // with the certificate of who signed theirs; empty: they speak plain text
  std::string key;             // of it
  std::string name;            // that each node's certificate has
  std::string authority = {};  // what stands there, once it was read
};

struct FoundComponent {
  std::string component;       // "vault", as a stack knows it
  std::string made_by;         // "hashicorp/vault-helm"
  std::vector<FoundPod> pods;  // the component's nodes, in their order
  std::uint16_t port = 0;      // that they listen on for clients
  // The Service that clients go by, and its address and port.
  std::string service;  // "vault-active.vault.svc"
  std::string address;
  std::uint16_t service_port = 0;
  std::string configuration;  // the server's own, as the cluster has it
  FoundLogin login;
  FoundTls tls;
  std::string issuer;            // of identity: "https://login.example:8443"
  bool has_patroni = false;      // of postgres
  bool serves_identity = false;  // of postgres: it is their identity's database, and both are tested together
  double failover_s = 0;         // of postgres without Patroni: what the team says it takes; 0: nobody did
  bool replaces_ours = false;    // where its Adoption says so; else ours is tested, and stands beside it
  // How many times as long as ours it takes by its configuration to replace a leader that was lost, and what says so.
  double slower = 1;
  std::string why_slower;
  std::vector<Clue> clues;           // how all this is known
  std::vector<std::string> missing;  // why it is not whole (yet): "vault/vault-2 waits: …"
};

[[nodiscard]] const document::Shape<Clue>& clue_shape();
[[nodiscard]] const document::Shape<FoundComponent>& found_shape();

}  // namespace chamber
