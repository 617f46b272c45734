// Every secret that the harness makes or receives is told to the registry of its process. The registry redacts text
// before it is logged and gives the list that artifacts are searched for before a run may pass.
#pragma once

#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace chamber {

// How the names of those begin that others keep as they like: no text of ours may hold them, but where their own
// servers have them is theirs to say.
inline constexpr std::string_view kSecretOfOthers = "theirs.";
// Of those, the ones in a team's own files. They are masked, and a server that logs one has leaked nothing of the cell.
inline constexpr std::string_view kSecretOfFiles = "theirs.file_secret";

struct Secret {
  std::string name;   // what it is, for people: "vault.root_token"
  std::string value;  //
};

// All functions may be called from any thread.
class SecretRegistry {
 public:
  // A value shorter than 8 characters is refused silently: it would match by chance. Adding one twice is harmless.
  void add(std::string_view name, std::string_view value);
  // The text with each known secret replaced by "‹name›", and then each of its `other_forms`, such as its base64.
  using Forms = std::vector<std::string> (*)(const std::string& secret);
  [[nodiscard]] std::string redact(std::string_view text, Forms other_forms = nullptr) const;
  [[nodiscard]] std::vector<Secret> all() const { return after_first(0); }
  // In the order in which they were added. None is ever removed.
  [[nodiscard]] std::vector<Secret> after_first(std::size_t count) const;

 private:
  mutable std::mutex mutex_;
  std::vector<Secret> secrets_;
};

// The registry of this process: the logger must be able to reach it from anywhere.
[[nodiscard]] SecretRegistry& secrets();

}  // namespace chamber
