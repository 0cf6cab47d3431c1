package dev.lanekeeper.worker.store;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.core.consumer.ManualWorker;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.consumer.PendingWork;
import dev.lanekeeper.core.store.retention.Chunks;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.PurgeResult;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.request.Requests;
import dev.lanekeeper.engine.internal.runtime.EngineConsumer;
import dev.lanekeeper.outbox.JdbcOutbox;
import dev.lanekeeper.outbox.OutboxBacklog;
import dev.lanekeeper.outbox.PageSender;
import dev.lanekeeper.outbox.Relay;
import dev.lanekeeper.outbox.RelaySettings;
import dev.lanekeeper.outbox.UnsentEvent;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ExaminedRows;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.worker.console.Console;
import dev.lanekeeper.worker.console.ConsoleSettings;
import dev.lanekeeper.worker.operate.CommandHints;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * With ten times the rows, recurring statements examine about as many as before. Half of the
 * messages belong to one group. The stale statistics know neither expired nor unsent rows.
 */
@Timeout(600)
@Tag("long")
class StatementCostIT {
  private static final int ROWS = 1000;

  /** Batches are as small compared with these tables as real ones are with real tables. */
  private static final int BATCH = 20;

  /** A full scan of any table exceeds this, also if the small table was scanned too. */
  private static final int TOLERANCE = ROWS;

  /** The statements whose job is to count a backlog, dead letters or redrives. */
  private static final List<String> COUNTING =
      List.of(
          "select count(*) from outbox force index",
          "select count(*) as message_groups",
          "select waiting, parked, paused, held, dead");

  private static final String NUMBERS =
      """
      (select x, concat('%1$s', x) as id,
              case when mod(x, 2) = 0 then '%1$s-hot' else concat('%1$s', x) end as grp,
              current_timestamp - interval '%2$s' day + x * interval '1' second as at
         from %3$s) given
      """;

  /** The groups take turns. */
  private static final String INSERT_UNSENT =
      """
      insert into outbox (topic, message_group, sequence, source, event_id, type, body)
      select 'events', concat('<name>', mod(x, <groups>)), floor((x - 1) / <groups>) + 1, '/shop',
             concat('<name>', x), 't', '{}'
        from <numbers>
      """;

  private int round;

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void costDoesNotGrowWithTheTables(DatabaseProduct product) throws Exception {
    assertConstantCost(TestDatabases.newUrl(product));
  }

  @Test
  void costDoesNotGrowOnMySql() throws Exception {
    try (MySqlServer server = MySqlServer.start("--cte-max-recursion-depth=100000")) {
      assertConstantCost(server.url("mysql", "cost") + "&createDatabaseIfNotExist=true");
    }
  }

