# Edit the command, the port and the requests. `chamber doctor SERVICE` starts the service and tries each request.
# The command runs in the repository's root, and must listen on 0.0.0.0.
run: [python3, -m, app]
port: 8000
ready: /health
needs: [postgres]  # also: vault, pooler, redis, identity, objectstore
environment:
  DATABASE_URL: ${postgres.url}
# migrate: [python3, -m, app, migrate]
workloads:
  api:
    # chamber writes a unique ${value} to a ${key}, reads it back, and checks that no read is stale and no write is lost.
    # Other models: set, append, handed-out.
    model: register
    write: {put: "/items/${key}", json: {value: "${value}"}}
    read: {get: "/items/${key}", value: /value}
