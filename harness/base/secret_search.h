// Looks for known secrets in files: no run passes with one in an artifact.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "harness/base/result.h"
#include "harness/base/secrets.h"

namespace chamber {

// Looks for many secrets at once, in a time that hardly grows with their number. Any thread, except for add().
class SecretFinder {
 public:
  explicit SecretFinder(std::vector<Secret> secrets);
  void add(Secret secret);
  // The names of those that stand in the text, as they are or as a JSON string has them, each once.
  [[nodiscard]] std::vector<std::string> find_in(std::string_view text) const;
  // Calls `found` with the offset of each occurrence.
  void visit(std::string_view text, const std::function<void(std::size_t, const Secret&)>& found) const;

 private:
  // Secrets are found by their first eight bytes, and most places of a text are passed by one look at this table.
  static constexpr std::size_t kTable = 1 << 16;
  void add_form(Secret secret);

  std::vector<Secret> secrets_;  // also as JSON writes them, if that differs
  std::vector<bool> maybe_;
  std::unordered_multimap<std::uint64_t, std::size_t> by_beginning_;
};

struct SecretSearchResult {
  std::uint64_t files = 0;
  std::uint64_t bytes = 0;
  std::vector<std::string> found;  // "vault.root_token in logs/vault-0.vault.log", never the value
};

// Every regular file below `folder`, except for those whose path relative to it is in `except` (or below one of them).
// It also finds the secrets that note_masked_secret() was told of.
[[nodiscard]] Result<SecretSearchResult> search_secrets(const std::filesystem::path& folder,
                                                        const std::vector<Secret>& secrets,
                                                        const std::vector<std::filesystem::path>& except = {});

// The file would have the secret with this name, if it had not been masked. Any thread.
void note_masked_secret(const std::filesystem::path& file, const std::string& name);

// Overwrites the secrets in the files below `folder` with asterisks. A process may go on appending to a file meanwhile.
[[nodiscard]] Result<void> mask_secrets(const std::filesystem::path& folder, const std::vector<Secret>& secrets);
// The same in one file, from this offset on. `found` is called before a secret is overwritten.
[[nodiscard]] Result<void> mask_secrets_in_file(const std::filesystem::path& file, const SecretFinder& finder,
                                                std::uint64_t from = 0,
                                                const std::function<void(const Secret&)>& found = nullptr);

}  // namespace chamber
