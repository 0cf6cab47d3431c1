package dev.lanekeeper.e2e.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestOptions;
import dev.lanekeeper.worker.console.FormClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills the instances of a packaged Spring Boot service while they consume a stream with resends.
 * Version 3 is the oldest supported release with MyBatis-Plus, dynamic-datasource and Druid's SQL
 * firewall; version 4 is the newest with JPA. {@code -Plong} runs each version on each database,
 * with more kills.
 */
@ExtendWith(BrokerExtension.class)
@Isolated("two starting services fill two cores")
class SpringServiceIT {
  private static final boolean ALL = TestOptions.isLong();
  private static final int KILLS = ALL ? 4 : 1;
  private static final int CUSTOMERS = 8;
  private static final int STEPS_PER_KILL = 8;
  private static final int STEPS = (KILLS + 1) * STEPS_PER_KILL;

  @TempDir Path folder = Path.of("");
  private String reportUrl = "";

  record Combination(int bootVersion, DatabaseProduct product) {
    boolean hasReportDatabase() {
      return bootVersion == 3;
    }

    List<String> writers() {
      return hasReportDatabase()
          ? List.of("mybatis", "jdbc", "outbox")
          : List.of("mybatis", "jpa", "jdbc", "outbox");
    }
  }

  static Stream<Combination> combinations() {
    return Stream.of(
            new Combination(3, DatabaseProduct.MARIADB),
            new Combination(4, DatabaseProduct.POSTGRESQL),
            new Combination(3, DatabaseProduct.POSTGRESQL),
            new Combination(4, DatabaseProduct.MARIADB))
        .limit(ALL ? 4 : 2);
  }

  @ParameterizedTest
  @MethodSource("combinations")
  void rowsOfAllWritersAreAppliedOnceAndInOrder(Combination combination, TestBroker broker)
      throws Exception {
    String url = TestDatabases.newUrl(combination.product());
    if (combination.hasReportDatabase()) {
      reportUrl = TestDatabases.newUrl(combination.product());
      SpringService.createTables(reportUrl);
    }
    try (SpringService service =
            new SpringService(folder, combination.bootVersion(), broker, 4, url);
        Handle database = Jdbi.open(url)) {
      createEchoTopic(broker, service);
      start(service, "send.customers=" + CUSTOMERS, "send.steps=" + STEPS);

      for (int kill = 1; kill <= KILLS; kill++) {
        start(service);
        service.running().forEach(instance -> SpringService.awaitOutput(instance, "health: UP"));
        database.execute("update test_control set last_step = ?", kill * STEPS_PER_KILL);
        killWriterOfStep(service, database, kill * STEPS_PER_KILL - STEPS_PER_KILL / 2);
      }
      database.execute("update test_control set last_step = ?", STEPS);
      awaitNumber(database, "select 1 from message_group where name = 'c0' and state = 'parked'");
      assertThat(TestDatabases.query(Jdbi.create(url), "select last_error from held_message"))
          .singleElement()
          .asString()
          .contains(
              combination.hasReportDatabase() ? "meant for the data source 'report'" : "rejected");
      database.execute("update test_control set rejected_customer = ''");
      if (combination.bootVersion() == 3) {
        redriveAtTheEndpoint(service, url);
      } else {
        redriveInConsole(service.topic(), url);
      }

      awaitNumber(
          database,
          "select count(*) from step_row having count(*) >= "
              + combination.writers().size() * CUSTOMERS * STEPS);
      await()
          .atMost(SpringService.TIMEOUT)
          .until(() -> ((LocalTestBroker) broker).lag(service.topic(), service.topic()) == 0);
      assertOnceAndInOrder(database, combination.writers());
      assertThat(TestDatabases.query(Jdbi.create(url), "select distinct writer from step_row"))
          .hasSameElementsAs(combination.writers());
      if (combination.hasReportDatabase()) {
        // The second database gets each step at least once.
        assertThat(
                TestDatabases.query(
                    Jdbi.create(reportUrl),
                    "select distinct concat(writer, customer, '-', step) from step_row"))
            .hasSize(CUSTOMERS * STEPS);
      }
    }
  }

