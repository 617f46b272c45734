#include "harness/base/secrets.h"

#include <algorithm>

#include "harness/base/text.h"

namespace chamber {
namespace {
constexpr std::size_t kShortest = 8;
}

void SecretRegistry::add(std::string_view name, std::string_view value) {
  if (value.size() < kShortest) return;
  const std::lock_guard lock(mutex_);
  const bool known = std::any_of(secrets_.begin(), secrets_.end(), [&](const Secret& s) { return s.value == value; });
  if (!known) secrets_.push_back({std::string(name), std::string(value)});
}

std::string SecretRegistry::redact(std::string_view text, Forms other_forms) const {
  std::string clean(text);
  const std::lock_guard lock(mutex_);
  const auto mask = [&](const Secret& secret, std::string_view form) {
    clean = text::replaced(std::move(clean), form, "‹" + secret.name + "›");
  };
  for (const Secret& secret : secrets_) mask(secret, secret.value);
  if (other_forms == nullptr || clean.empty()) return clean;
  for (const Secret& secret : secrets_) {
    for (const std::string& form : other_forms(secret.value)) mask(secret, form);
  }
  return clean;
}

std::vector<Secret> SecretRegistry::after_first(std::size_t count) const {
  const std::lock_guard lock(mutex_);
  return {secrets_.begin() + static_cast<std::ptrdiff_t>(std::min(count, secrets_.size())), secrets_.end()};
}

SecretRegistry& secrets() {
  static SecretRegistry registry;
  return registry;
}

}  // namespace chamber
