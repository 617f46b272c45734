#include "harness/net/tls_policy.h"

#include "harness/net/openssl.h"

namespace chamber {

bool host_allows_tls_12() {
  // A new context has the host's MinProtocol and Protocol settings.
  const openssl::ContextPtr context(SSL_CTX_new(TLS_server_method()));
  return context && SSL_CTX_get_min_proto_version(context.get()) <= TLS1_2_VERSION &&
         (SSL_CTX_get_options(context.get()) & SSL_OP_NO_TLSv1_2) == 0;
}

}  // namespace chamber
