package dev.lanekeeper.core.process;

import dev.lanekeeper.core.store.Claims;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The deferred messages of a consumer group at one moment. Immutable.
 *
 * @param groups the groups that have deferred messages, longest waiting first
 * @param claims the claims of all workers; a claim is an expiring, exclusive right to process a
 *     group's deferred messages
 */
public record DeferredBacklog(List<DeferredGroup> groups, Map<GroupKey, Claims.Status> claims) {

  static final DeferredBacklog EMPTY = new DeferredBacklog(List.of(), Map.of());

  public long messages() {
    return groups.stream().mapToLong(DeferredGroup::messages).sum();
  }

  long bytes() {
    return groups.stream().mapToLong(DeferredGroup::bytes).sum();
  }

  /** Returns the number of messages in the largest group. */
  public int largestGroup() {
    return groups.stream().mapToInt(DeferredGroup::messages).max().orElse(0);
  }

  public Duration oldest() {
    return groups.isEmpty() ? Duration.ZERO : groups.getFirst().oldest();
  }

  /**
   * Returns the groups that this worker may take over: those with deferred messages that no other
   * worker has claimed, followed by those with an expired claim, which may have no messages left.
   */
  public List<DeferredGroup> available() {
    Stream<DeferredGroup> expired =
        claims.entrySet().stream()
            .filter(claim -> claim.getValue() == Claims.Status.EXPIRED)
            .map(claim -> new DeferredGroup(claim.getKey(), 0, 0, Duration.ZERO));
    return Stream.concat(
            groups.stream().filter(group -> claims.get(group.key()) != Claims.Status.FOREIGN),
            expired)
        .toList();
  }
}
