package dev.lanekeeper.benchmark;

import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** The table in which the handler of plain events records what it applies. Not thread-safe. */
final class AppliedEvents implements AutoCloseable {
  private final Handle database;

  /** Connects to the database and creates the table. */
  AppliedEvents(String databaseUrl) {
    this.database = Jdbi.open(databaseUrl);
    database.execute("create table applied (id serial, event_number integer, healthy boolean)");
  }

  /** Returns the number of distinct events. */
  int count() {
    return count("true");
  }

  /** Returns the number of distinct events that neither waited nor failed. */
  int countHealthy() {
    return count("healthy");
  }

  private int count(String condition) {
    return database
        .select("select count(distinct event_number) from applied where " + condition)
        .mapTo(Integer.class)
        .one();
  }

  /** Returns the event numbers in the order in which the handler inserted them. */
  List<Integer> inOrder() {
    return database
        .select("select event_number from applied order by id")
        .mapTo(Integer.class)
        .list();
  }

  @Override
  public void close() {
    database.close();
  }
}
