// Who got at what, and who should have: the finding of an action that tries every pair.
#pragma once

#include <map>
#include <set>
#include <string>

#include "harness/cell/fault.h"

namespace chamber {

class AccessTable {
 public:
  // One attempt; a pair may have many.
  void add(const std::string& who, const std::string& what, bool may, bool got);
  [[nodiscard]] std::size_t attempts() const { return attempts_; }
  // Held when each got at all that it may and at nothing else, and there were attempts of both sorts. With the table.
  [[nodiscard]] CheckedGuarantee finding(std::string promise) const;

 private:
  struct Pair {
    std::size_t tried = 0;
    std::size_t got = 0;
    bool wrong = false;
  };
  [[nodiscard]] std::string table() const;

  std::map<std::string, std::map<std::string, Pair>> rows_;
  std::set<std::string> columns_;
  std::set<std::string> wrong_;
  std::size_t attempts_ = 0;
  std::size_t allowed_ = 0;
};

}  // namespace chamber
