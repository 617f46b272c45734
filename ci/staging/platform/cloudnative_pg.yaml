apiVersion: v1
kind: Namespace
metadata: {name: database}
---
apiVersion: v1
kind: Secret
metadata: {name: orders-admin, namespace: database}
type: kubernetes.io/basic-auth
stringData: {username: postgres, password: test-only-superuser}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders, namespace: database}
spec:
  instances: 3
  imageName: ${POSTGRES_IMAGE}
  # The image is not made for the operator: it has another user, and the servers are not on its PATH.
  postgresUID: 64250
  postgresGID: 64250
  env: [{name: PATH, value: "${POSTGRES_BIN}:/usr/bin:/bin"}]
  enableSuperuserAccess: true
  superuserSecret: {name: orders-admin}
  bootstrap: {initdb: {database: orders}}
  storage: {size: 1Gi}
  postgresql:
    synchronous: {method: any, number: 1}
