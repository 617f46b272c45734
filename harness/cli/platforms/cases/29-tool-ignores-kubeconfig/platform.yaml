# exit: 0
# prints: 3 nodes
# can run: vault-leader-killed
# Stands for a tool whose configuration names ~/.kube/config. It opens nothing, and fails unless that file is the cell's.
source:
  - {run: 'test "$HOME/.kube/config" -ef "$KUBECONFIG"'}
  - {render: 'test "$HOME/.kube/config" -ef "$KUBECONFIG" && cat ../05-umbrella-not-built/inner/templates/safe.yaml'}
