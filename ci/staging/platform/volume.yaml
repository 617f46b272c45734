apiVersion: v1
kind: PersistentVolume
metadata: {name: $NAMESPACE-$CLAIM}
spec:
  storageClassName: cell # the default class of the node image
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: $NAMESPACE, name: $CLAIM}
  local: {path: $FOLDER}
  nodeAffinity:
    required:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]
