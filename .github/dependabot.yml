version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    # These poms have the versions of the oldest supported Spring Boot, and of a stock broker. Raise them by hand.
    exclude-paths:
      - worker/e2e/services/**
      - worker/spring-boot-starter/pom.xml
      - ops/local-broker/pom.xml
    groups:
      patches:
        update-types: [patch]
    # Only what would break a supported stack stays behind. The poms give the reasons.
    ignore:
      - dependency-name: org.apache.rocketmq:rocketmq-client
      - dependency-name: io.netty:*
        update-types: [version-update:semver-major, version-update:semver-minor]
  - package-ecosystem: npm
    directory: /worker/samples/node
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/toolchain]
    schedule:
      interval: monthly
  - package-ecosystem: docker-compose
    directory: /ops
    schedule:
      interval: monthly
