package dev.lanekeeper.e2e.sending;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.outbox.JdbcOutbox;
import dev.lanekeeper.outbox.OutboxBacklog;
import dev.lanekeeper.outbox.PageSender;
import dev.lanekeeper.outbox.Relay;
import dev.lanekeeper.outbox.RelaySettings;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.RecordingSender;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the statements of the runbook as they are printed, and then a relay. */
@ParameterizedClass
@ValueSource(strings = {"POSTGRESQL", "MYSQL", "MARIADB"})
class OutboxRecipesIT {
  private final String url;
  @AutoClose private final Database database;

  OutboxRecipesIT(String product) throws IOException, InterruptedException {
    url =
        product.equals("MYSQL")
            ? MySqlServer.shared()
                    .url("mysql", "recipes_" + UUID.randomUUID().toString().substring(0, 8))
                + "&createDatabaseIfNotExist=true"
            : TestDatabases.newUrl(DatabaseProduct.valueOf(product));
    database = TestDatabases.open(url);
  }

  @Test
  void eventsOfAMisspelledTopicFollowThoseOfTheRightOne() throws Exception {
    send("replies", "old", "charged");
    relay("replies");
    send("replies", "old", "shipped");
    send("replys", "old", "returned", "refunded");
    send("replys", "new", "charged");
    Map<String, String> topics = Map.of("WRONG", "replys", "RIGHT", "replies");

    follow("move-events.sql", topics);
    send("replys", "new", "shipped"); // One sender still has the wrong name.
    follow("move-events.sql", topics);
    send("replies", "old", "closed");
    send("replies", "new", "closed");

    assertThat(relay("replies"))
        .containsExactly(
            "new 1 charged",
            "new 2 shipped",
            "new 3 closed",
            "old 2 shipped",
            "old 3 returned",
            "old 4 refunded",
            "old 5 closed");
    assertThat(OutboxBacklog.read(database.jdbi())).isEmpty();
  }

  @Test
  void eventsSinceATimeAreSentAgain() throws Exception {
    send("replies", "a", "early", "lost");
    send("replies", "b", "cleared", "lost");
    send("replies", "c", "early");
    send("other", "a", "kept");
    relay("replies");
    relay("other");
    execute(
        "update outbox set sent_at = '2020-01-01 00:00:00' where type = 'early'; update outbox set sent_at = null where type = 'cleared'");
    send("replies", "a", "new");

    follow("send-again.sql", Map.of("TOPIC", "replies", "TIME", "2021-05-02 14:30:00"));

    assertThat(relay("replies")).containsExactly("a 2 lost", "a 3 new", "b 1 cleared", "b 2 lost");
    assertThat(OutboxBacklog.read(database.jdbi())).isEmpty();
  }

  /** Runs a script of the runbooks, with values for its placeholders. */
  private void follow(String file, Map<String, String> values) throws IOException, SQLException {
    String script = Files.readString(Checkout.ROOT.resolve("ops/outbox").resolve(file));
    for (Map.Entry<String, String> value : values.entrySet()) {
      script = script.replace(value.getKey(), value.getValue());
    }
    execute(script);
  }

  /** Uses a plain connection, because Lanekeeper's own would translate the statements. */
  private void execute(String script) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : script.strip().split(";", 0)) {
        statement.execute(sql);
      }
    }
  }

  private void send(String topic, String order, String... types) throws SQLException {
    JdbcOutbox outbox = new JdbcOutbox(database, _ -> {});
    for (String type : types) {
      database.jdbi().useTransaction(handle -> outbox.send(handle, topic, order, type, "{}"));
    }
  }

  /** Returns what a relay sends, in the order of each group. */
  private List<String> relay(String topic) throws InterruptedException {
    RecordingSender sender = new RecordingSender();
    Duration minute = Duration.ofMinutes(1);
    new Relay(
            () -> database,
            new PageSender(sender, SendPolicy.of(1), sender.maxBodyBytes(), () -> false),
            new ClientStart(
                Endpoints.parse("127.0.0.1:1"), false, false, topic, Optional.empty(), minute),
            new RelaySettings(
                topic,
                QueueSelector.PROXY,
                100,
                Duration.ofMillis(1),
                minute,
                Optional.empty(),
                Optional.empty(),
                Optional.of(Duration.ZERO)),
            "test",
            new StopSignal(),
            System::nanoTime)
        .run();
    return sender.sent().stream()
        .sorted(Comparator.comparing(EventMessage::messageGroup))
        .map(event -> event.messageGroup() + " " + event.sequence() + " " + event.tag())
        .toList();
  }
}
