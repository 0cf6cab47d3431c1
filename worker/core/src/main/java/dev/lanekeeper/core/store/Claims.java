package dev.lanekeeper.core.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Takes, renews and releases the claims that only avoid duplicate work. No write depends on them,
 * and the database's clock decides when they expire. Each kind is stored in its own table.
 * Immutable.
 *
 * <p>A claim is named by its kind, and by the values of that kind's key columns.
 *
 * @param owner the id of the worker
 */
public record Claims(String consumerGroup, String owner) {

  /** The state of a claim, as this worker sees it. */
  public enum Status {
    OWN,
    FOREIGN,
    EXPIRED
  }

  /** The kinds of claims, with their columns and their duration in seconds. */
  public enum Kind {
    DEFERRED_GROUP("deferred_claim", "owner", "renewed_at", 10, "topic", "message_group"),
    UNORDERED_QUEUE("queue_position", "claimed_by", "claimed_at", 5, "topic", "broker", "queue"),
    PURGE("purge_turn", "holder", "taken_at", 60),
    /** Has no column for its owner, so it cannot be renewed before it expires. */
    REWIND("commit_loss", "", "claimed_at", 15, "topic");

    private final String insert;
    private final String selectAll;
    private final String select;
    private final String renew;
    private final String release;
    private final String lock;

    Kind(String table, String owner, String time, int seconds, String... key) {
      String columns = "consumer_group";
      String values = ":consumer_group";
      String ofGroup = " where consumer_group = :consumer_group";
      String ofKey = ofGroup;
      for (int i = 0; i < key.length; i++) {
        columns += ", " + key[i];
        values += ", :key" + i;
        ofKey += " and " + key[i] + " = :key" + i;
      }
      String expired =
          time + " is null or " + time + " < current_timestamp - interval '" + seconds + "' second";
      String setOwner = owner.isEmpty() ? "" : owner + " = :owner, ";
      String ifFree =
          ofKey + " and (" + (owner.isEmpty() ? "" : owner + " = :owner or ") + expired + ")";
      String status =
          String.format(
              Locale.ROOT,
              "select %s, %s as lease_owner, (%s) as expired from %s",
              columns,
              owner,
              expired,
              table);
      this.insert =
          String.format(
              Locale.ROOT,
              "insert into %s (%s, %s, %s) values (%s, :owner, current_timestamp) on conflict do nothing",
              table,
              columns,
              owner,
              time,
              values);
      this.selectAll = status + ofGroup;
      this.select = status + ofKey;
      this.renew = "update " + table + " set " + setOwner + time + " = current_timestamp" + ifFree;
      this.release = "delete from " + table + ifFree;
      this.lock = "select 1 from " + table + ifFree + " for update skip locked";
    }
  }

  /** Takes or renews a claim whose row exists. Returns false if another worker has the claim. */
  public boolean take(Handle handle, Kind kind, List<?> key) {
    return bind(handle.createUpdate(kind.renew), key).execute() == 1;
  }

  /** Like {@link #take}, but creates a missing row, and never waits for a locked one. */
  public boolean tryTake(Handle handle, Kind kind, List<?> key) {
    if (status(handle, kind, key).isEmpty()) {
      add(handle, kind, List.of(key));
    }
    return bind(handle.createQuery(kind.lock), key).mapTo(Integer.class).findOne().isPresent()
        && take(handle, kind, key);
  }

  /** Takes a claim that is missing or expired, and returns whether this worker has it. */
  public boolean acquire(Handle handle, Kind kind, List<?> key) {
    Optional<Status> status = status(handle, kind, key);
    if (status.isEmpty() || status.get() == Status.EXPIRED) {
      execute(handle, status.isEmpty() ? kind.insert : kind.renew, List.of(key));
      status = status(handle, kind, key);
    }
    return status.equals(Optional.of(Status.OWN));
  }

  /** Creates the claims that have no row. */
  public void add(Handle handle, Kind kind, List<? extends List<?>> keys) {
    execute(handle, kind.insert, keys);
  }

  /** Extends this worker's claims, and takes over expired ones. */
  public void renew(Handle handle, Kind kind, List<? extends List<?>> keys) {
    execute(handle, kind.renew, keys);
  }

  /** Deletes the claims, except the valid ones of other workers. */
  public void release(Handle handle, Kind kind, List<? extends List<?>> keys) {
    execute(handle, kind.release, keys);
  }

  private Optional<Status> status(Handle handle, Kind kind, List<?> key) {
    return bind(handle.createQuery(kind.select), key).map((row, _) -> status(row)).findOne();
  }

  /** Returns all claims of a kind, by the key that the mapper reads from their key columns. */
  public <K> Map<K, Status> list(Handle handle, Kind kind, RowMapper<K> key) {
    return bind(handle.createQuery(kind.selectAll), List.of())
        .map((row, context) -> Map.entry(key.map(row, context), status(row)))
        .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  private Status status(ResultSet row) throws SQLException {
    if (row.getBoolean("expired")) {
      return Status.EXPIRED;
    }
    return owner.equals(row.getString("lease_owner")) ? Status.OWN : Status.FOREIGN;
  }

  private void execute(Handle handle, String sql, List<? extends List<?>> keys) {
    PreparedBatch batch = handle.prepareBatch(sql);
    keys.forEach(key -> bind(batch, key).add());
    batch.execute();
  }

  private <S extends SqlStatement<S>> S bind(S statement, List<?> key) {
    for (int i = 0; i < key.size(); i++) {
      statement.bind("key" + i, key.get(i));
    }
    return statement.bind("consumer_group", consumerGroup).bind("owner", owner);
  }
}
