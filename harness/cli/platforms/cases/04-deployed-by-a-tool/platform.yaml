# exit: 3
# prints: can be examined only in a cluster; a `render` source
source:
  - {run: no-such-deployer apply}   # stands for terraform, helmfile, ansible, jsonnet
