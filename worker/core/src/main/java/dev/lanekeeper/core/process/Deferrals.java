package dev.lanekeeper.core.process;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.deferred.DeferredClaims;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.deferred.DeferredMessage;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.core.store.inbox.KnownMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Defers messages that block their queue: stores them in the database, and reads them back for the
 * worker that has claimed their group (ops/adr/0013). A claim is an expiring, exclusive right to
 * process a group's deferred messages. The {@link Processor} processes deferred messages like those
 * from the broker. Thread-safe.
 */
public final class Deferrals {

  private static final Logger log = LoggerFactory.getLogger(Deferrals.class);

  /**
   * The limit on the deferred messages of the whole consumer group, as a multiple of the limit for
   * one message group.
   */
  private static final int MAX_FULL_GROUPS = 20;

  /** Lifts the limits of the message group and of the consumer group. */
  public static final int UNLIMITED = -1;

  private static final long MAX_TOTAL_BYTES = 1L << 30;
  private static final int PAGE_MESSAGES = 32;
  private static final long PAGE_BYTES = 256 * 1024;

  /**
   * A delivered message to store.
   *
   * @param retryIn the time until its next attempt; zero unless it waits for a retry
   */
  public record Request(Envelope envelope, Duration retryIn) {}

  private final DeferredMessages messages = new DeferredMessages();
  private final FailureClassifier classifier = new FailureClassifier();
  private final AtomicLong totalMessages = new AtomicLong();
  private final AtomicLong totalBytes = new AtomicLong();
  private final ProcessingScope scope;
  private final DeferredClaims claims;
  private final Decoder decoder;
  private volatile DeferredBacklog backlog = DeferredBacklog.EMPTY;

  Deferrals(ProcessingScope scope, DeferredClaims claims, Decoder decoder) {
    this.scope = scope;
    this.claims = claims;
    this.decoder = decoder;
  }

  /**
   * Stores all messages or none. Their handlers may be running.
   *
   * @return whether the messages are committed, and may be acknowledged
   */
  public boolean store(List<Request> requests, int maxPerGroup) {
    return store(requests, maxPerGroup, true);
  }

  private boolean store(List<Request> requests, int maxPerGroup, boolean isClaimed) {
    GroupKey first = requests.getFirst().envelope().key();
    if (maxPerGroup != UNLIMITED && hasReachedTotal(maxPerGroup)) {
      return refuse(first, StoredAdvice.TOTAL_DEFERRED_LIMIT.toString());
    }
    try {
      if (!MessageTransaction.call(
          scope.jdbi(),
          transaction -> insert(transaction.handle(), requests, maxPerGroup, isClaimed))) {
        return false;
      }
    } catch (RuntimeException failure) {
      // Storing failed, so treat the messages as not deferred. This is safe even if the commit did
      // succeed: the stored copies are then processed first, and the delivered messages are
      // recognized as duplicates.
      requests.forEach(request -> request.envelope().lease().setCopy(null));
      return !classifier.isOutage(failure) && refuse(first, ErrorText.brief(failure));
    }
    scope.faults().passed(Step.DEFERRED);
    totalMessages.addAndGet(requests.size());
    totalBytes.addAndGet(
        requests.stream().mapToLong(it -> it.envelope().raw().body().length).sum());
    scope.report(listener -> listener.deferred(requests.size()));
    return true;
  }

  private boolean hasReachedTotal(int maxPerGroup) {
    return totalMessages.get() >= (long) MAX_FULL_GROUPS * maxPerGroup
        || totalBytes.get() >= MAX_TOTAL_BYTES;
  }

  /** Describes the limit that the deferred messages had reached at the last {@link #refresh}. */
  public Optional<Condition> reachedLimit(int maxPerGroup) {
    Optional<Phrase> cause =
        hasReachedTotal(maxPerGroup)
            ? Optional.of(
                Phrase.format(
                    "All groups together may have %s times %s (%s), and 1 GB.",
                    MAX_FULL_GROUPS, CoreSettings.MAX_DEFERRED, maxPerGroup))
            : backlog.groups().stream()
                .filter(group -> group.messages() >= maxPerGroup)
                .findFirst()
                .map(group ->
                    Phrase.format(
                        "Group %s has reached %s (%s).",
                        group.key().name(), CoreSettings.MAX_DEFERRED, maxPerGroup));
    return cause.map(text ->
        new Condition(
            Condition.Kind.DEFERRAL_LIMIT,
            "Deferred messages are at their limit",
            text
                + " Further messages stay in the broker, and other groups of their queue wait."
                + " See ops/README.md#messages-are-late."));
  }

