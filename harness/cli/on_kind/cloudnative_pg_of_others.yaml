# A team's own Cluster and Pooler, with other names than the built-in ones and without superuser access.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: books, namespace: shop}
spec:
  instances: 2
  imageName: example.test/postgresql:17
  storage: {size: 1Gi}
  postgresql:
    synchronous: {method: any, number: 1}
---
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata: {name: books-pool, namespace: shop}
spec:
  cluster: {name: books}
  pgbouncer:
    poolMode: transaction
    parameters: {max_client_conn: "1000", server_login_retry: "1"}
  template:
    spec:
      containers: [{name: pgbouncer, image: "example.test/pgbouncer:1"}]
