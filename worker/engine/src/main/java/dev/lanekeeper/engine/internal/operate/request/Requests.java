package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import java.util.List;
import java.util.Optional;

/**
 * Shows and stops the operator requests of a consumer group, such as redrives. A request acts on a
 * list of items: groups, dead letters or external calls. Thread-safe.
 */
public final class Requests {

  private final SqlDatabase database;
  private final String consumerGroup;
  private final RequestRows rows;

  public Requests(SqlDatabase database, String consumerGroup) {
    this.database = database;
    this.consumerGroup = consumerGroup;
    this.rows = new RequestRows(consumerGroup);
  }

  /** Returns the open requests, oldest first. */
  public List<RequestProgress> open() {
    return database.reading().withHandle(rows::open);
  }

  public Optional<RequestProgress> find(String id) {
    return database.reading().withHandle(handle -> rows.find(handle, id));
  }

  /**
   * Returns the results of a request in the order of its items, starting at the given position.
   * While the request is open, they end before its first unfinished item.
   */
  public List<ItemResult> results(RequestProgress progress, int first) {
    ItemRows items = new ItemRows(consumerGroup, progress.request().id());
    return database
        .reading()
        .withHandle(handle ->
            items.results(
                handle,
                first,
                progress.hasEnded() ? progress.items() : progress.firstUnfinished()));
  }

  /** Returns the first items of a request that have failed. */
  public List<ItemResult> failures(String id, int limit) {
    return database
        .reading()
        .withHandle(handle -> new ItemRows(consumerGroup, id).failures(handle, limit));
  }

  /**
   * Returns the items that were not started, and those that were in progress when the request was
   * stopped.
   */
  public List<RequestItem> unfinished(String id) {
    return database.reading().withHandle(new ItemRows(consumerGroup, id)::unfinished);
  }

  /**
   * Stops a request after its current messages. Does nothing if the request has ended.
   *
   * @throws NotPossibleException if the consumer group has no such request
   */
  public void stop(String id) {
    if (find(id).isEmpty()) {
      throw new NotPossibleException(
          "consumer group "
              + consumerGroup
              + " has no request \""
              + id
              + "\"; 'status' lists the open requests");
    }
    database.jdbi().useTransaction(handle -> rows.stop(handle, id));
  }
}
