# The workers of one consumer group. Enter your addresses, and create the secret:
#   kubectl create secret generic lanekeeper --from-file=db-password
# For another consumer group, copy this file and replace every "ledger-worker".
# The instance label then keeps the selectors of the copies apart.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ledger-worker
  labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
data:
  worker.properties: |
    endpoints = rocketmq-proxy.rocketmq:8081
    name-server = rocketmq-nameserver.rocketmq:9876
    # If the JVM does not trust RocketMQ's certificate, add ca.pem to the secret. See worker/docs/clusters.md#tls.
    # tls-ca = /run/secrets/lanekeeper/ca.pem
    topic = ledger
    group = ledger-worker
    db = jdbc:postgresql://postgres.databases/orders
    db-user = lanekeeper
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ledger-worker
  labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
spec:
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
  # A new worker in which every message fails stops being ready. It gets this long to find out before an old one is
  # replaced. Choose a time in which one worker gets messages of ten groups.
  minReadySeconds: 60
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9464"}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # Must exceed --drain-timeout, which is 30 s.
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
      containers:
        - name: worker
          image: lanekeeper/worker:2.0.0
          args: [run, --config, /etc/lanekeeper/worker.properties]
          env:
            - {name: LANEKEEPER_HTTP_HOST, value: 0.0.0.0}
            - {name: LANEKEEPER_LOG_FORMAT, value: json}
            - {name: LANEKEEPER_DRAIN_TIMEOUT, value: 30s}
            - {name: LANEKEEPER_DB_PASSWORD_FILE, value: /run/secrets/lanekeeper/db-password}
          ports:
            - {name: http, containerPort: 9464}
          startupProbe:
            httpGet: {path: /startupz, port: http}
            periodSeconds: 5
            failureThreshold: 60
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: settings, mountPath: /etc/lanekeeper, readOnly: true}
            - {name: secrets, mountPath: /run/secrets/lanekeeper, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          configMap: {name: ledger-worker}
        - name: secrets
          secret: {secretName: lanekeeper, defaultMode: 0440}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
---
# For requests to any one worker. Prometheus scrapes the pods directly.
apiVersion: v1
kind: Service
metadata:
  name: ledger-worker
  labels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
spec:
  selector: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
  ports:
    - {name: http, port: 9464, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ledger-worker
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
---
# Allows Prometheus in, and DNS, RocketMQ and PostgreSQL out. Probes come from the node, which is always allowed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ledger-worker
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: lanekeeper, app.kubernetes.io/component: worker, app.kubernetes.io/instance: ledger-worker}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {protocol: TCP, port: 9464}
  egress:
    # DNS at any address, because no selector matches a cache on the node.
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: rocketmq}
      ports:
        - {protocol: TCP, port: 8081}
        # The NameServers and the brokers, for name-server.
        - {protocol: TCP, port: 9876}
        - {protocol: TCP, port: 10911}
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: databases}
      ports:
        - {protocol: TCP, port: 5432}
    # Add a rule here for each service that your handler calls.
