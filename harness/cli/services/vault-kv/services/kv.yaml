# The built-in workload vault.register, declared as HTTP requests.
needs: [vault]
workloads:
  register:
    model: register
    to: vault
    headers: {X-Vault-Token: "${vault.token}"}
    read: {get: "/v1/${vault.path}/${key}", value: /data/data/value, keep: {version: /data/metadata/version}}
    write: {post: "/v1/${vault.path}/${key}", json: {data: {value: "${value}"}}}
    cas:
      post: /v1/${vault.path}/${key}
      json: {data: {value: "${value}"}, options: {cas: "${version}"}}
      refused: [400]