  /**
   * Stores messages that this worker cannot process, so that any worker can claim them.
   *
   * @param maxPerGroup the limit of a group, or {@link #UNLIMITED}
   * @return whether the messages are committed, and may be acknowledged
   */
  public boolean storeUnclaimed(List<RawMessage> received, int maxPerGroup) {
    List<Request> requests = new ArrayList<>();
    for (RawMessage message : received) {
      RawMessage raw = decoder.grouped(message);
      GroupKey key = new GroupKey(claims.consumerGroup(), raw.topic(), raw.messageGroup());
      requests.add(
          new Request(Envelope.of(key, raw, MessageLease.unlimited(), false), Duration.ZERO));
    }
    return store(requests, maxPerGroup, false);
  }

  private boolean insert(
      Handle handle, List<Request> requests, int maxPerGroup, boolean isClaimed) {
    List<GroupKey> keys = requests.stream().map(it -> it.envelope().key()).distinct().toList();
    Map<String, DeferredMessages.Extent> extents = messages.extents(handle, keys);
    for (GroupKey key : keys) {
      DeferredMessages.Extent extent = extents.get(key.name());
      if (extent != null && maxPerGroup != UNLIMITED && extent.messages() >= maxPerGroup) {
        return refuse(key, StoredAdvice.GROUP_DEFERRED_LIMIT.toString());
      }
    }
    if (isClaimed) {
      claims.add(handle, keys);
    }
    List<DeferredCopy> copies =
        messages.add(
            handle, claims.consumerGroup(), requests.stream().map(this::toMessage).toList());
    // Give each message the id of its row before the commit makes the row visible. An attempt that
    // is already running on the message would otherwise mistake that row for an earlier deferred
    // message.
    for (int i = 0; i < copies.size(); i++) {
      Envelope message = requests.get(i).envelope();
      requireAfter(extents.get(message.key().name()), copies.get(i));
      message.lease().setCopy(copies.get(i));
    }
    scope.faults().passed(Step.DEFERRING);
    return true;
  }

  /**
   * Throws if a new row would overtake stored ones. The database can move under a running worker,
   * after the checks of its start.
   */
  private static void requireAfter(DeferredMessages.@Nullable Extent stored, DeferredCopy copy) {
    if (stored != null && copy.position() <= stored.lastPosition()) {
      throw new IllegalStateException(
          "the sequence of deferred_message is behind its table; 'worker.jar doctor' prints the fix");
    }
  }

  private DeferredMessage toMessage(Request request) {
    RawMessage raw = request.envelope().raw();
    return new DeferredMessage(
        raw,
        decoder.decode(raw).message().dedupKey(),
        request.envelope().lease().sinceDelivery(),
        request.retryIn());
  }

  private boolean refuse(GroupKey key, String reason) {
    scope.report(listener -> listener.deferralRefused(key, reason));
    return false;
  }

  /**
   * Claims a group and returns its next messages. Releases the claim if the group has no messages.
   *
   * @param settled the rows of messages that are already processed, which are deleted instead of
   *     returned. Such a row is left over if its message finished while the row was being inserted
   * @return empty if another worker has claimed the group
   */
  public Optional<List<DeferredMessages.Row>> load(GroupKey key, Set<DeferredCopy> settled) {
    do {
      Optional<List<DeferredMessages.Row>> page =
          MessageTransaction.call(
              scope.jdbi(), transaction -> readPage(transaction.handle(), key, settled));
      if (page.isEmpty()) {
        return page;
      }
      if (!page.get().isEmpty()) {
        scope.faults().passed(Step.DEFERRED_LOADED);
        return page;
      }
    } while (releaseEmpty(List.of(key)).isEmpty());
    return Optional.of(List.of());
  }

  /**
   * Releases the claims on those of the given groups that have no deferred messages, and returns
   * these groups. All groups must belong to one topic.
   */
  public List<GroupKey> releaseEmpty(List<GroupKey> keys) {
    return scope
        .jdbi()
        .withHandle(handle -> {
          List<GroupKey> empty = withoutMessages(handle, keys);
          if (empty.isEmpty()) {
            return empty;
          }
          claims.release(handle, empty);
          // Check again: another worker may have deferred messages just before the release, and
          // relied on this worker's claim to process them.
          return withoutMessages(handle, empty);
        });
  }

