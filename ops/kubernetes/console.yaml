# A read-only console for all consumer groups of one database. Forward its port, and open the link in its log:
#   kubectl port-forward service/lanekeeper-console 9465
#   kubectl logs deployment/lanekeeper-console | grep "sign in:"
# To keep the token out of the log, add one to the secret, and name its file with --token-file.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lanekeeper-console
  labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: console}
spec:
  # Sessions and redrive plans are in memory, so replicas cannot share them.
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: console}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: console}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: console
          image: lanekeeper/worker:2.0.0
          # With a proxy in front of the console, give its address instead.
          args: [console, "--public-url=http://127.0.0.1:9465"]
          env:
            - {name: LANEKEEPER_HTTP_HOST, value: 0.0.0.0}
            - {name: LANEKEEPER_DB, value: "jdbc:postgresql://postgres.databases/orders"}
            - {name: LANEKEEPER_DB_USER, value: lanekeeper}
            - {name: LANEKEEPER_DB_PASSWORD_FILE, value: /run/secrets/lanekeeper/db-password}
          ports:
            - {name: http, containerPort: 9465}
          startupProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 10
            timeoutSeconds: 3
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
---
apiVersion: v1
kind: Service
metadata:
  name: lanekeeper-console
  labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: console}
spec:
  selector: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: console}
  ports:
    - {name: http, port: 9465, targetPort: http}
---
# The console has no TLS, so no pod may connect. Add an ingress rule for your proxy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lanekeeper-console
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: console}
  policyTypes: [Ingress, Egress]
  egress:
    # DNS at any address, because no selector matches a cache on the node.
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: databases}
      ports:
        - {protocol: TCP, port: 5432}
