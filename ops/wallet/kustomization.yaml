# Lanekeeper's workers with the wallet's image, settings and secret.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../kubernetes]
images:
  - {name: lanekeeper/worker, newName: registry.example/wallet, newTag: "1"}
labels:
  - {pairs: {app.kubernetes.io/instance: wallet}, includeSelectors: true}
# The generated name changes with the content, so a changed setting replaces the pods.
configMapGenerator:
  - {name: wallet, files: [worker.properties]}
patches:
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ledger-worker}
      spec:
        template:
          spec:
            containers:
              - name: worker
                env:
                  - {name: LANEKEEPER_APP_SIGNING_KEY_FILE, value: /run/secrets/lanekeeper/signing-key}
            volumes:
              - {name: settings, configMap: {name: wallet}}
              - {name: secrets, secret: {secretName: wallet}}
  # Leaves out the ledger's settings, and the console, which all consumer groups share.
  - patch: |
      $patch: delete
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: ledger-worker}
  - target: {name: lanekeeper-console}
    patch: |
      $patch: delete
      apiVersion: v1
      kind: Any
      metadata: {name: lanekeeper-console}
  - target: {name: ledger-worker}
    patch: |
      - {op: replace, path: /metadata/name, value: wallet}