  /** Follows the steps in worker/docs/takeover.md. */
  @Test
  @Tag("long")
  void listenerContinuesAtThePositionOfTheOldOne(TestBroker broker) throws Exception {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    reportUrl = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    SpringService.createTables(reportUrl);
    try (SpringService service = new SpringService(folder, 3, broker, 4, url);
        Handle database = Jdbi.open(url)) {
      createEchoTopic(broker, service);
      broker.createGroup(service.topic(), false);
      JavaProcess old =
          service.start(
              List.of(),
              List.of(
                  "spring.profiles.active=old",
                  "report.url=" + reportUrl,
                  "send.customers=1",
                  "send.steps=2"));
      SpringService.awaitOutput(old, "health: UP");
      awaitNumber(database, "select 1 from step_row where step = 2");
      old.terminate();
      old.await(SpringService.TIMEOUT);

      broker.createGroup(service.topic(), true);
      database.execute("update test_control set last_step = 5, rejected_customer = ''");
      start(
          service,
          "lanekeeper.start-from=current",
          "send.customers=1",
          "send.first=4",
          "send.steps=5");

      awaitNumber(database, "select 1 from step_row where step = 5");
      assertThat(
              database
                  .select("select step from step_row where writer = 'jdbc' order by id")
                  .mapTo(Integer.class)
                  .list())
          .containsExactly(1, 2, 4, 5);
    }
  }

  private static void createEchoTopic(TestBroker broker, SpringService service) {
    String name = service.topic() + "-echo";
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
  }

  private void start(SpringService service, String... more) {
    List<String> properties =
        new ArrayList<>(
            List.of(
                "spring.profiles.active=steps",
                "spring.datasource.hikari.maximum-pool-size=16",
                "spring.datasource.connection-fetch=lazy",
                "report.url=" + reportUrl,
                "management.endpoints.web.exposure.include=lanekeeper",
                "management.endpoint.lanekeeper.access=unrestricted",
                "management.endpoint.lanekeeper.show-payloads=true",
                "lanekeeper.invisible-time=10s",
                "lanekeeper.relay-lease=5s"));
    properties.addAll(List.of(more));
    service.start(List.of(), properties);
  }

  private static void killWriterOfStep(SpringService service, Handle database, int step)
      throws InterruptedException {
    long pid =
        awaitNumber(database, "select pid from step_row where writer = 'jdbc' and step = " + step);
    service.running().stream()
        .filter(instance -> instance.pid() == pid)
        .findFirst()
        .orElseThrow()
        .kill();
  }

  private static long awaitNumber(Handle database, String query) {
    return await(query)
        .atMost(SpringService.TIMEOUT)
        .until(() -> database.select(query).mapTo(Long.class).findFirst(), Optional::isPresent)
        .orElseThrow();
  }

  /** The service has a web server, and no Spring Security. */
  private static void redriveAtTheEndpoint(SpringService service, String url) throws Exception {
    String port =
        SpringService.awaitOutput(service.running().get(0), "started on port (\\d+)").group(1);
    String consumer = "http://127.0.0.1:" + port + "/actuator/lanekeeper/" + service.topic();
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest parked = HttpRequest.newBuilder(URI.create(consumer)).build();
    HttpRequest redrive =
        HttpRequest.newBuilder(URI.create(consumer + "/redrive"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"group\": \"c0\", \"reason\": \"fixed\"}"))
            .build();

    assertThat(client.send(parked, BodyHandlers.ofString()).body())
        .contains("\"group\":\"c0\"", "meant for the data source 'report'");
    assertThat(client.send(redrive, BodyHandlers.ofString()).body()).contains("\"done\":true");
    assertThat(TestDatabases.query(Jdbi.create(url), "select author from operator_action"))
        .containsExactly("anonymous");
  }

  private void redriveInConsole(String topic, String url) throws Exception {
    String token = UUID.randomUUID().toString();
    Path tokenFile = Files.writeString(Files.createTempFile(folder, "token", ""), token);
    // worker.jar reaches MySQL with MariaDB's driver.
    List<String> arguments =
        List.of(
            "-jar",
            Jars.worker().toString(),
            "console",
            "--db=" + url.replace("jdbc:mysql:", "jdbc:mariadb:"),
            "--group=" + topic,
            "--http-port=0",
            "--allow-changes",
            "--token-file=" + tokenFile);
    try (JavaProcess console = JavaProcess.start(folder, Map.of(), arguments)) {
      FormClient client =
          new FormClient(SpringService.awaitOutput(console, "console: (\\S+)\\n").group(1));
      client.signIn(token);
      client.send("redrive-group", Map.of("topic", topic, "name", "c0"));
      assertThat(client.get("groups")).containsAnyOf("c0 moves again", "c0 is being redriven");
    }
  }

  private static void assertOnceAndInOrder(Handle database, List<String> writers) {
    for (String writer : writers) {
      for (int customer = 0; customer < CUSTOMERS; customer++) {
        assertThat(
                database
                    .select(
                        "select step from step_row where writer = ? and customer = ? order by id",
                        writer,
                        "c" + customer)
                    .mapTo(Integer.class)
                    .list())
            .as("steps of c%d by %s", customer, writer)
            .isEqualTo(IntStream.rangeClosed(1, STEPS).boxed().toList());
      }
    }
  }
}
