# exit: 0
# prints: postgres of zalando/postgres-operator, 2 nodes
# omits: has not initialised
source:
  - {manifests: books.yaml}
