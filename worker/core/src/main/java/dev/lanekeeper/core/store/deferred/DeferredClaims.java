package dev.lanekeeper.core.store.deferred;

import static dev.lanekeeper.core.store.Claims.Kind.DEFERRED_GROUP;

import dev.lanekeeper.core.store.Claims;
import dev.lanekeeper.core.store.Claims.Status;
import dev.lanekeeper.core.store.GroupKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/**
 * The {@link Claims} on groups with deferred messages. A claim records which worker processes a
 * group's deferred messages. It only avoids wasted work: correctness relies on the group's row lock
 * and the inbox. Immutable.
 *
 * @param owner the id of the worker
 */
public record DeferredClaims(String consumerGroup, String owner) {

  /** Claims the groups that have no claim. */
  public void add(Handle handle, Collection<GroupKey> keys) {
    claims().add(handle, DEFERRED_GROUP, inLockOrder(keys));
  }

  /** Extends the claims of this process on these groups, and takes over expired ones. */
  public void renew(Handle handle, Collection<GroupKey> keys) {
    claims().renew(handle, DEFERRED_GROUP, inLockOrder(keys));
  }

  /** Deletes the claims on these groups, except the valid claims of other workers. */
  public void release(Handle handle, Collection<GroupKey> keys) {
    claims().release(handle, DEFERRED_GROUP, inLockOrder(keys));
  }

  /** Claims a group. Returns false if another worker has a valid claim. */
  public boolean acquire(Handle handle, GroupKey key) {
    return claims().acquire(handle, DEFERRED_GROUP, List.of(key.topic(), key.name()));
  }

  /** Returns all claims of the consumer group. */
  public Map<GroupKey, Status> list(Handle handle) {
    return claims()
        .list(
            handle,
            DEFERRED_GROUP,
            (row, _) ->
                new GroupKey(
                    consumerGroup, row.getString("topic"), row.getString("message_group")));
  }

  private Claims claims() {
    return new Claims(consumerGroup, owner);
  }

  /** Sorts the keys, which prevents deadlocks between workers. */
  private static List<List<String>> inLockOrder(Collection<GroupKey> keys) {
    return keys.stream()
        .sorted(Comparator.comparing(GroupKey::topic).thenComparing(GroupKey::name))
        .map(key -> List.of(key.topic(), key.name()))
        .toList();
  }
}
