package dev.lanekeeper.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.SessionSharing;
import dev.lanekeeper.testing.PostgresProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jspecify.annotations.Nullable;

/** A real database with an outbox, and an application that writes into it as sql/README.md says. */
final class TestOutbox implements AutoCloseable {
  static final String TOPIC = "outbox-topic";

  private static final String BEGIN_GROUP =
      """
      insert into outbox_group
        (topic, message_group, last_sequence)
      values
        (:topic, :message_group, 0)
      on conflict do nothing
      """;

  private static final String TAKE_NUMBER =
      """
      update outbox_group
         set last_sequence = last_sequence + 1
       where topic = :topic
         and message_group = :message_group
      """;

  private static final String WRITE =
      """
      insert into outbox
        (topic, message_group, sequence, source, event_id, type, subject, body)
      select topic, message_group, last_sequence, :source, concat(last_sequence, ''), :type,
             message_group, :body
        from outbox_group
       where topic = :topic
         and message_group = :message_group
      """;

  private static final AtomicInteger NUMBER = new AtomicInteger();
  private static @Nullable PostgresProcess postgres;

  private final String url;
  private final Database database;
  private final Jdbi elsewhere;

  TestOutbox(DatabaseProduct product) {
    this(product, newUrl(product));
  }

  /** Returns an outbox in a PostgreSQL database with the given encoding. */
  static TestOutbox withEncoding(String encoding) {
    String url = postgres().createWithEncoding("outbox_" + NUMBER.incrementAndGet(), encoding);
    return new TestOutbox(DatabaseProduct.POSTGRESQL, url);
  }

  private TestOutbox(DatabaseProduct product, String url) {
    this.url = url;
    database = Database.open(settings(16));
    elsewhere =
        Jdbi.create(database.dataSource())
            .setTemplateEngine(
                jdbi().getConfig(SqlStatements.class).getTemplateEngine()); // For on conflict.
    if (product == DatabaseProduct.MARIADB) {
      run("../../sql/mariadb/V12__all_tables.sql");
      run("../../sql/mariadb/V25__failed_sends.sql");
    } else {
      run("../../sql/common/V5__outbox.sql");
      run("../../sql/common/V25__failed_sends.sql");
      run("../../sql/%s/V5_1__outbox_rows.sql".formatted(product.name().toLowerCase(Locale.ROOT)));
    }
  }

  /** Adds the columns that only the deletion of groups needs. */
  void migrateForGroupRetention() {
    run(
        "../../sql/%s/V27_5__idle_outbox_groups.sql"
            .formatted(database.product() == DatabaseProduct.MARIADB ? "mariadb" : "common"));
  }

  private void run(String file) {
    try {
      String script = Files.readString(Path.of(file)).replace("${collation}", "utf8mb4_nopad_bin");
      jdbi().useHandle(handle -> handle.createScript(script).execute());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  Database database() {
    return database;
  }

  Jdbi jdbi() {
    return database.jdbi();
  }

  /**
   * Returns a direct connection, as an application has. On H2 it bypasses transaction scheduling.
   */
  Jdbi elsewhere() {
    return elsewhere;
  }

  /** Returns the database as a relay accesses it. */
  DatabaseSettings settings(int connections) {
    return new DatabaseSettings(
        url,
        Optional.empty(),
        Optional.empty(),
        Optional::empty,
        connections,
        Duration.ofSeconds(20),
        Duration.ofSeconds(30),
        Duration.ofSeconds(60),
        SessionTimeZone.DEFAULT,
        SessionSharing.AUTO);
  }

  /** Writes a row in a transaction of its own. */
  void write(String group, String body) {
    elsewhere.useTransaction(handle -> write(handle, group, body));
  }

  /** Writes a row in the application's transaction. */
  static void write(Handle handle, String group, String body) {
    handle.createUpdate(BEGIN_GROUP).bind("topic", TOPIC).bind("message_group", group).execute();
    handle.createUpdate(TAKE_NUMBER).bind("topic", TOPIC).bind("message_group", group).execute();
    handle
        .createUpdate(WRITE)
        .bind("topic", TOPIC)
        .bind("message_group", group)
        .bind("source", "/app/" + group)
        .bind("type", "app.happened.v1")
        .bind("body", body.getBytes(UTF_8))
        .execute();
  }

  /** Writes a row whose number the application made up. */
  static void writeNumbered(Handle handle, String group, long sequence) {
    handle
        .createUpdate(
            """
            insert into outbox
              (topic, message_group, sequence, source, event_id, type, body)
            values
              (:topic, :message_group, :sequence, :source, :event_id, 'app.happened.v1', :body)
            """)
        .bind("topic", TOPIC)
        .bind("message_group", group)
        .bind("sequence", sequence)
        .bind("source", "/app/" + group)
        .bind("event_id", Long.toString(sequence))
        .bind("body", "{}".getBytes(UTF_8))
        .execute();
  }

  /** The first column of a query. */
  List<String> query(String sql) {
    return jdbi().withHandle(handle -> handle.createQuery(sql).mapTo(String.class).list());
  }

  void execute(String sql) {
    jdbi().useHandle(handle -> handle.execute(sql));
  }

  private static synchronized String newUrl(DatabaseProduct product) {
    String name = "outbox_" + NUMBER.incrementAndGet();
    return switch (product) {
      case H2 -> "jdbc:h2:mem:" + name;
      case POSTGRESQL -> postgres().create(name, "template1");
      case MARIADB -> TestMariaDb.create(name);
    };
  }

  private static synchronized PostgresProcess postgres() {
    PostgresProcess running = postgres == null ? PostgresProcess.launch() : postgres;
    postgres = running;
    return running;
  }

  @Override
  public void close() {
    database.close();
  }
}
