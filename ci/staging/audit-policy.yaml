# The log holds the calls of ordinary users, and of the service accounts in the namespace `chamber`.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    userGroups: ["system:serviceaccounts:chamber"]
  - level: None
    userGroups: ["system:serviceaccounts", "system:nodes", "system:masters", "system:unauthenticated", "kubeadm:cluster-admins"]
  - level: None
    users: ["system:kube-controller-manager", "system:kube-scheduler"]
  - level: Metadata
