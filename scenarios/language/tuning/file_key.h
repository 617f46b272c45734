// What a cell does with a team's own configuration files.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "harness/cell/team_hosts.h"
#include "harness/document/source.h"

namespace chamber::language {

struct FileKey {
  enum class Use : std::uint8_t { kAsWritten, kReplaced, kAdded, kIgnored, kUnsupported };

  std::string key;  // its path in the file: "listener.tcp.address"
  document::Source source;
  Use use = Use::kUnsupported;
  std::string why = {};
  std::string kind = {};  // of its file
};

// What a plan must know of the files, as a setting of their component.
struct FileSetting {
  std::string name;  // "ttl", "patroni_config.synchronous_node_count"
  nlohmann::json value;
  document::Source source;
};

struct FileReading {
  std::vector<FileKey> keys = {};
  std::vector<FileSetting> settings = {};  // of two with the same name, the later one counts
  std::map<std::string, TeamPort> ports = {};
  std::map<std::string, std::string> log_texts = {};
};

}  // namespace chamber::language
