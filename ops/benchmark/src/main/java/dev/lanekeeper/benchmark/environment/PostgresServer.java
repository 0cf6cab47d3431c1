package dev.lanekeeper.benchmark.environment;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/** A PostgreSQL server that the benchmark starts, and that can count SQL statements. */
public final class PostgresServer implements DatabaseServer {
  /**
   * Durability must be enabled explicitly, because the embedded server disables fsync and
   * synchronous_commit by default.
   */
  private static final List<String> DURABILITY_SETTINGS =
      List.of("fsync", "synchronous_commit", "full_page_writes");

  /**
   * Sums up Lanekeeper's own statements. Excludes the handler's statements, transaction control and
   * background tasks. Statements of background tasks are recognized by their tables, or by a low
   * number of calls.
   */
  private static final String SELECT_STATISTICS =
      """
      select coalesce(sum(calls), 0) / :messages as number,
             coalesce(sum(total_exec_time), 0) / :messages as millis
        from pg_stat_statements
        join pg_database on pg_database.oid = dbid
       where datname = :database
         and calls > :messages * 0.05
         and query not ilike '%ledger\\_%'
         and query !~* '\\y(queue_position|operator_request|consumer_pause)\\y'
         and query !~* '^\\s*(begin|commit|rollback|savepoint|release|set|show)\\y'
      """;

  private final EmbeddedPostgres server;
  private final ProcessHandle process;
  private final Jdbi admin;

  private PostgresServer(EmbeddedPostgres server, ProcessHandle process) {
    this.server = server;
    this.process = process;
    this.admin = Jdbi.create(server.getPostgresDatabase());
  }

  /**
   * The average cost of Lanekeeper's SQL statements per message.
   *
   * @param number the number of Lanekeeper's statements
   * @param millis their execution time in PostgreSQL
   */
  public record StatementStatistics(double number, double millis) {}

  static PostgresServer start(Path data, Map<String, String> settings) throws IOException {
    EmbeddedPostgres.Builder builder =
        EmbeddedPostgres.builder()
            .setDataDirectory(data)
            .setServerConfig("shared_preload_libraries", "pg_stat_statements")
            .setServerConfig("max_connections", "1000");
    DURABILITY_SETTINGS.forEach(setting -> builder.setServerConfig(setting, "on"));
    settings.forEach(builder::setServerConfig);
    EmbeddedPostgres started = builder.start();
    long pid = Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).get(0));
    PostgresServer server = new PostgresServer(started, ProcessHandle.of(pid).orElseThrow());
    server.execute("create extension if not exists pg_stat_statements");
    server.track("none");
    for (String setting : DURABILITY_SETTINGS) {
      if (!server.show(setting).equals("on")) {
        throw new IllegalStateException("PostgreSQL runs without " + setting);
      }
    }
    return server;
  }

  private String show(String setting) {
    return admin.withHandle(
        handle -> handle.createQuery("show " + setting).mapTo(String.class).one());
  }

  private void execute(String sql) {
    admin.useHandle(handle -> handle.execute(sql));
  }

  @Override
  public String create(String database) {
    execute("create database " + database);
    return "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/" + database + "?user=postgres";
  }

  @Override
  public void drop(String database) {
    execute("drop database " + database + " with (force)");
  }

  /** Returns a Jdbi instance for the database, without a connection pool or timeouts. */
  public Jdbi connect(String database) {
    return Jdbi.create(server.getDatabase("postgres", database));
  }

  /** Starts counting statements, also in open sessions. Counting has a small overhead. */
  public void startCounting() {
    execute("select pg_stat_statements_reset()");
    track("all");
  }

  /** Stops counting and returns the averages per message. */
  public StatementStatistics stopCounting(String database, int messages) {
    track("none");
    return admin.withHandle(
        handle ->
            handle
                .createQuery(SELECT_STATISTICS)
                .bind("database", database)
                .bind("messages", (double) messages)
                .map((row, context) -> new StatementStatistics(row.getDouble(1), row.getDouble(2)))
                .one());
  }

  private void track(String statements) {
    execute("alter system set pg_stat_statements.track = '" + statements + "'");
    execute("select pg_reload_conf()");
    while (!show("pg_stat_statements.track").equals(statements)) {
      Thread.onSpinWait();
    }
  }

  ProcessHandle process() {
    return process;
  }

  @Override
  public double cpuSeconds() throws IOException {
    return MachineUsage.cpuSeconds(process);
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
