package dev.lanekeeper.testing;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** The packaged programs under test. */
public final class Jars {
  private Jars() {}

  public static Path worker() {
    return jar("worker");
  }

  public static Path producerTool() {
    return jar("producer-tool");
  }

  public static Path localBroker() {
    return jar("local-broker");
  }

  /** Returns the jar of the sample handler. */
  public static Path pointsHandler() {
    return jar("points-handler");
  }

  public static Path mirrorHandler() {
    return jar("mirror-handler");
  }

  public static Path springProducer() {
    return jar("spring-test-producer");
  }

  /** Returns the service that uses the starter, packaged with this major version of Spring Boot. */
  public static Path springService(int bootVersion) {
    return jar("spring-test-service-boot" + bootVersion);
  }

  /** Returns the service whose listeners run under rocketmq-spring or under the starter. */
  public static Path listenerService() {
    return jar("spring-test-service-listeners");
  }

  public static Path embeddedSample() {
    return jar("embedded-sample");
  }

  /** Returns the folder with the jars of ShardingSphere. */
  public static Path shardingSphere() {
    return jar("sharding-pom").resolveSibling("target/dependency");
  }

  /** Returns the folder with the jars of a version of the classic client. */
  public static Path classicClient(String version) {
    return Path.of("target", "classic-client-" + version).toAbsolutePath();
  }

  /** Returns the jar or folder that a class was loaded from. */
  public static Path of(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /** Returns the folder of the running module's test classes. */
  public static Path testClasses() {
    return Path.of("target", "test-classes").toAbsolutePath();
  }

  private static Path jar(String name) {
    String property = "lanekeeper.jar." + name;
    Path jar =
        Path.of(requireNonNull(System.getProperty(property), () -> "set -D" + property))
            .normalize();
    if (!Files.exists(jar)) {
      throw new IllegalStateException("not built yet: " + jar);
    }
    return jar;
  }
}
