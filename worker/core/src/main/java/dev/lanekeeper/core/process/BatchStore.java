package dev.lanekeeper.core.process;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.inbox.BatchInbox;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.core.store.inbox.KnownMessage;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Records the messages of a shared transaction, with no statement for each one (ops/adr/0010). It
 * takes only duplicates, and messages that are new and next in an open group. Thread-safe.
 */
record BatchStore(BatchInbox batchInbox, GroupRules rules, GroupStore store, InboxBody inboxBody) {
  private static final MessageGroups GROUPS = new MessageGroups();
  private static final Inbox INBOX = new Inbox();

  /** The decisions about a batch, and the rows of the groups that it advances. */
  private record Decisions(
      Set<Attempt> toIsolate,
      Map<Attempt, BatchPlan.Duplicate> duplicates,
      Map<GroupKey, MessageGroup> advanced) {}

  /**
   * Locks the groups, writes the inbox rows, advances the groups, and records the duplicates.
   *
   * @param batch messages of one topic, sorted by group and in the order of each group
   * @param upcoming further messages, of different groups, which are only locked and checked
   */
  BatchPlan enter(Handle handle, List<Attempt> batch, List<Attempt> upcoming) {
    List<GroupKey> keys =
        Stream.concat(batch.stream(), upcoming.stream())
            .map(Attempt::key)
            .distinct()
            .sorted(Comparator.comparing(GroupKey::name))
            .toList();
    if (keys.isEmpty()) {
      return new BatchPlan.Apply(batch, Map.of(), List.of(), false);
    }
    Map<String, Long> deferred = new DeferredMessages().firstPositions(handle, keys);
    Set<Attempt> behind = behindDeferred(batch, deferred);
    if (!behind.isEmpty()) {
      return new BatchPlan.RollBack(behind);
    }
    Map<String, MessageGroup> rows = new HashMap<>(GROUPS.lockAll(handle, keys));
    Set<Attempt> blocked = select(batch, it -> isBlocked(rows.get(it.key().name())));
    if (!blocked.isEmpty()) {
      return new BatchPlan.Blocked(blocked, rows);
    }
    Optional<Map<DedupKey, KnownMessage>> known =
        batchInbox.addMissing(
            handle, batch.stream().map(it -> it.incoming().storedAs(inboxBody)).toList());
    if (known.isEmpty()) {
      return new BatchPlan.RollBack(Set.of());
    }
    Decisions decisions = decide(batch, rows, known.get());
    if (!decisions.toIsolate().isEmpty() || !store.tryAdvance(handle, rows, decisions.advanced())) {
      return new BatchPlan.RollBack(decisions.toIsolate());
    }
    Set<Attempt> aliased = knownUnderOtherKeys(handle, batch, decisions.duplicates().keySet());
    if (!aliased.isEmpty()) {
      return new BatchPlan.RollBack(aliased);
    }
    recordDuplicates(handle, decisions.duplicates());
    decisions.advanced().forEach((key, row) -> rows.put(key.name(), row));
    return new BatchPlan.Apply(
        batch, decisions.duplicates(), findNext(handle, upcoming, deferred, rows), false);
  }

  /**
   * Writes the inbox rows of a batch that must have no known message.
   *
   * @return why the transaction must roll back, if it must
   */
  Optional<BatchPlan.RollBack> addNew(
      Handle handle, List<Attempt> batch, List<IncomingMessage> messages) {
    Optional<Map<DedupKey, KnownMessage>> known =
        batchInbox.addMissing(handle, messages.stream().map(it -> it.storedAs(inboxBody)).toList());
    if (known.isEmpty()) {
      return Optional.of(new BatchPlan.RollBack(Set.of()));
    }
    Set<Attempt> repeats =
        known.get().isEmpty()
            ? knownUnderOtherKeys(handle, batch, Set.of())
            : select(batch, it -> known.get().containsKey(it.incoming().dedupKey()));
    return repeats.isEmpty() ? Optional.empty() : Optional.of(new BatchPlan.RollBack(repeats));
  }

