package dev.lanekeeper.core.process;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldPages;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.inbox.Inbox;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * Records the held messages of a redrive's shared transaction, as {@link BatchStore} does for
 * delivered ones. It takes only messages that are new and next in one parked group. Thread-safe.
 */
record HeldBatchStore(BatchStore batches, GroupOrder order) {
  private static final MessageGroups GROUPS = new MessageGroups();
  private static final HeldPages PAGES = new HeldPages();

  /** Locks the group, moves its first messages into the inbox, and advances it. */
  BatchPlan enter(Handle handle, List<Attempt> batch) {
    GroupKey key = batch.getFirst().key();
    List<HeldRow> page = batch.stream().map(it -> source(it).row()).toList();
    MessageGroup before = GROUPS.lockAll(handle, List.of(key)).get(key.name());
    Optional<Instant> now = PAGES.verify(handle, key, page);
    if (before == null || before.state() != GroupState.PARKED || now.isEmpty()) {
      return new BatchPlan.Outdated();
    }
    MessageGroup group = before;
    Set<DedupKey> keys = new HashSet<>();
    for (Attempt attempt : batch) {
      Optional<MessageGroup> next =
          group.state() == GroupState.PARKED && keys.add(attempt.incoming().dedupKey())
              ? order.rules().advanceIfNext(group, attempt.incoming(), source(attempt))
              : Optional.empty();
      if (next.isEmpty()) {
        // Its successors often have the same obstacle, and would each cost another rollback.
        return new BatchPlan.RollBack(
            Set.copyOf(batch.subList(batch.indexOf(attempt), batch.size())));
      }
      group = next.get();
    }
    List<IncomingMessage> messages = batch.stream().map(it -> it.incoming().at(now.get())).toList();
    Optional<BatchPlan.RollBack> refusal = batches.addNew(handle, batch, messages);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    batch.forEach(attempt -> countEarlierAttempts(handle, attempt));
    PAGES.remove(handle, key, page);
    order.store().change(handle, key, before, group);
    order.updateReason(handle, batch.getFirst(), group);
    return new BatchPlan.Apply(batch, Map.of(), List.of(), group.heldCount() > 0);
  }

  private static void countEarlierAttempts(Handle handle, Attempt attempt) {
    int earlier = source(attempt).row().message().attempts();
    if (earlier > 0) {
      attempt.setNumber(earlier + 1, false);
      new Inbox().storeAttempts(handle, attempt.incoming().message(), attempt.number());
    }
  }

  private static Source.Stored source(Attempt attempt) {
    return (Source.Stored) attempt.envelope().source();
  }
}
