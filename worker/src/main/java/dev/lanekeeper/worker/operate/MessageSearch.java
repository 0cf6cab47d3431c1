package dev.lanekeeper.worker.operate;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.outbox.UnsentEvent;
import dev.lanekeeper.worker.store.FoundMessage;
import dev.lanekeeper.worker.store.MessageLookups;
import dev.lanekeeper.worker.store.MessageLookups.TimeRange;
import dev.lanekeeper.worker.store.SearchIndex;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Finds messages by their group, event id, RocketMQ key or RocketMQ message id. A search uses the
 * inbox's indexes where they exist, and also scans the newest rows. The result states the time
 * range that the scan covered. Thread-safe.
 */
public record MessageSearch(Jdbi jdbi) {
  /** The number of rows per table that a search scans if the caller sets no period. */
  static final int DEFAULT_SCANNED_ROWS = 20_000;

  private static final int MAX_COPIES = 20;

  private static final Comparator<FoundMessage> NEWEST_FIRST =
      Comparator.comparing(FoundMessage::storedAt)
          .thenComparingLong(FoundMessage::position)
          .reversed();

  /**
   * What to search for. Immutable.
   *
   * @param text a complete group name, key or id
   * @param period how far to look back from {@code until}; if empty, the scan is limited to {@link
   *     #DEFAULT_SCANNED_ROWS} rows
   * @param until the end of the period to search; if empty, the current time
   */
  public record Criteria(
      String text, Optional<Duration> period, Optional<Instant> until, int limit) {}

  /**
   * The outcome of a search. Immutable.
   *
   * @param messages the matching messages, newest first
   * @param unsent the first events that a group of this name has in the outbox, of any age
   * @param hasMore whether more messages match than {@link Criteria#limit} allows
   * @param limitation states which messages were not searched; empty if all were
   */
  public record Result(
      List<FoundMessage> messages,
      List<UnsentEvent> unsent,
      boolean hasMore,
      Optional<String> limitation) {
    public boolean isEmpty() {
      return messages.isEmpty() && unsent.isEmpty();
    }
  }

  /**
   * Searches the given consumer groups.
   *
   * @throws NotPossibleException if the search text is blank or contains a NUL character
   */
  public Result find(List<String> consumerGroups, Criteria criteria) {
    NotPossibleException.unless(
        !criteria.text().isBlank() && criteria.text().indexOf('\0') < 0,
        "enter a message group, an event id, a key or a RocketMQ message id");
    return jdbi.inTransaction(handle -> find(handle, consumerGroups, criteria));
  }

  private static Result find(Handle handle, List<String> consumerGroups, Criteria criteria) {
    String text = criteria.text();
    TimeRange requested = requestedRange(handle, criteria);
    Set<SearchIndex> indexes = SearchIndex.presentIn(handle);
    Instant completeAfter = requested.after();
    boolean isExhaustive = criteria.period().isPresent();
    boolean skipsHeld = false;
    Set<FoundMessage> found = new HashSet<>();
    for (String consumerGroup : consumerGroups) {
      MessageLookups lookups = new MessageLookups(handle, consumerGroup, criteria.limit() + 1);
      int rows = isExhaustive ? Integer.MAX_VALUE : DEFAULT_SCANNED_ROWS / consumerGroups.size();
      TimeRange scanned = isExhaustive ? requested : lookups.narrow(requested, rows);
      skipsHeld |= !isExhaustive && lookups.holdsMoreThan(rows);
      completeAfter = Collections.max(List.of(completeAfter, scanned.after()));
      found.addAll(lookups.deferred(text, requested));
      found.addAll(lookups.held(text, requested, rows));
      found.addAll(lookups.settled(text, scanned));
      found.addAll(lookups.byGroupOrKeyRule(text));
      IdText.dedupKeys(text).forEach(key -> found.addAll(lookups.byDedupKey(key)));
      indexes.forEach(index -> found.addAll(lookups.byIndex(index, text)));
    }
    if (isExhaustive || criteria.until().isPresent()) {
      found.removeIf(message -> !requested.contains(message.storedAt()));
    }
    List<FoundMessage> messages = merge(found);
    List<UnsentEvent> unsent =
        OutboxLookup.unsent(handle, text, criteria.limit() + 1).stream()
            .filter(event -> criteria.until().filter(event.writtenAt()::isAfter).isEmpty())
            .toList();
    List<String> limitations = new ArrayList<>();
    rangeNote(criteria, indexes, new TimeRange(completeAfter, requested.until()))
        .ifPresent(limitations::add);
    if (skipsHeld) {
      limitations.add("Many messages are held, and only some were searched by id or key.");
    }
    return new Result(
        messages.stream().limit(criteria.limit()).toList(),
        unsent.stream().limit(criteria.limit()).toList(),
        Math.max(messages.size(), unsent.size()) > criteria.limit(),
        limitations.stream().reduce((first, second) -> first + " " + second));
  }