  /** PostgreSQL keeps the plan of a prepared statement until its table is analyzed. */
  @Test
  void batchesStayCheapWithPlansForEmptyTables() throws Exception {
    try (ExaminedRows examined =
            new ExaminedRows(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL));
        Lanekeeper keeper = engine(examined.database())) {
      WorkerRuntime worker = ((EngineConsumer) keeper.consumer("tests")).prepare();
      examined.observe(worker.database());
      for (int first = 0; first < ROWS; first += BATCH / 2) { // Half of each batch are duplicates.
        List<Envelope> batch =
            IntStream.range(first, first + BATCH)
                .mapToObj(order -> TestDelivery.first().envelope(sequenced("order-" + order, 1)))
                .toList();
        assertThat(worker.processing().processor().process(batch, HandlerSlot.NONE))
            .isNotInstanceOf(Outcome.Split.class);
      }
      assertThat(examined.take())
          .isNotEmpty()
          .allSatisfy((sql, rows) -> assertThat(rows).as(sql).isLessThan(10L * BATCH));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void relayReadsOnlyItsPageOfATopicWithoutStatistics(DatabaseProduct product) throws Exception {
    try (ExaminedRows examined = new ExaminedRows(TestDatabases.newUrl(product))) {
      addUnsent(examined.database(), "new", 200, 3 * ROWS);
      examined.take();

      relay(examined.database());

      assertThat(examined.take().entrySet())
          .filteredOn(statement -> COUNTING.stream().noneMatch(statement.getKey()::startsWith))
          .isNotEmpty()
          .allMatch(statement -> statement.getValue() < ROWS);
    }
  }

  private void assertConstantCost(String url) throws Exception {
    try (ExaminedRows examined = new ExaminedRows(url)) {
      Database database = examined.database();
      boolean isPostgres = database.product() == DatabaseProduct.POSTGRESQL;
      String analyze = isPostgres ? "analyze %s" : "analyze table %s";
      forEachTable(
          database,
          isPostgres
              ? "alter table %s set (autovacuum_enabled = off)"
              : "alter table %s stats_auto_recalc = 0");
      fill(database, "kept", 2, ROWS);
      forEachTable(database, analyze);
      addBacklog(database, "first", ROWS);
      Map<String, Long> small = measure(examined);

      fill(database, "more", 2, 9 * ROWS);
      addBacklog(database, "second", 9 * ROWS);
      Map<String, Long> stale = measure(examined);
      forEachTable(database, analyze);
      Map<String, Long> fresh = measure(examined);

      for (String counting : COUNTING) {
        assertThat(fresh.entrySet())
            .as(counting)
            .anyMatch(entry -> entry.getKey().startsWith(counting) && entry.getValue() > 5 * ROWS);
      }
      assertThat(Stream.concat(grown("stale", small, stale), grown("fresh", small, fresh)))
          .isEmpty();
    }
  }

  private static Stream<String> grown(
      String statistics, Map<String, Long> small, Map<String, Long> large) {
    return large.keySet().stream()
        .filter(sql -> COUNTING.stream().noneMatch(sql::startsWith))
        .filter(sql -> large.getOrDefault(sql, 0L) > small.getOrDefault(sql, 0L) + TOLERANCE)
        .map(sql ->
            "%s statistics, %s -> %s rows: %s"
                .formatted(statistics, small.get(sql), large.get(sql), sql));
  }

  private static void forEachTable(Database database, String sql) throws IOException {
    List<String> tables =
        Pattern.compile("insert into (\\w+)")
            .matcher(script())
            .results()
            .map(match -> match.group(1))
            .toList();
    database
        .jdbi()
        .useHandle(handle -> tables.forEach(table -> handle.execute(sql.formatted(table))));
  }

  private static String script() throws IOException {
    return Files.readString(Path.of("src/test/resources/growing-tables.sql"));
  }

  private static void fill(Database database, String name, int daysAgo, int rows)
      throws IOException {
    String numbers =
        NUMBERS.formatted(name, daysAgo, TestDatabase.of(database.product()).numbersTo(rows));
    for (String sql : script().replaceAll("--.*", "").strip().split(";", 0)) {
      database
          .withoutTimeLimits()
          .useHandle(handle -> handle.execute(sql.replace("<numbers>", numbers)));
    }
  }

  /** Adds expired rows, and unsent ones of 200 long groups and of many short groups. */
  private static void addBacklog(Database database, String name, int rows) throws IOException {
    fill(database, name, 99, rows);
    for (int groups : List.of(200, rows / 6)) {
      addUnsent(database, name, groups, rows / 2);
    }
  }

  private static void addUnsent(Database database, String name, int groups, int rows) {
    String sql =
        INSERT_UNSENT
            .replace("<name>", name + "-of-" + groups + "-")
            .replace("<groups>", Integer.toString(groups))
            .replace("<numbers>", TestDatabase.of(database.product()).numbersTo(rows));
    database.withoutTimeLimits().useHandle(handle -> handle.execute(sql));
  }

  private Map<String, Long> measure(ExaminedRows examined) throws Exception {
    Database database = examined.database();
    round++;
    try (Lanekeeper keeper = engine(database)) {
      EngineConsumer consumer = (EngineConsumer) keeper.consumer("tests");
      WorkerRuntime worker = consumer.prepare();
      examined.observe(worker.database());
      ManualWorker steps = new ManualWorker(worker);
      steps.polling().setSqlLogger(examined);
      steps.startLossDetection();
      examined.take();

      steps.register();
      process(worker);
      List<Runnable> tasks = steps.tasks();
      tasks.forEach(Runnable::run);
      tasks.forEach(Runnable::run);
      database
          .reading()
          .useHandle(
              handle -> PendingWork.find(handle, List.of("tests"), List.of(worker.member().id())));
      steps.finishLossDetection();
      database
          .jdbi()
          .useTransaction(handle -> {
            examined.begin("Outbox.send");
            new JdbcOutbox(database, _ -> {}).send(handle, "events", "kept1", "t", "{}");
          });
      purge(database);
      relay(database);
      showStatus(database);
      for (String group : List.of("more-hot", "second-of-200-1")) {
        database.reading().useHandle(handle -> UnsentEvent.ofGroup(handle, group, BATCH));
      }
      return examined.take();
    }
  }

  private static Lanekeeper engine(Database database) {
    return Lanekeeper.builder(database.dataSource())
        .localDelivery(true)
        .set("db-pool-size", 8)
        .set("purge", false)
        .set("redrive-after", "1h")
        .consumer("test", "tests", consumer -> consumer.handler(StatementCostIT::handle))
        .build();
  }

  private static Optional<String> handle(Message message, Handle handle) {
    if (message.messageGroup().startsWith("parked")) {
      throw new RejectedMessageException("never");
    }
    return Optional.empty();
  }

  /** Applies messages alone and together, and causes a duplicate, a gap and a parked group. */
  private void process(WorkerRuntime worker) {
    String group = "new" + round;
    RawMessage hot = Messages.unsequenced("more-hot", group);
    for (List<RawMessage> batch :
        List.of(
            List.of(sequenced(group, 1)),
            List.of(sequenced(group, 2)),
            List.of(sequenced(group, 3), sequenced("other" + round, 1)),
            List.of(hot),
            List.of(hot),
            List.of(hot, Messages.unsequenced("more-hot", "after" + round)),
            List.of(sequenced(group, 9)),
            List.of(sequenced("parked" + round, 1)))) {
      List<Envelope> envelopes =
          batch.stream().map(raw -> TestDelivery.first().envelope(raw)).toList();
      assertThat(worker.processing().processor().process(envelopes, HandlerSlot.NONE))
          .isNotInstanceOfAny(Outcome.TryAgain.class, Outcome.Split.class);
    }
  }

  private static void purge(Database database) {
    Purge purge =
        new Purge(
            database.jdbi(),
            "tests",
            "test",
            new Retention(
                Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), Optional.empty()),
            new Chunks(BATCH, 0, Runnable::run),
            System::nanoTime);
    purge.measureLag();
    PurgeResult purged = purge.next();
    assertThat(List.of(purged.inboxRows(), purged.groups(), purged.effects())).doesNotContain(0);
  }

