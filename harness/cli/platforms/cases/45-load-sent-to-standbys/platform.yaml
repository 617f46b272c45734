# exit: 2
# prints: books-reads leads to standbys; remove `postgres: {service: books-reads}`
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: ../18-cnpg-without-superuser/books.yaml, namespace: team}
  - {manifests: ../44-pooler-for-reads/pooler.yaml, namespace: team}
postgres: {service: books-reads}
