// What a cell has of a team's own hosts: their files, names and ports. A plan has it without the files' contents.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/result.h"

namespace chamber {

struct TeamFile {
  std::string component;
  std::string kind;                      // its key under `files`; empty for a file under `copy`
  std::string path;                      // as the environment has it, relative to the project
  std::string sha256 = {};               //
  std::vector<std::string> ignore = {};  // keys to run without
  std::string destination = {};          // of a copy, in the nodes
  unsigned mode = 0;                     // of a copy
  std::string content = {};
};

struct TeamPort {
  std::uint16_t number = 0;
  bool has_tls = true;
};

struct TeamHosts {
  std::vector<TeamFile> files = {};
  std::map<std::string, std::string> names = {};      // the node of each name or address
  std::map<std::string, TeamPort> ports = {};         // those that the files decide: "vault.api"
  std::map<std::string, std::string> log_texts = {};  // what the servers log in place of a text that chamber knows

  // Null when there is none.
  [[nodiscard]] const TeamFile* file(std::string_view kind) const;
  [[nodiscard]] bool configures(std::string_view component) const;
  // Whether `copy` gives the component's nodes this file, or files in this directory.
  [[nodiscard]] bool copies(std::string_view component, std::string_view path) const;
  // Otherwise it is `usual`, with TLS.
  [[nodiscard]] TeamPort port(const std::string& name, std::uint16_t usual) const;
  // Those that a resolver can have, so without addresses.
  [[nodiscard]] std::vector<std::string> names_of(std::string_view node) const;
};

[[nodiscard]] nlohmann::json to_json(const TeamHosts& hosts);
// kInput for anything else than to_json() writes.
[[nodiscard]] Result<TeamHosts> team_hosts_from_json(const nlohmann::json& text);

}  // namespace chamber
