version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    # These services test the oldest supported versions.
    exclude-paths:
      - worker/e2e/services/**
    groups:
      patches:
        update-types: [patch]
    # Later versions do not run on JDK 17.
    ignore:
      - dependency-name: com.google.errorprone:error_prone_core
  - package-ecosystem: npm
    directory: /worker/samples/node
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: docker-compose
    directory: /ops
    schedule:
      interval: monthly
