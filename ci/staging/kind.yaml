# cluster.py fills in the ${…} values. The restart back-off is Kubernetes' default.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
networking:
  podSubnet: ${POD_SUBNET}
  serviceSubnet: ${SERVICE_SUBNET}
  apiServerAddress: 127.0.0.1
  apiServerPort: -1 # Docker picks it
  dnsSearch: []
nodes:
  - role: control-plane
    image: ${IMAGE}
    extraMounts: [{hostPath: ${AUDIT_POLICY}, containerPath: /kind/audit-policy.yaml, readOnly: true}]
kubeadmConfigPatches:
  - |
    kind: ClusterConfiguration
    etcd: {local: {extraArgs: {unsafe-no-fsync: "true"}}}
    # cluster_config() in fixtures/substrates/kind/cluster/cluster.cc has the reason.
    scheduler: {extraArgs: {pod-max-in-unschedulable-pods-duration: 5s}}
    apiServer:
      extraArgs:
        audit-policy-file: /kind/audit-policy.yaml
        audit-log-path: /var/log/audit/audit.log
        audit-log-maxsize: "4096"
      extraVolumes:
        - {name: audit-policy, hostPath: /kind/audit-policy.yaml, mountPath: /kind/audit-policy.yaml, pathType: File}
        - {name: audit-log, hostPath: /var/log/audit, mountPath: /var/log/audit, pathType: DirectoryOrCreate}
  - |
    kind: KubeletConfiguration
    kubeAPIQPS: 100
    kubeAPIBurst: 200
  - |
    kind: InitConfiguration
    patches: {directory: /kind/patches}
