# A team's PostgreSQL without a chart or an operator: one pod, known only by its image, behind a headless Service. The
# script does what the official image's entrypoint does. The tests fill in the ${…} values.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Service
metadata: {name: books, namespace: shop}
spec:
  clusterIP: None
  selector: {app: books}
  ports: [{port: 5432}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: books, namespace: shop}
spec:
  serviceName: books
  selector: {matchLabels: {app: books}}
  template:
    metadata:
      labels: {app: books}
    spec:
      terminationGracePeriodSeconds: 5
      securityContext: {runAsUser: 64250, runAsGroup: 64250, runAsNonRoot: true, fsGroup: 64250}
      containers:
        - name: database
          image: ${POSTGRES_IMAGE}
          command: [/bin/sh, -ec]
          args:
            - |
              if [ ! -f "$PGDATA/PG_VERSION" ]; then
                echo "$POSTGRES_PASSWORD" > /data/password
                ${POSTGRES_BIN}/initdb --username="$POSTGRES_USER" --pwfile=/data/password --auth=scram-sha-256
                echo "host all all all scram-sha-256" >> "$PGDATA/pg_hba.conf"
              fi
              exec ${POSTGRES_BIN}/postgres -c listen_addresses='*' -c unix_socket_directories=/data
          env:
            - {name: PGDATA, value: /data/cluster}
            - {name: POSTGRES_USER, value: shop}
            - {name: POSTGRES_PASSWORD, value: test-only-password}
          ports: [{containerPort: 5432}]
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
