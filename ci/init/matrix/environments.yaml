# yaml-language-server: $schema=../../../harness/schemas/environments.json
# Our production settings. Every command and the CI use the default; `--environment as-written` runs without it.
default: live
environments:
  live:
    about: Our production machines.
    profile: production  # the node counts; it replaces those of the scenarios
    versions: current
    # Paths start at the directory that contains .chamber. `chamber describe --environment live` lists each key.
    # files:
    #   vault: ansible/files/vault.hcl
    #   patroni: ansible/files/patroni.yml  # or the output of `patronictl show-config`
    #   postgresql: ansible/files/postgresql.conf
    #   haproxy: ansible/files/haproxy.cfg
    #   pgbouncer: ansible/files/pgbouncer.ini
    #   pgbackrest: ansible/files/pgbackrest.conf
    #   zitadel: deploy/zitadel.yaml
    #   minio: deploy/minio.env
    # These take precedence over the files.
    # settings:
    #   vault: {seal: transit}
