package dev.lanekeeper.e2e.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.jdbi.v3.core.Jdbi;

/** The instances of a packaged Spring Boot service, with their own topic. Not thread-safe. */
final class SpringService implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Path TABLES =
      Path.of("services/src/main/resources/db/migration/V1__steps.sql");

  private final String topic = "spring-" + UUID.randomUUID();
  private final List<JavaProcess> instances = new ArrayList<>();
  private final Path folder;
  private final Path jar;
  private final LocalTestBroker broker;
  private final String url;

  SpringService(Path folder, int bootVersion, TestBroker broker, int queues, String url)
      throws IOException {
    assumeTrue(broker instanceof LocalTestBroker, "the producer needs the NameServer's port");
    this.folder = folder;
    this.jar = Jars.springService(bootVersion);
    this.broker = (LocalTestBroker) broker;
    this.url = url;
    broker.createNormalTopic(topic);
    broker.changeQueues(topic, queues);
    broker.createGroup(topic, true);
    try (JarFile content = new JarFile(jar.toFile())) {
      if (content.stream().noneMatch(entry -> entry.getName().contains("flyway-core"))) {
        createTables(url);
      }
    }
  }

  static void createTables(String url) throws IOException {
    Jdbi.create(url).useHandle(handle -> handle.createScript(Files.readString(TABLES)).execute());
  }

  /** Returns the name of both the topic and the consumer group. */
  String topic() {
    return topic;
  }

  /** Creates the topic and the consumer group in a namespace, without ordered delivery. */
  void createInNamespace(String namespace, int queues) {
    broker.createNormalTopic(namespace + "%" + topic);
    broker.changeQueues(namespace + "%" + topic, queues);
    broker.createGroup(namespace + "%" + topic, false);
  }

  JavaProcess start(List<String> jvmOptions, List<String> properties) {
    List<String> all = new ArrayList<>(properties);
    all.add("lanekeeper.endpoints=" + broker.endpoints());
    return startWithoutProxy(jvmOptions, all);
  }

  JavaProcess startWithoutProxy(List<String> jvmOptions, List<String> properties) {
    List<String> arguments = new ArrayList<>(jvmOptions);
    arguments.addAll(
        List.of(
            "-Duser.home=" + folder,
            "-jar",
            jar.toString(),
            "--topic=" + topic,
            "--spring.datasource.url=" + url,
            "--rocketmq.name-server=" + broker.nameServer()));
    properties.forEach(property -> arguments.add("--" + property));
    JavaProcess instance = JavaProcess.start(folder, Map.of(), arguments);
    instances.add(instance);
    return instance;
  }

  List<JavaProcess> running() {
    return instances.stream().filter(JavaProcess::isAlive).toList();
  }

  /** Waits until a process prints a match, and fails with its output if it does not. */
  static Matcher awaitOutput(JavaProcess process, String regex) {
    Pattern pattern = Pattern.compile(regex);
    try {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(250))
          .until(() -> !process.isAlive() || pattern.matcher(process.stdout()).find());
    } catch (ConditionTimeoutException timeout) {
      throw new AssertionError(
          "no '" + regex + "' in:\n" + process.stdout() + process.stderr(), timeout);
    }
    Matcher match = pattern.matcher(process.stdout());
    assertThat(match.find()).as("%s%s", process.stdout(), process.stderr()).isTrue();
    return match;
  }

  @Override
  public void close() {
    instances.forEach(JavaProcess::close);
  }
}
