package dev.lanekeeper.engine.internal.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Stores claims. A claim records which worker processes a group's deferred messages. A claim only
 * avoids wasted work: correctness relies on the group's row lock and the inbox. A claim expires ten
 * seconds after its last renewal. Immutable.
 *
 * @param owner the unique id of this process
 */
public record DeferredClaims(String consumerGroup, String owner) {

  private static final String OF_GROUP =
      """
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
      """;

  private static final String EXPIRED = "renewed_at < current_timestamp - interval '10' second";

  private static final String OWN_OR_EXPIRED = "   and (owner = :owner or " + EXPIRED + ")";

  private static final String INSERT =
      """
      insert into deferred_claim (consumer_group, topic, message_group, owner, renewed_at)
      values (:consumer_group, :topic, :message_group, :owner, current_timestamp)
      on conflict do nothing
      """;

  private static final String SELECT =
      "select topic, message_group, owner, " + EXPIRED + " as expired from deferred_claim";

  private static final String RENEW =
      "update deferred_claim set owner = :owner, renewed_at = current_timestamp"
          + OF_GROUP
          + OWN_OR_EXPIRED;

  private static final String RELEASE = "delete from deferred_claim" + OF_GROUP + OWN_OR_EXPIRED;

  /** Rows are locked in this order, which prevents deadlocks between workers. */
  private static final Comparator<GroupKey> LOCK_ORDER =
      Comparator.comparing(GroupKey::topic).thenComparing(GroupKey::name);

  /** The state of a claim, as this process sees it. */
  public enum Status {
    OWN,
    FOREIGN,
    EXPIRED
  }

  /** Claims the groups that have no claim. */
  public void add(Handle handle, Collection<GroupKey> keys) {
    execute(handle, INSERT, keys);
  }

  /** Extends the claims of this process on these groups, and takes over expired ones. */
  public void renew(Handle handle, Collection<GroupKey> keys) {
    execute(handle, RENEW, keys);
  }

  /** Deletes the claims on these groups, except the valid claims of other workers. */
  public void release(Handle handle, Collection<GroupKey> keys) {
    execute(handle, RELEASE, keys);
  }

  /** Claims a group. Returns false if another worker has a valid claim. */
  public boolean acquire(Handle handle, GroupKey key) {
    Optional<Status> status = status(handle, key);
    if (status.isEmpty() || status.get() == Status.EXPIRED) {
      execute(handle, status.isEmpty() ? INSERT : RENEW, List.of(key));
      status = status(handle, key);
    }
    return status.equals(Optional.of(Status.OWN));
  }

  /** Returns all claims of the consumer group. */
  public Map<GroupKey, Status> list(Handle handle) {
    return handle
        .createQuery(SELECT + " where consumer_group = :consumer_group")
        .bind("consumer_group", consumerGroup)
        .map(
            (row, context) ->
                Map.entry(
                    new GroupKey(
                        consumerGroup, row.getString("topic"), row.getString("message_group")),
                    status(row)))
        .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  private Optional<Status> status(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(SELECT + OF_GROUP), key)
        .map((row, context) -> status(row))
        .findOne();
  }

  private Status status(ResultSet row) throws SQLException {
    if (row.getBoolean("expired")) {
      return Status.EXPIRED;
    }
    return owner.equals(row.getString("owner")) ? Status.OWN : Status.FOREIGN;
  }

  private void execute(Handle handle, String sql, Collection<GroupKey> keys) {
    PreparedBatch batch = handle.prepareBatch(sql);
    keys.stream()
        .sorted(LOCK_ORDER)
        .forEach(key -> Columns.bindGroup(batch, key).bind("owner", owner).add());
    batch.execute();
  }
}