  /** Sends one page. */
  private static void relay(Database database) throws InterruptedException {
    StopSignal stop = new StopSignal();
    MessageSender sender =
        _ -> {
          stop.stop();
          return CompletableFuture.completedFuture(new Receipt.Stored("id", 0, 0));
        };
    Duration week = Duration.ofDays(7);
    Relay relay =
        new Relay(
            () -> database,
            new PageSender(sender, SendPolicy.of(1), sender.maxBodyBytes(), () -> false),
            new ClientStart(
                Endpoints.parse("127.0.0.1:1"), false, false, "events", Optional.empty(), week),
            new RelaySettings(
                "events",
                QueueSelector.PROXY,
                100,
                Duration.ofMillis(1),
                week,
                Optional.of(week),
                Optional.of(week),
                Optional.of(Duration.ZERO)),
            "test",
            stop,
            System::nanoTime);
    relay.run();
    assertThat(relay.counts().sent()).isEqualTo(100);
  }

  /** Runs the queries of {@code status} and of the outbox's health, and loads the first page. */
  private static void showStatus(Database database) throws Exception {
    ConsumerOperations consumers = new ConsumerOperations(database.reading());
    consumers.statuses(consumers.names());
    new Requests(database, "tests").open();
    OutboxBacklog.read(database.reading());
    ConsoleSettings settings =
        new ConsoleSettings(
            "tests", false, "127.0.0.1", 0, Optional.empty(), true, Optional.empty());
    try (Console console = new Console(settings, database, CommandHints.PLAIN, Optional.empty())) {
      HttpRequest request = HttpRequest.newBuilder(URI.create(console.url())).build();
      assertThat(
              HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body())
          .contains("Overview");
    }
  }
}