  private static TimeRange requestedRange(Handle handle, Criteria criteria) {
    Instant until = criteria.until().orElseGet(() -> Dialect.of(handle).now(handle));
    Duration longest = Duration.between(Instant.EPOCH, until);
    return new TimeRange(
        until.minus(
            criteria.period().filter(period -> period.compareTo(longest) < 0).orElse(longest)),
        until);
  }

  /**
   * Sorts messages, newest first. A dead letter is found both in the inbox and in the table of held
   * messages; only the latter row is kept, because it has the error.
   */
  private static List<FoundMessage> merge(Collection<FoundMessage> found) {
    Set<List<Object>> held =
        found.stream()
            .filter(message -> message.table() == FoundMessage.Table.HELD)
            .map(MessageSearch::identity)
            .collect(Collectors.toSet());
    Set<String> deadFates = Set.of(Fate.DEAD_LETTERED.label(), Fate.REJECTED.label());
    return inCommitOrder(
        found.stream()
            .filter(message ->
                !deadFates.contains(message.state()) || !held.contains(identity(message)))
            .sorted(NEWEST_FIRST)
            .toList());
  }

  /**
   * Sorts the inbox rows of each group among themselves, the last commit first. Their times can
   * contradict that order, as after a wait for the group's lock.
   */
  private static List<FoundMessage> inCommitOrder(List<FoundMessage> messages) {
    Predicate<FoundMessage> isSettled = message -> message.table() == FoundMessage.Table.INBOX;
    Map<GroupKey, Deque<FoundMessage>> settled =
        messages.stream()
            .filter(isSettled)
            .sorted(Comparator.comparingLong(FoundMessage::position).reversed())
            .collect(
                Collectors.groupingBy(
                    FoundMessage::group, Collectors.toCollection(ArrayDeque::new)));
    List<FoundMessage> sorted = new ArrayList<>();
    for (FoundMessage message : messages) {
      sorted.add(
          isSettled.test(message)
              ? requireNonNull(settled.get(message.group())).remove()
              : message);
    }
    return sorted;
  }

  private static List<Object> identity(FoundMessage message) {
    return List.of(message.group(), message.dedupKey(), message.messageId());
  }

  private static Optional<String> rangeNote(
      Criteria criteria, Set<SearchIndex> indexes, TimeRange scanned) {
    if (scanned.after().equals(Instant.EPOCH)) {
      return Optional.empty();
    }
    String range =
        " searched from "
            + scanned.after().truncatedTo(ChronoUnit.SECONDS)
            + " to "
            + scanned.until().truncatedTo(ChronoUnit.SECONDS)
            + " only.";
    if (criteria.period().isPresent()) {
      return Optional.of("Messages were" + range);
    }
    List<String> unindexed = new ArrayList<>();
    if (!indexes.contains(SearchIndex.EVENT_ID)) {
      unindexed.add("event ids");
    }
    if (!indexes.contains(SearchIndex.MESSAGE_ID)) {
      unindexed.add("RocketMQ message ids");
    }
    unindexed.add(indexes.contains(SearchIndex.MESSAGE_KEYS) ? "keys after the first" : "keys");
    return Optional.of("For applied messages, " + ListText.of(unindexed) + " were" + range);
  }

  /** Returns the stored copies of an event, newest first. */
  public List<FoundMessage> copies(String consumerGroup, DedupKey key) {
    return jdbi.inTransaction(
        handle -> merge(new MessageLookups(handle, consumerGroup, MAX_COPIES).byDedupKey(key)));
  }

  /** Reads the content of a message. Returns empty if its row was removed after the search. */
  public Optional<FoundMessage.Content> content(FoundMessage message) {
    return jdbi.withHandle(handle -> MessageLookups.content(handle, message));
  }
}
