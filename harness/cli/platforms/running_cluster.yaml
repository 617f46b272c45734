# A cluster as its API server shows it, for cluster_copy_itest.cc. Every password in it contains "marked".
{apiVersion: v1, kind: Namespace, metadata: {name: safe, uid: a, labels: {tier: core}}, spec: {finalizers: [kubernetes]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: books}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: operators}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: wiki}}
---
{apiVersion: v1, kind: Secret, metadata: {name: storage, namespace: safe}, stringData: {password: marked-in-a-secret}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: safe
  namespace: safe
  uid: b
  resourceVersion: "100"
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"x": "marked-in-last-applied"}'
    note: marked-in-an-annotation
spec:
  replicas: 3
  serviceName: safe
  selector: {matchLabels: {app.kubernetes.io/instance: safe, component: server}}
  template:
    metadata:
      creationTimestamp: null
      annotations: {example.test/hint: marked-on-a-pod}
      labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: safe, component: server}
    spec:
      serviceAccountName: safe
      containers:
        - name: vault
          image: hashicorp/vault:1.21.4
          args: [server, -config=/config/server.hcl, --password=marked-in-an-argument, --token, marked-after-a-flag]
          env:
            - {name: AUDIT_PASSWORD, value: marked-in-a-variable}
            - {name: GREETING, value: say marked-in-a-variable}
            - {name: REPORT_TO, value: "postgres://vault:marked-in-a-url@db.example.test/vault"}
            - {name: STORAGE_PASSWORD, valueFrom: {secretKeyRef: {name: storage, key: password}}}
      volumes: [{name: config, configMap: {name: safe-config}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}, status: {phase: Pending}}]
status: {readyReplicas: 3}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: safe-config, namespace: safe}
binaryData: {keystore: marked00}
data:
  server.hcl: |
    listener "tcp" { tls_disable = 1 }
    storage "raft" {
      path = "/data"
      performance_multiplier = 2
    }
    seal "transit" {
      address = "https://kms.example.test"
      token = "marked-in-a-config-map"
    }
    service_registration "kubernetes" {}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: unrelated, namespace: safe}, data: {text: marked-but-not-copied}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: safe, namespace: safe}, secrets: [{name: safe-token-x}]}
---
apiVersion: v1
kind: Service
metadata: {name: safe-active, namespace: safe}
spec:
  type: NodePort
  clusterIP: 198.18.7.7
  clusterIPs: [198.18.7.7]
  selector: {app.kubernetes.io/instance: safe, component: server, vault-active: "true"}
  ports: [{port: 8200, nodePort: 31000}]
---
apiVersion: v1
kind: Service
metadata: {name: safe-ui, namespace: safe}
spec: {selector: {app.kubernetes.io/instance: safe, role: ui}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: safe-ui, namespace: safe}
spec:
  template:
    metadata: {labels: {app.kubernetes.io/instance: safe, role: ui}}
    spec: {containers: [{name: ui, image: "ui:1"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: safe, namespace: safe}
spec: {maxUnavailable: 1, selector: {matchLabels: {component: server}}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: books, namespace: books, annotations: {alpha.cnpg.io/failoverQuorum: "true"}}
spec:
  instances: 3
  storage: {size: 1Gi}
  imageCatalogRef: {apiGroup: postgresql.cnpg.io, kind: ImageCatalog, name: images, major: 17}
  backup: {barmanObjectStore: {destinationPath: "s3://real-bucket"}}
  bootstrap: {initdb: {postInitSQL: ["CREATE ROLE reports PASSWORD 'marked-in-sql'"]}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: ImageCatalog, metadata: {name: images, namespace: books}, spec: {images: [{major: 17, image: "postgresql:17"}]}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Database, metadata: {name: sso, namespace: books}, spec: {cluster: {name: books}}}
---
apiVersion: v1
kind: Pod
metadata: {name: books-1, namespace: books, labels: {cnpg.io/podRole: instance, cnpg.io/cluster: books}}
---
apiVersion: v1
kind: Service
metadata:
  name: books-rw
  namespace: books
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: books}]
spec: {selector: {cnpg.io/cluster: books}, ports: [{port: 5432}]}
---
# Its hook Jobs are gone.
apiVersion: apps/v1
kind: Deployment
metadata: {name: sso, namespace: books}
spec:
  replicas: 2
  template:
    metadata: {labels: {app: sso}}
    spec:
      containers:
        - name: zitadel
          image: ghcr.io/zitadel/zitadel:v4.13.1
          args: [start, --masterkey, marked-as-the-masterkey, --tlsMode, disabled]
          env: [{name: ZITADEL_DATABASE_POSTGRES_HOST, value: books-rw}]
---
{apiVersion: v1, kind: Service, metadata: {name: sso, namespace: books}, spec: {selector: {app: sso}, ports: [{port: 8080}]}}
---
# It selects nothing, until a test moves ZITADEL here.
{apiVersion: v1, kind: Service, metadata: {name: sso, namespace: safe}, spec: {selector: {app: sso}, ports: [{port: 8080}]}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pages, namespace: wiki}, spec: {instances: 1}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cnpg
  namespace: operators
  labels: {helm.sh/chart: cloudnative-pg-0.26.1_0f3a, app.kubernetes.io/instance: cnpg}
spec:
  replicas: 2
  template:
    metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}
    spec:
      containers: [{name: manager, image: "ghcr.io/cloudnative-pg/cloudnative-pg:1.27.1", args: [controller, --config-map-name=settings]}]
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: operators}, data: {INHERITED_LABELS: tier}}
