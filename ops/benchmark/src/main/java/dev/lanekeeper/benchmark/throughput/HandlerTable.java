package dev.lanekeeper.benchmark.throughput;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** The table in which a contender's handler records what it applies. Not thread-safe. */
public final class HandlerTable implements AutoCloseable {
  static final String HIGHEST_ID = "select coalesce(max(id), 0) from done";

  private static final String VIOLATIONS =
      """
      select count(*)
        from (select number, lag(number) over (partition by message_group order by id) as previous
                from done) applied
       where number <> coalesce(previous, -1) + 1
      """;

  private final Handle database;

  /** Creates the table, and the others that handlers use. */
  HandlerTable(String url) {
    this.database = Jdbi.open(url);
    database.execute(InsertHandlers.CREATE_TABLE);
    database.execute("create table known (id varchar(99) primary key)");
    database.execute("create table stock (item integer primary key, sold integer)");
    database.useTransaction(handle ->
        IntStream.range(0, Work.STOCK_ROWS)
            .forEach(item -> handle.execute("insert into stock values (?, 0)", item)));
  }

  /** Returns the highest id. It is cheap to read, but is no count, because rollbacks use up ids. */
  long highestId() {
    return query(HIGHEST_ID);
  }

  long countAfter(long id) {
    return query("select count(*) from done where id > " + id);
  }

  /** Returns how many messages Lanekeeper holds instead of applying them. */
  long held() {
    return query("select count(*) from held_message");
  }

  /** Returns the applied messages that have at least this number in their group. */
  public List<Topic.Entry> entriesFrom(int number) {
    return database
        .select("select message_group, number from done where number >= ?", number)
        .map((row, _) -> new Topic.Entry(row.getString(1), row.getInt(2)))
        .list();
  }

  /** Returns the later rows with the times of their commits. Works only on PostgreSQL. */
  List<Map.Entry<Topic.Entry, Instant>> commitsAfter(long id) {
    return database
        .select(
            "select message_group, number, pg_xact_commit_timestamp(xmin) from done where id > ?",
            id)
        .map((row, _) ->
            Map.entry(
                new Topic.Entry(row.getString(1), row.getInt(2)), row.getTimestamp(3).toInstant()))
        .list();
  }

  /** Returns the size of an inbox row with its index entries. Works only on PostgreSQL. */
  public long inboxBytesPerMessage() {
    return query("select pg_total_relation_size('inbox') / count(*) from inbox");
  }

  /** Counts the connections of the consumers. Works only on PostgreSQL. */
  public long otherConnections() {
    return query(
        "select count(*) - 1 from pg_stat_activity"
            + " where datname = current_database() and backend_type = 'client backend'");
  }

  /** Counts the rows that are not the successor of their group's previous row. */
  long violations() {
    return query(VIOLATIONS);
  }

  private long query(String sql) {
    return database.select(sql).mapTo(Long.class).one();
  }

  @Override
  public void close() {
    database.close();
  }
}
