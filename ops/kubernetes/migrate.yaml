# Creates or updates the tables. Run it once for each database, before workers of a new version start:
#   kubectl wait --for=condition=complete --timeout=1h "$(kubectl create -f migrate.yaml -o name)"
# If the migration fails, that command stays silent for the whole hour. Read the log meanwhile:
#   kubectl logs --prefix --tail=-1 -l app.kubernetes.io/name=lanekeeper,app.kubernetes.io/component=migrate
apiVersion: batch/v1
kind: Job
metadata:
  generateName: lanekeeper-migrate-
  labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: migrate}
spec:
  backoffLimit: 3
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: migrate}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: migrate
          image: lanekeeper/worker:2.0.0
          args: [migrate]
          env:
            - {name: LANEKEEPER_DB, value: "jdbc:postgresql://postgres.databases/orders"}
            - {name: LANEKEEPER_DB_USER, value: lanekeeper}
            - {name: LANEKEEPER_DB_PASSWORD_FILE, value: /run/secrets/lanekeeper/db-password}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secrets, mountPath: /run/secrets/lanekeeper, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: secrets
          secret: {secretName: lanekeeper, defaultMode: 0440}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
