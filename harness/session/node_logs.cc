#include "harness/session/node_logs.h"

#include <algorithm>

#include "harness/base/secret_search.h"

namespace chamber {

Result<std::set<std::string>> secrets_in_log(std::istream& log, const std::vector<Secret>& wanted) {
  const SecretFinder finder(wanted);
  std::size_t overlap = 0;  // a secret may span two blocks, and JSON's escapes can double its length
  for (const Secret& secret : wanted) overlap = std::max(overlap, 2 * secret.value.size());
  std::set<std::string> names;
  std::string block(kLogBytesAtOnce, '\0');
  std::string text;
  while (log) {
    log.read(block.data(), std::ssize(block));
    text.erase(0, text.size() - std::min(text.size(), overlap));
    text.append(block, 0, static_cast<std::size_t>(log.gcount()));
    finder.visit(text, [&](std::size_t, const Secret& secret) { names.insert(secret.name); });
  }
  if (log.bad()) return fail(ErrorKind::kHarness, "it cannot be read to its end");
  return names;
}

}  // namespace chamber
