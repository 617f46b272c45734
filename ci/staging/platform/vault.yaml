# Vault with the names and labels of vault-helm, Raft and TLS. vault.py adds the Secrets `vault-ha-tls` and `vault-unseal`.
apiVersion: v1
kind: ServiceAccount
metadata: {name: vault, namespace: vault}
---
# The owner's Vault role `backup` admits this account.
apiVersion: v1
kind: ServiceAccount
metadata: {name: backup, namespace: vault}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: vault-server-binding}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
subjects: [{kind: ServiceAccount, name: vault, namespace: vault}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: vault-discovery-role, namespace: vault}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, watch, list, update, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: vault-discovery-rolebinding, namespace: vault}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: vault-discovery-role}
subjects: [{kind: ServiceAccount, name: vault, namespace: vault}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: vault-config, namespace: vault}
data:
  extraconfig-from-values.hcl: |
    disable_mlock = true
    listener "tcp" {
      address = "[::]:8200"
      cluster_address = "[::]:8201"
      tls_cert_file = "/vault/userconfig/vault-ha-tls/vault.crt"
      tls_key_file = "/vault/userconfig/vault-ha-tls/vault.key"
    }
    storage "raft" {
      path = "/vault/data"
      performance_multiplier = 1
      retry_join {
        leader_api_addr = "https://vault-0.vault-internal:8200"
        leader_ca_cert_file = "/vault/userconfig/vault-ha-tls/vault.ca"
      }
      retry_join {
        leader_api_addr = "https://vault-1.vault-internal:8200"
        leader_ca_cert_file = "/vault/userconfig/vault-ha-tls/vault.ca"
      }
      retry_join {
        leader_api_addr = "https://vault-2.vault-internal:8200"
        leader_ca_cert_file = "/vault/userconfig/vault-ha-tls/vault.ca"
      }
    }
    seal "transit" {
      address = "http://kms.kms.svc:8200"
      mount_path = "transit/"
      key_name = "unseal"
    }
    service_registration "kubernetes" {}
---
apiVersion: v1
kind: Service
metadata:
  name: vault
  namespace: vault
  labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault}
spec:
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}
  ports: [{name: https, port: 8200}, {name: https-internal, port: 8201}]
---
apiVersion: v1
kind: Service
metadata:
  name: vault-active
  namespace: vault
  labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, vault-active: "true"}
spec:
  selector: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server, vault-active: "true"}
  ports: [{name: https, port: 8200}, {name: https-internal, port: 8201}]
---
apiVersion: v1
kind: Service
metadata:
  name: vault-standby
  namespace: vault
  labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault}
spec:
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server, vault-active: "false"}
  ports: [{name: https, port: 8200}, {name: https-internal, port: 8201}]
---
apiVersion: v1
kind: Service
metadata:
  name: vault-internal
  namespace: vault
  labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, vault-internal: "true"}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}
  ports: [{name: https, port: 8200}, {name: https-internal, port: 8201}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: vault, namespace: vault}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vault
  namespace: vault
  labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault}
spec:
  serviceName: vault-internal
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  replicas: 3
  selector: {matchLabels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}
    spec:
      serviceAccountName: vault
      terminationGracePeriodSeconds: 10
      securityContext: {runAsUser: 100, runAsGroup: 1000, runAsNonRoot: true, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: vault
          image: ${VAULT_IMAGE}
          # As in the chart, a shell is process 1 and passes no signal on, so a hook stops Vault.
          command: [/bin/sh, -ec]
          args: [vault server -config=/vault/config/extraconfig-from-values.hcl; exit 0]
          # The 5 s are the chart's preStopSleepSeconds, in which the pod leaves its Services.
          lifecycle: {preStop: {exec: {command: [/bin/sh, -c, "sleep 5 && kill -TERM $(pidof vault)"]}}}
          securityContext: {allowPrivilegeEscalation: false}
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: VAULT_K8S_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: VAULT_K8S_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: VAULT_RAFT_NODE_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: VAULT_ADDR, value: "https://127.0.0.1:8200"}
            - {name: VAULT_API_ADDR, value: "https://$(POD_IP):8200"}
            - {name: VAULT_CLUSTER_ADDR, value: "https://$(VAULT_K8S_POD_NAME).vault-internal:8201"}
            - {name: VAULT_CACERT, value: /vault/userconfig/vault-ha-tls/vault.ca}
            - {name: VAULT_TOKEN, valueFrom: {secretKeyRef: {name: vault-unseal, key: token}}}
            - {name: HOME, value: /tmp}
          ports: [{name: https, containerPort: 8200}, {name: https-internal, containerPort: 8201}]
          readinessProbe:
            httpGet: {path: "/v1/sys/health?standbyok=true", port: 8200, scheme: HTTPS}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 2
          volumeMounts:
            - {name: config, mountPath: /vault/config}
            - {name: userconfig-vault-ha-tls, mountPath: /vault/userconfig/vault-ha-tls, readOnly: true}
            - {name: data, mountPath: /vault/data}
      volumes:
        - {name: config, configMap: {name: vault-config}}
        - {name: userconfig-vault-ha-tls, secret: {secretName: vault-ha-tls}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
