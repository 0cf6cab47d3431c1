package dev.lanekeeper.testing;

import static java.util.Objects.requireNonNull;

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
