package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual to switch to a rebuilt projection whose handler sends events. Orders arrive
 * between all steps, and each consumer group is ahead of the other at some time.
 */
@ExtendWith(BrokerExtension.class)
class ProjectionSwitchIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final List<String> MARKETS = List.of("gold", "oil");

  private static final String HANDLER =
      """
      import dev.lanekeeper.api.*;
      import java.util.*;
      import org.jdbi.v3.core.Handle;

      public class Match implements MessageHandler {
        private final Outbox outbox;
        private final boolean isSending;

        public Match(Outbox outbox, HandlerSettings settings) {
          this.outbox = outbox;
          this.isSending = settings.bool("sending");
        }

        public Optional<String> handle(Message message, Handle handle) throws Exception {
          String id = message.dedupKey().id();
          handle.execute("insert into matched values (?, ?)", message.consumerGroup(), id);
          if (shouldSend(message, handle)) {
            outbox.send(handle, message.topic() + "-trades", message.messageGroup(), id, "{}");
          }
          return Optional.empty();
        }

        SHOULD_SEND
      }
      """;

  private final String name = "switch-" + UUID.randomUUID();
  private final String rebuiltName = name + "-v2";
  private final ManualPage page = new ManualPage("worker/docs/projections.md");
  private final Path folder;
  private final String nameServer;
  private final Programs old;
  private final Programs rebuilt;
  private final LedgerDatabase database;
  @AutoClose private final Sender sender;
  private int ordersPerMarket;

  ProjectionSwitchIT(TestBroker broker, @TempDir Path folder) throws Exception {
    assumeThat(broker).isInstanceOf(LocalTestBroker.class); // Its NameServer is reachable.
    this.nameServer = ((LocalTestBroker) broker).nameServer();
    broker.createTopic(name, 2);
    broker.createTopic(name + "-trades", 2);
    broker.createGroup(name, true);
    broker.createGroup(rebuiltName, true);
    this.folder = folder;
    this.old = new Programs(folder, broker, name, name);
    this.rebuilt = new Programs(folder, broker, name, rebuiltName);
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.sender = new Sender(broker.endpoints(), name);
  }

  @Test
  void eachOrderCausesOneTradeInOrder() throws Exception {
    database.execute("create table matched (consumer_group text, id text)");
    String alwaysSends = "boolean shouldSend(Message message, Handle handle) { return true; }";
    try (RunningProgram first = old.worker(database, config("old", alwaysSends, true))) {
      order();
      awaitAllOrders(first, name);
      try (RunningProgram catchingUp =
          rebuilt.worker(database, config("quiet", example("java"), false), "--start-from=first")) {
        order();
        awaitAllOrders(first, name);
        operateOld("groups", "pause", "oil", "--reason=falls behind");
        order();
        awaitAllOrders(catchingUp, rebuiltName);
        catchingUp.terminate();
        rebuilt.drain(catchingUp);
      }
      order();

      awaitCount(first, example("sql"), 5);
      operateOld("groups", "resume", "oil");
      awaitCount(first, example("sql"), 0);

      order();
      operateOld("pause", "--reason=replaced");
      order();
      first.terminate();
      old.drain(first);
    }
    try (RunningProgram second = rebuilt.worker(database, config("new", example("java"), true))) {
      order();
      awaitAllOrders(second, rebuiltName);
      awaitCount(second, "select count(*) from outbox where sent_at is null", 0);
    }

    for (String market : MARKETS) {
      assertThat(
              database.query(
                  "select type from outbox where message_group = '"
                      + market
                      + "' order by sequence"))
          .isEqualTo(IntStream.rangeClosed(1, ordersPerMarket).mapToObj(i -> market + i).toList());
    }
  }

  private void order() {
    for (int i = 0; i < 5; i++) {
      ordersPerMarket++;
      MARKETS.forEach(market -> sender.sendPlain(market, market + ordersPerMarket, "{}"));
    }
  }

  private void awaitAllOrders(RunningProgram worker, String consumerGroup) {
    awaitCount(
        worker,
        "select count(*) from matched where consumer_group = '" + consumerGroup + "'",
        ordersPerMarket * MARKETS.size());
  }

  private void awaitCount(RunningProgram worker, String query, int count) {
    await()
        .atMost(TIMEOUT)
        .failFast(() -> assertThat(worker.isAlive()).as(worker::stderr).isTrue())
        .untilAsserted(() ->
            assertThat(database.query(query))
                .as(worker::stderr)
                .containsExactly(Integer.toString(count)));
  }

  private void operateOld(String... arguments) {
    ProgramResult result = old.operate(database, arguments);
    assertThat(result.exitCode()).as(result.stderr()).isZero();
  }

  private String example(String language) {
    return page.examples(language).getFirst().replace("'points", "'" + name);
  }

  private String config(String release, String shouldSend, boolean isSending) throws IOException {
    Path directory = Files.createDirectory(folder.resolve(release));
    Path source =
        Files.writeString(
            directory.resolve("Match.java"), HANDLER.replace("SHOULD_SEND", shouldSend));
    return "--config="
        + Files.write(
            directory.resolve("worker.properties"),
            List.of(
                "handler=" + source,
                "dedup-key=key",
                "name-server=" + nameServer,
                "app.sending=" + isSending));
  }
}
