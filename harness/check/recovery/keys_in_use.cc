#include "harness/check/recovery/keys_in_use.h"

#include <map>

#include "harness/history/list_length.h"

namespace chamber {

std::size_t keys_in_use(const std::vector<const Operation*>& load) {
  std::map<std::uint64_t, std::uint64_t> lengths;
  std::size_t full = 0;
  std::size_t replaced = 0;
  for (const Operation* one : load) {
    const auto [length, is_new] = lengths.try_emplace(one->key);
    if (is_new && replaced < full) ++replaced;
    const bool adds = one->function == Function::kAppend || one->function == Function::kAdd;
    if (adds && one->outcome != Outcome::kFail && ++length->second == kFullList) ++full;
  }
  return lengths.size() - replaced;
}

}  // namespace chamber
