// The TLS policy of this host, from its openssl.cnf. The servers of a local cell follow it.
#pragma once

namespace chamber {

[[nodiscard]] bool host_allows_tls_12();

}  // namespace chamber