  /** Returns each group's first message if a deferred one precedes it. */
  private static Set<Attempt> behindDeferred(List<Attempt> batch, Map<String, Long> deferred) {
    Set<Attempt> behind = new HashSet<>();
    Map<String, Long> unchecked = new HashMap<>(deferred);
    for (Attempt attempt : batch) {
      // A lease gets its position before the commit of its row, so it is read after the query.
      Long first = unchecked.remove(attempt.key().name());
      if (first != null && first < attempt.envelope().lease().position()) {
        behind.add(attempt);
      }
    }
    return behind;
  }

  private static boolean isBlocked(@Nullable MessageGroup row) {
    return row != null && row.state() != GroupState.OPEN && row.state() != GroupState.ENDED;
  }

  private Decisions decide(
      List<Attempt> batch, Map<String, MessageGroup> rows, Map<DedupKey, KnownMessage> inInbox) {
    Set<Attempt> toIsolate = new HashSet<>();
    Map<Attempt, BatchPlan.Duplicate> duplicates = new LinkedHashMap<>();
    Map<GroupKey, MessageGroup> advanced = new LinkedHashMap<>();
    Map<DedupKey, Attempt> applied = new HashMap<>();
    for (Attempt attempt : batch) {
      IncomingMessage message = attempt.incoming();
      MessageGroup group = advanced.getOrDefault(attempt.key(), rows.get(attempt.key().name()));
      KnownMessage stored = inInbox.get(message.dedupKey());
      Attempt original = stored == null ? applied.putIfAbsent(message.dedupKey(), attempt) : null;
      KnownMessage known = original == null ? stored : KnownMessage.applied(original.incoming());
      if (known == null) {
        rules
            .advanceIfNext(group, message)
            .ifPresentOrElse(row -> advanced.put(attempt.key(), row), () -> toIsolate.add(attempt));
      } else {
        rules
            .ifPlainDuplicate(group, message, known)
            .map(decision -> new BatchPlan.Duplicate(decision, original))
            .ifPresentOrElse(it -> duplicates.put(attempt, it), () -> toIsolate.add(attempt));
      }
    }
    return new Decisions(toIsolate, duplicates, advanced);
  }

  private static Set<Attempt> knownUnderOtherKeys(
      Handle handle, List<Attempt> batch, Set<Attempt> duplicates) {
    List<IncomingMessage> messages =
        batch.stream().filter(it -> !duplicates.contains(it)).map(Attempt::incoming).toList();
    Map<DedupKey, KnownMessage> known = INBOX.findUnderOtherKeys(handle, messages);
    return select(batch, it -> known.containsKey(it.incoming().dedupKey()));
  }

  private void recordDuplicates(Handle handle, Map<Attempt, BatchPlan.Duplicate> duplicates) {
    List<Attempt> all = List.copyOf(duplicates.keySet());
    if (all.isEmpty()) {
      return;
    }
    SettledOffsets.recordAll(
        handle,
        all.getFirst().key().consumerGroup(),
        all.stream().map(it -> it.incoming().raw()).toList());
    record Kind(String note, Optional<String> difference) {}
    Map<Kind, List<IncomingMessage>> alike = new LinkedHashMap<>();
    duplicates.forEach((attempt, it) -> {
      Kind kind = new Kind(it.decision().note(), it.decision().difference());
      alike.computeIfAbsent(kind, _ -> new ArrayList<>()).add(attempt.incoming());
    });
    alike.forEach((kind, messages) ->
        store.recordDuplicates(handle, messages, kind.note(), kind.difference()));
  }

  /** Returns the messages that are new and next, given the locked rows of their groups. */
  private List<Attempt> findNext(
      Handle handle,
      List<Attempt> upcoming,
      Map<String, Long> deferred,
      Map<String, MessageGroup> rows) {
    Set<Attempt> behind = behindDeferred(upcoming, deferred);
    Map<DedupKey, KnownMessage> known =
        INBOX.findAll(handle, upcoming.stream().map(Attempt::incoming).toList());
    Set<Attempt> aliased = knownUnderOtherKeys(handle, upcoming, Set.of());
    return upcoming.stream()
        .filter(it -> !behind.contains(it) && !aliased.contains(it))
        .filter(it -> !known.containsKey(it.incoming().dedupKey()))
        .filter(it -> rules.advanceIfNext(rows.get(it.key().name()), it.incoming()).isPresent())
        .toList();
  }

  private static Set<Attempt> select(List<Attempt> batch, Predicate<Attempt> condition) {
    return batch.stream().filter(condition).collect(Collectors.toSet());
  }
}
