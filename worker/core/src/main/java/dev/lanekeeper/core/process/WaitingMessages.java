package dev.lanekeeper.core.process;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/**
 * Finds the next messages of a group that wait in the database. Held messages are always older than
 * deferred ones. Unordered deliveries that must wait for their group are deferred too. Thread-safe.
 */
public record WaitingMessages(
    Jdbi jdbi, String consumerGroup, Deferrals deferrals, Rekeying rekeying) {

  private static final HeldMessages HELD = new HeldMessages();
  private static final MessageGroups GROUPS = new MessageGroups();

  /** Which messages a lane asks for. */
  public sealed interface Request {
    /** The next held message, unless the group is blocked. */
    record Held() implements Request {}

    /**
     * The next deferred messages.
     *
     * @param settled the rows of messages that the lane has finished since it last asked
     * @param isTakenOver whether this or another worker may already have attempted the next ones
     */
    record Deferred(Set<DeferredCopy> settled, boolean isTakenOver) implements Request {}
  }

  /**
   * A group's next messages in their order; none if it has caught up.
   *
   * @param dueIn the time until the first may be attempted
   */
  public record Page(List<Envelope> messages, Duration dueIn) {}

  /** Returns the next messages of a group, or empty if another worker has claimed them. */
  public Optional<Page> next(GroupKey key, Request request, CrashDetection crashes) {
    if (!(request instanceof Request.Deferred deferred)) {
      return Optional.of(new Page(nextHeld(key).stream().toList(), Duration.ZERO));
    }
    return deferrals
        .load(key, deferred.settled())
        .map(rows ->
            new Page(
                rows.stream()
                    .map(row -> crashes.deferred(key, row, deferred.isTakenOver()))
                    .toList(),
                rows.isEmpty() ? Duration.ZERO : rows.getFirst().message().retryIn()));
  }

  /** Returns the next held message of a group that is not parked, paused or ended. */
  public Optional<Envelope> nextHeld(GroupKey key) {
    return nextHeld(key, MessageGroup::isActive).map(row -> Envelope.of(key, new Source.Held(row)));
  }

  Optional<HeldRow> nextHeld(GroupKey key, Predicate<MessageGroup> state) {
    Supplier<Optional<HeldRow>> next =
        () ->
            jdbi.withHandle(handle ->
                GROUPS
                    .read(handle, key)
                    .filter(state)
                    .flatMap(group -> HELD.next(handle, key, group.lastSequence())));
    return next.get().flatMap(row -> rekeying.rekey(key, row) ? next.get() : Optional.of(row));
  }

  /** Returns the groups for which {@link #nextHeld(GroupKey)} has a message. */
  public List<GroupKey> groupsToDrain() {
    return jdbi.withHandle(handle -> GROUPS.groupsToDrain(handle, consumerGroup));
  }

  /**
   * Moves messages that were held because their message group could not be determined into the
   * groups that the current settings assign. A worker calls this before it starts receiving from
   * the broker, so that new messages cannot overtake them.
   */
  public void regroupParkedQueues() {
    rekeying.regroupParkedQueues(consumerGroup);
  }
}
