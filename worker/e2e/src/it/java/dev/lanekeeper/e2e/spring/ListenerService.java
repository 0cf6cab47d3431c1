package dev.lanekeeper.e2e.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** The packaged service with existing listeners, one profile and its own database. */
final class ListenerService implements AutoCloseable {
  private static final UnpackedService UNPACKED = UnpackedService.of(Jars.listenerService());

  final String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
  final Handle database = Jdbi.open(url);
  private final Deque<JavaProcess> instances = new ArrayDeque<>();
  private final Path folder;
  private final TestBroker broker;
  private final String topic;
  private final String profile;

  ListenerService(Path folder, TestBroker broker, String topic, String profile) {
    this.folder = folder;
    this.broker = broker;
    this.topic = topic;
    this.profile = profile;
    database.execute("create table result (id serial, shape text, name text, detail text)");
    database.execute("create table visit (name text primary key, total integer)");
  }

  JavaProcess start(String... properties) {
    return start(UNPACKED.launcher(), properties);
  }

  /** Starts an instance from the executable jar. */
  JavaProcess startPackaged(String... properties) {
    return start(List.of("-jar", Jars.listenerService().toString()), properties);
  }

  /** Starts an instance with the jars of a folder before its own. */
  JavaProcess startWith(Path libraries, String... properties) {
    return start(UNPACKED.launcherWith(libraries), properties);
  }

  private JavaProcess start(List<String> launcher, String... properties) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-Duser.home=" + folder,
                "-Drocketmq.name-server=" + broker.nameServer(),
                "-Dspring.profiles.default=" + profile));
    arguments.addAll(launcher);
    Collections.addAll(
        arguments,
        "--topic=" + topic,
        "--spring.datasource.url=" + url,
        "--lanekeeper.request-timeout=30s");
    Collections.addAll(arguments, properties);
    instances.add(JavaProcess.start(folder, Map.of(), arguments));
    return instances.getLast();
  }

  void awaitReady() {
    SpringService.awaitOutput(instances.getLast(), "ready: ");
    SpringService.awaitOutput(instances.getLast(), "pull mode, topic");
  }

  void awaitCount(int expected, String from) {
    JavaProcess process = instances.getLast();
    Supplier<Integer> count = () -> rows("select 1 from " + from).size();
    assertThatCode(() ->
            await(from)
                .atMost(SpringService.TIMEOUT)
                .until(() -> !process.isAlive() || count.get() >= expected))
        .as(process::stdout)
        .doesNotThrowAnyException();
    assertThat(count.get()).as(() -> from + ": " + process.stdout()).isEqualTo(expected);
  }

  List<String> rows(String sql) {
    return database.select(sql).mapTo(String.class).list();
  }

  @Override
  public void close() {
    instances.forEach(JavaProcess::close);
    database.close();
  }
}