  private List<GroupKey> withoutMessages(Handle handle, List<GroupKey> keys) {
    Set<String> withMessages = messages.firstPositions(handle, keys).keySet();
    return keys.stream().filter(key -> !withMessages.contains(key.name())).toList();
  }

  private Optional<List<DeferredMessages.Row>> readPage(
      Handle handle, GroupKey key, Set<DeferredCopy> settled) {
    if (!claims.acquire(handle, key)) {
      return Optional.empty();
    }
    List<DeferredMessages.Row> page = messages.first(handle, key, PAGE_MESSAGES, PAGE_BYTES);
    List<DeferredCopy> leftOver =
        withResult(handle, key, page.stream().filter(row -> settled.contains(row.copy())).toList());
    messages.remove(handle, leftOver.stream().map(copy -> Map.entry(key, copy)).toList());
    return Optional.of(page.stream().filter(row -> !leftOver.contains(row.copy())).toList());
  }

  /**
   * Returns the rows whose messages are already in the inbox or among the held messages. Queries
   * the database, because a failover may have lost a commit that this process remembers.
   */
  private List<DeferredCopy> withResult(
      Handle handle, GroupKey key, List<DeferredMessages.Row> rows) {
    List<IncomingMessage> incoming =
        rows.stream()
            .map(row -> IncomingMessage.of(decoder.decode(row.message().raw()), row.message()::age))
            .toList();
    Map<DedupKey, KnownMessage> inInbox = new Inbox().findAll(handle, incoming);
    return IntStream.range(0, rows.size())
        .filter(i -> hasResult(handle, key, incoming.get(i), inInbox))
        .mapToObj(i -> rows.get(i).copy())
        .toList();
  }

  private static boolean hasResult(
      Handle handle, GroupKey key, IncomingMessage message, Map<DedupKey, KnownMessage> inInbox) {
    DedupKey dedupKey = message.dedupKey();
    KnownMessage settled = inInbox.get(dedupKey);
    return (settled != null && settled.isSame(message))
        || new HeldMessages()
            .find(handle, key, dedupKey).stream()
                .anyMatch(held -> KnownMessage.held(held).isSame(message));
  }

  /** Stores when the next attempt is due, in case another worker takes the group over. */
  public void postpone(Outcome.TryAgain retry) {
    GroupKey key = retry.next().key();
    Optional<DeferredCopy> copy = retry.next().lease().copy();
    if (copy.isEmpty() || classifier.isOutage(retry.cause())) {
      return;
    }
    try {
      MessageTransaction.run(
          scope.jdbi(), handle -> messages.postpone(handle, key, copy.get(), retry.delay()));
    } catch (RuntimeException failure) {
      log.debug("the time of the next attempt in {} is not recorded", key, failure);
    }
  }

  /** Extends the claims of this process on these groups. */
  public void renew(Collection<GroupKey> keys) {
    if (!keys.isEmpty()) {
      MessageTransaction.run(scope.jdbi(), handle -> claims.renew(handle, keys));
    }
  }

  /** Releases all claims of this process, so that other workers need not wait for their expiry. */
  public void releaseAll() {
    MessageTransaction.run(
        scope.jdbi(), handle -> claims.release(handle, claims.list(handle).keySet()));
  }

  /**
   * Reads the current backlog of deferred messages from the database, and updates the totals that
   * are checked against the consumer group's limits.
   */
  public DeferredBacklog refresh() {
    String consumerGroup = claims.consumerGroup();
    backlog =
        scope
            .jdbi()
            .withHandle(handle ->
                new DeferredBacklog(messages.groups(handle, consumerGroup), claims.list(handle)));
    totalMessages.set(backlog.messages());
    totalBytes.set(backlog.bytes());
    return backlog;
  }

  /** Returns the result of the last {@link #refresh}. */
  public DeferredBacklog backlog() {
    return backlog;
  }

  /** Returns how many messages the last refresh found, and this process has stored since. */
  public long count() {
    return totalMessages.get();
  }

  /** Returns whether the last refresh found no message, and this process has stored none since. */
  public boolean isEmpty() {
    return totalMessages.get() == 0;
  }
}
