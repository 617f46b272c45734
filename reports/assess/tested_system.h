// The nodes that a run's clients passed, under the team's names.
#pragma once

#include <string>
#include <vector>

#include "matrix/result.h"

namespace chamber {

namespace language {
struct Plan;
}  // namespace language

struct ClientPath {
  struct Tier {
    std::string title;               // "PostgreSQL 15.18 and Patroni 4.1.6"
    std::vector<std::string> hosts;  // the team's name of each node, or else the cell's
  };

  std::string service = {};       // the component at its end; empty: the run did not get that far
  std::vector<Tier> tiers = {};   // in the order in which a request passes them
  std::vector<Tier> behind = {};  // the other servers that the service needs

  // "Clients → HAProxy 2.6 (lb1) → PostgreSQL 15.18 (db1, db2), with etcd 3.5 (e1)"
  [[nodiscard]] std::string text() const;
};

// Of the plan's first load.
[[nodiscard]] ClientPath client_path(const language::Plan& plan, const matrix::Facts& facts);

}  // namespace chamber
