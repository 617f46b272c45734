# exit: 0
# prints: its type is not rw, and the load writes
# omits: service: books-reads
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: ../18-cnpg-without-superuser/books.yaml, namespace: team}
  - {manifests: pooler.yaml, namespace: team}
