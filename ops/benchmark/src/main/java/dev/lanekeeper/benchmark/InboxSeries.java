package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.LedgerDatabase;
import dev.lanekeeper.benchmark.environment.Operation;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.store.retention.Purge;
import dev.lanekeeper.engine.internal.store.retention.Retention;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.jdbi.v3.core.Jdbi;

/**
 * Measures how the size of the inbox affects inserts and purges on PostgreSQL. Messages come from
 * memory, not from the broker.
 *
 * @param sizes the initial numbers of inbox rows
 */
record InboxSeries(BenchmarkEnvironment environment, Workload workload, List<Long> sizes) {
  /** Lets PostgreSQL skip the write-ahead log while the inbox is filled. */
  static final Map<String, String> POSTGRES_SETTINGS =
      Map.of("wal_level", "minimal", "max_wal_senders", "0");

  private static final int GROUPS = 1000;
  private static final int PURGED_BATCHES = 200;

  /** Runs the measurements, and returns the results as a Markdown table. */
  String run() throws IOException, InterruptedException {
    Table table =
        new Table(
            "rows | table, GiB | indexes, GiB | 1,000 groups, messages/s | statement, ms"
                + " | a group for each message, messages/s | statement, ms"
                + " | purge of 500 rows, ms | slowest of 200, ms | vacuum, s");
    for (long rows : sizes.stream().sorted().toList()) {
      table.row(measure(rows));
      environment.report("%,d rows: done", rows);
    }
    return table.below(
        format(
            "%,d messages each time, %d handlers at once, no broker, PostgreSQL with fsync; %s.",
            workload.messages, workload.concurrency, environment.conditions().text()));
  }

  private Object[] measure(long rows) throws InterruptedException {
    String name = "inbox_" + rows;
    String url = environment.createDatabase(DatabaseProduct.POSTGRESQL, name);
    Jdbi admin = environment.postgres().connect(name);
    if (rows > 0) {
      new InboxGenerator(admin, InMemoryWorker.CONSUMER_GROUP, InMemoryWorker.TOPIC).fill(rows);
    }
    double table = gib(admin, "pg_table_size");
    double indexes = gib(admin, "pg_indexes_size");
    try (Database database = LedgerDatabase.open(url, workload.concurrency);
        InMemoryWorker worker =
            new InMemoryWorker(database, new LedgerHandler(), workload.concurrency)) {
      worker.apply(operations("warm", GROUPS), workload.messages);
      WriteResult fewGroups = write(worker, name, operations("few", GROUPS));
      WriteResult groupPerMessage = write(worker, name, operations("each", workload.messages));
      DescriptiveStatistics batches = new DescriptiveStatistics();
      if (rows > 0) {
        purge(database.jdbi(), batches);
      }
      long begin = System.nanoTime();
      admin.useHandle(handle -> handle.execute("vacuum inbox"));
      double vacuum = (System.nanoTime() - begin) / 1e9;
      return new Object[] {
        format("%,d", rows),
        format("%.2f", table),
        format("%.2f", indexes),
        format("%,.0f", fewGroups.perSecond()),
        format("%.3f", fewGroups.statementMillis()),
        format("%,.0f", groupPerMessage.perSecond()),
        format("%.3f", groupPerMessage.statementMillis()),
        rows == 0 ? "" : format("%.1f", batches.getPercentile(50)),
        rows == 0 ? "" : format("%.1f", batches.getMax()),
        format("%.1f", vacuum)
      };
    } finally {
      environment.postgres().drop(name);
    }
  }

  /** Returns the size of the inbox in GiB, as reported by the given PostgreSQL function. */
  private static double gib(Jdbi jdbi, String function) {
    String sql = "select " + function + "('inbox')";
    long bytes = jdbi.withHandle(handle -> handle.createQuery(sql).mapTo(Long.class).one());
    return bytes / (double) (1 << 30);
  }

  /**
   * Returns events of the sample ledger in round-robin order. The order IDs are hashed, so that
   * inserts are spread over the inbox's indexes.
   */
  private static Supplier<Operation> operations(String prefix, int orders) {
    AtomicInteger next = new AtomicInteger();
    return () -> {
      int number = next.getAndIncrement();
      UUID order = UUID.nameUUIDFromBytes((prefix + number % orders).getBytes(UTF_8));
      return new Operation("order-" + order, number / orders + 1);
    };
  }

  /** The throughput, and the execution time of Lanekeeper's SQL statements per message. */
  private record WriteResult(double perSecond, double statementMillis) {}

  private WriteResult write(InMemoryWorker worker, String database, Supplier<Operation> operations)
      throws InterruptedException {
    environment.postgres().startCounting();
    // The warm-up messages are excluded from the throughput measurement.
    int warmUp = workload.messages / 5;
    worker.apply(operations, warmUp);
    long begin = System.nanoTime();
    worker.apply(operations, workload.messages - warmUp);
    double seconds = (System.nanoTime() - begin) / 1e9;
    return new WriteResult(
        (workload.messages - warmUp) / seconds,
        environment.postgres().stopCounting(database, workload.messages).millis());
  }

  /** Removes old rows in batches as a worker does, but without pausing between them. */
  private static void purge(Jdbi jdbi, DescriptiveStatistics millis) {
    Duration retention = Duration.ofDays(8);
    Purge purge =
        new Purge(
            jdbi, InMemoryWorker.CONSUMER_GROUP, "benchmark", new Retention(retention, retention));
    for (int batch = 0; batch < PURGED_BATCHES; batch++) {
      long begin = System.nanoTime();
      if (purge.next().inboxRows() == 0) {
        throw new IllegalStateException("no old rows are left after " + batch + " batches");
      }
      millis.addValue((System.nanoTime() - begin) / 1e6);
    }
  }
}
