// What a cell does with a team's own configuration files.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "harness/cell/team_hosts.h"
#include "harness/document/source.h"
#include "harness/document/written_key.h"

namespace chamber::language {

// Of several changes to one key, the last class in this order counts. From kAssumed on, the first screen shows it.
enum class ChangeClass : std::uint8_t {
  kHarmless,  // it cannot matter, such as `daemon` or the log's format
  kRenamed,   // a name, address, path or secret became the cell's
  kAssumed,   // the files do not say, so chamber chose
  kDiffers,   // any other change
  kWarning,   // no change: the file does not do what it seems to, in production too
};

struct Reason {
  ChangeClass change;
  std::string text;  // a clause without a full stop and without secrets: "a node has no watchdog"
};

struct FileKey {
  enum class Use : std::uint8_t { kAsWritten, kReplaced, kAdded, kIgnored, kUnsupported, kNoted };

  std::string key;  // its path in the file: "listener.tcp.address"; a note may have none
  document::Source source;
  Use use = Use::kUnsupported;
  std::string why = {};
  std::string kind = {};  // of its file
  ChangeClass change = ChangeClass::kDiffers;
  std::string value = {};  // the new one, if it is a number or a flag
  bool is_removed = false;
};

// Hosts that a file names. Each is HOST or HOST:PORT; the port only tells apart the entries of a list that share a
// host.
struct NamedHosts {
  enum class Kind : std::uint8_t {
    kOwn,     // all are names of the file's own node
    kPeers,   // one for each node, so they give the number of nodes
    kOthers,  // the same, but the file's own node may be left out
    kSome,    // different nodes, but not necessarily all
    kBeside,  // no hosts: each node of the file's component has a member of `component` on its host
  };

  std::string component;  // whose nodes they are
  Kind kind;
  std::vector<std::string> hosts;
  document::Source source;
};

// What the files say about the team's hosts, before any of them is changed.
struct FileSurvey {
  std::vector<NamedHosts> hosts = {};
  std::map<std::string, TeamPort> ports = {};  // the first survey that has a port decides it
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
  std::map<std::string, std::string> log_texts = {};
  std::vector<WrittenKey> quoted = {};  // the keys that the component's causes.yaml names
};

}  // namespace chamber::language
