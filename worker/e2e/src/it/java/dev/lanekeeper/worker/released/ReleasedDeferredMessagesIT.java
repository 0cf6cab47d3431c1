package dev.lanekeeper.worker.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.testing.InProcessWorker;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A worker of a released version was killed while it had three deferred messages of one group. */
@ExtendWith(BrokerExtension.class)
class ReleasedDeferredMessagesIT {

  private static final String HANDLER =
      """
      handle.execute("insert into done (id, g) values (?, ?)", message.dedupKey().id(), message.messageGroup());
      return java.util.Optional.empty();
      """;

  static Stream<Arguments> databases() {
    return ReleasedDatabase.since("0.3.0", DatabaseProduct.POSTGRESQL, DatabaseProduct.MARIADB);
  }

  @ParameterizedTest
  @MethodSource("databases")
  void newWorkerAppliesThemOnceAndInOrder(
      ReleasedDatabase version, DatabaseProduct product, TestBroker broker, @TempDir Path folder)
      throws Exception {
    String url = version.copy(product, folder);
    String group = "slow-" + product.name().toLowerCase(Locale.ROOT);
    broker.createTopic("slow", 1);
    broker.createGroup(group, true);
    Path handler =
        new HandlerJar(folder).handler("recorder", List.of("t.v1"), HANDLER).build("recorder.jar");
    List<String> arguments =
        List.of(
            "run",
            "--migrate",
            "--db=" + url,
            "--endpoints=" + broker.endpoints(),
            "--topic=slow",
            "--group=" + group,
            "--handlers-path=" + handler,
            "--handler=recorder",
            "--http-port=0");
    Jdbi jdbi = Jdbi.create(url);

    try (RunningProgram worker = InProcessWorker.start(arguments)) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(TestDatabases.query(jdbi, "select event_id from deferred_message"))
                  .as(worker.stderr())
                  .isEmpty());
    }

    assertThat(TestDatabases.query(jdbi, "select id from done order by n"))
        .containsExactly("ok", "d1", "d2", "d3");
  }
}
