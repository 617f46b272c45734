// A key of a team's own file, in that file's words. A finding names it as its cause.
#pragma once

#include <string>

namespace chamber {

struct WrittenKey {
  std::string key;               // "ttl"
  std::string value = {};        // never a secret; of a key that the file lacks, the default, if it is known
  std::string file = {};         // empty: no file of the team configures this server
  int line = 0;                  // 0: the file lacks the key
  std::string separator = ": ";  // between the key and its value
  std::string name = {};         // in the components' causes.yaml: "postgres.ttl"

  bool operator==(const WrittenKey&) const = default;
};

}  // namespace chamber
