# exit: 2
# prints: - {helm: cloudnative-pg, repo: "https://cloudnative-pg.github.io/charts", namespace: cnpg-system}
# omits: can be run
source:
  - {manifests: ../18-cnpg-without-superuser/books.yaml}
