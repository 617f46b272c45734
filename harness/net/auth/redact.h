// Hides credentials in text that a server wrote.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace chamber {

inline constexpr std::string_view kRedacted = "‹redacted›";

// Replaces anything that looks like a credential: Vault tokens, JWTs, passwords in URLs, private keys, authorization
// headers, and the values of keys such as "password". This is for secrets that the run did not know.
[[nodiscard]] std::string redact_credentials(std::string_view line);

// Whether a line of a shell script spells out such a credential. A variable, a file or a template is none.
[[nodiscard]] bool has_literal_credential(std::string_view line);
[[nodiscard]] std::vector<std::string> literal_credentials(std::string_view line);

}  // namespace chamber
