package dev.lanekeeper.worker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.WireSender;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A service that only sends is restored, and an operator follows the runbook. */
@ExtendWith(BrokerExtension.class)
@Tag("long")
@ParameterizedClass
@EnumSource(names = {"POSTGRESQL", "MARIADB"})
class RestoredSenderIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final List<String> COUNTERS = List.of("outbox_group", "outbox_sent");

  private final Instant start = Instant.now().minusSeconds(60);
  private final String name;
  private final TestBroker broker;
  private final String senderUrl;
  private final Database senderDatabase;
  private final Lanekeeper sender;
  private final LedgerDatabase downstream;
  private final Programs commands;

  RestoredSenderIT(DatabaseProduct product, TestBroker broker, @TempDir Path folder) {
    assumeThat(broker).isInstanceOf(LocalTestBroker.class); // Its NameServer is reachable.
    this.name = "restored-sender-" + UUID.randomUUID();
    this.broker = broker;
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    this.senderUrl = TestDatabases.newUrl(product);
    this.senderDatabase = TestDatabases.open(senderUrl);
    this.sender =
        Lanekeeper.builder(senderDatabase.dataSource())
            .broker(WireSender.configuration(broker))
            .relay(name)
            .build();
    this.downstream = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.commands = new Programs(folder, broker, name, name);
  }

  @AfterEach
  void close() {
    sender.close();
    senderDatabase.close();
  }

  @Incident("a-sender-was-restored")
  @Test
  void newEventsArriveCompleteAndInOrder() throws Exception {
    List.of("idle", "written", "early").forEach(group -> send(group, "old"));
    relayAll();
    send("pending", "old");
    COUNTERS.forEach(
        table -> execute("create table backup_" + table + " as select * from " + table));
    List.of("idle", "written", "early", "pending", "created")
        .forEach(group -> send(group, "lost1", "lost2"));
    relayAll();
    restore();
    send("early", "new1", "new2", "new3");
    sender.start();
    awaitSent();
    assertThat(resync().stderr()).contains("is running; stop it");
    sender.stop();
    // The backup had this row as unsent, and no relay may have run since.
    execute("update outbox set sent_at = null where message_group = 'pending'");
    execute("delete from outbox_sent where message_group = 'pending'");
    send("written", "new1", "new2", "new3");

    assertThat(resync("--dry-run").stdout())
        .containsPattern("early +4 +6 +3 +3")
        .containsPattern("written +4 +6 +3 +0");
    assertThat(resync().exitCode()).isEqualTo(65);
    assertThat(resync("--resend").stderr()).contains("changed 5 message groups");
    List.of("idle", "pending", "created").forEach(group -> send(group, "new1", "new2", "new3"));
    relayAll();
    assertThat(resync().stderr()).contains("changed 0 message groups");

    consumeAndRepair();

    for (String group : List.of("idle", "written", "early", "pending")) {
      assertThat(applied(group))
          .as(group)
          .containsExactly("old", "lost1", "lost2", "new1", "new2", "new3");
    }
    assertThat(applied("created")).containsExactly("lost1", "lost2", "new1", "new2", "new3");
  }

  @Test
  void comparisonNamesTheEventsThatWereNotRepeatedInTheSameWay() throws Exception {
    send("same", "old");
    relayAll();
    COUNTERS.forEach(
        table -> execute("create table backup_" + table + " as select * from " + table));
    List.of("same", "changed", "dropped").forEach(group -> sendWithId(group, "{}"));
    relayAll();
    // The row of an event can be marked as sent just before the period.
    execute("update outbox set sent_at = sent_at - interval '1' hour where type = 'old'");
    assertThat(outbox("compare").exitCode()).isZero();
    execute("update outbox set sent_at = sent_at + interval '1' hour where type = 'old'");
    restore();
    assertThat(resync().stderr()).contains("outbox compare");
    sendWithId("same", "{}");
    sendWithId("changed", "{\"amount\":2}");
    send("same", "new");
    relayAll();

    ProgramResult comparison = outbox("compare");

    assertThat(comparison.exitCode()).isEqualTo(65);
    assertThat(comparison.stdout().lines().skip(1).map(line -> line.replaceAll(" +", " ")))
        .containsExactly(
            "changed 1 /outbox#changed other body", "dropped 1 /outbox#dropped not repeated");
  }

  /** Sends an event whose id stays the same if it is repeated, like that of a handler. */
  private void sendWithId(String group, String body) {
    OutboxMessage message =
        OutboxMessage.builder(name, group, "lost", body.getBytes(UTF_8)).id(group).build();
    try {
      senderDatabase.jdbi().useTransaction(handle -> sender.outbox().send(handle, message));
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private void restore() {
    execute("delete from outbox where type like 'lost%'");
    for (String table : COUNTERS) {
      execute("delete from " + table);
      execute("insert into " + table + " select * from backup_" + table);
    }
  }

  private void consumeAndRepair() {
    try (Database database = TestDatabases.open(downstream.url());
        Lanekeeper consumer =
            Lanekeeper.builder(database.dataSource())
                .broker(WireSender.configuration(broker))
                .consumer(
                    name,
                    name,
                    builder ->
                        builder.handler((message, handle) -> {
                          handle.execute(
                              "insert into done (owner, type) values (?, ?)",
                              message.messageGroup(),
                              message.type());
                          return Optional.empty();
                        }))
                .build()) {
      downstream.execute("create table done (number serial, owner text, type text)");
      consumer.start();
      await()
          .atMost(TIMEOUT)
          .until(() ->
              ((LocalTestBroker) broker).lag(name, name) == 0
                  && downstream.query("select 1 from deferred_message").isEmpty());

      commands.groups(downstream, "accept-head", "early", "--all-conflicts", "--reason=restore");
      for (int conflicts = 2; conflicts > 0; conflicts--) {
        await()
            .atMost(TIMEOUT)
            .until(() -> consumer.consumer(name).parkedGroups().equals(List.of("early")));
        commands.groups(downstream, "skip-head", "early", "--reason=restore");
      }
      await().atMost(TIMEOUT).until(() -> applied("early").contains("new3"));
    }
  }

  private ProgramResult resync(String... options) throws IOException {
    return outbox("resync", options);
  }

  private ProgramResult outbox(String command, String... options) throws IOException {
    String nameServer = ((LocalTestBroker) broker).nameServer();
    List<String> arguments =
        new ArrayList<>(
            List.of(
                Runbook.of("a-sender-was-restored")
                    .command(
                        "outbox " + command,
                        Map.of(
                            "TOPIC",
                            name,
                            "TIME",
                            start.toString(),
                            "NAMESERVER:9876",
                            nameServer))));
    arguments.remove("--dry-run");
    arguments.addAll(List.of(options));
    arguments.add("--db=" + senderUrl);
    return InProcessCommands.worker(arguments);
  }

  /** Sends large bodies, in case the client compresses them. */
  private void send(String group, String... types) {
    for (String type : types) {
      try {
        senderDatabase
            .jdbi()
            .useTransaction(
                handle -> sender.outbox().send(handle, name, group, type, "{}" + " ".repeat(9000)));
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  private void relayAll() {
    sender.start();
    awaitSent();
    sender.stop();
  }

  private void awaitSent() {
    await()
        .atMost(TIMEOUT)
        .until(() ->
            TestDatabases.query(
                    senderDatabase.jdbi(), "select type from outbox where sent_at is null")
                .isEmpty());
  }

  private void execute(String sql) {
    senderDatabase.jdbi().useHandle(handle -> handle.execute(sql));
  }

  private List<String> applied(String group) {
    return downstream.query("select type from done where owner = '" + group + "' order by number");
  }
}
