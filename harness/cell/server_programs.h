// Where the programs of a server are, as nodes see them.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace chamber {

// Where a server's programs are on this machine, checked against fixtures/servers.yaml.
struct ServerPrograms {
  std::string version;                                   // "1.21.0"
  std::string source;                                    // "go module", "debian package", …
  std::function<std::string(std::string_view)> program;  // "initdb" -> "/usr/lib/postgresql/15/bin/initdb"
};

}  // namespace chamber
