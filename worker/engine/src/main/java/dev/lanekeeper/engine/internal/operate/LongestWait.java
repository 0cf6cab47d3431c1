package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.BrokerView;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.StoredWaits;
import dev.lanekeeper.core.store.consumer.StoredWaits.Wait;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage.Place;
import dev.lanekeeper.core.store.consumer.WaitReport;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * The oldest unfinished message of a consumer group, from its tables and its workers' reports.
 * Immutable.
 *
 * @param message empty if none is known
 * @param missingSequence the sequence number for which it waits, if it is held for that reason
 * @param coverage what is known about the messages in the broker
 */
public record LongestWait(
    Optional<UnfinishedMessage> message, OptionalLong missingSequence, Coverage coverage) {

  /** What the workers know about the messages in the broker. */
  public enum Coverage {
    /** A worker reads the backlog. */
    BACKLOG,
    /** The workers should see the broker, but none knows the age of all messages there. */
    INCOMPLETE,
    /** All workers report on the messages that they have received. */
    RECEIVED,
    NO_WORKER
  }

  /**
   * Reads the oldest message.
   *
   * @param workers the workers with a recent heartbeat
   */
  static LongestWait read(Handle handle, String consumerGroup, List<WorkerRow> workers) {
    List<UnfinishedMessage> stored =
        new StoredWaits(consumerGroup).read(handle, 1).stream().map(Wait::message).toList();
    // A worker adds the time in the broker, but its report can outlast a message by some seconds.
    Stream<UnfinishedMessage> reported =
        workers.stream()
            .flatMap(
                worker -> report(worker).flatMap(it -> it.oldestAt(worker.heartbeatAt())).stream())
            .filter(message ->
                message.place() == Place.BROKER
                    || stored.stream().anyMatch(row -> row.place() == message.place()));
    Coverage coverage = coverage(workers);
    return UnfinishedMessage.oldest(Stream.concat(stored.stream(), reported))
        .map(oldest -> withCause(handle, oldest, coverage))
        .orElseGet(() -> new LongestWait(Optional.empty(), OptionalLong.empty(), coverage));
  }

  private static Optional<WaitReport> report(WorkerRow worker) {
    return worker.health().flatMap(WorkerHealth::waits);
  }

  private static Coverage coverage(List<WorkerRow> workers) {
    List<BrokerView> views =
        workers.stream().flatMap(worker -> report(worker).stream()).map(WaitReport::view).toList();
    if (views.isEmpty()) {
      return Coverage.NO_WORKER;
    }
    if (views.contains(BrokerView.COMPLETE)) {
      return Coverage.BACKLOG;
    }
    return views.stream().anyMatch(BrokerView::isImpaired)
        ? Coverage.INCOMPLETE
        : Coverage.RECEIVED;
  }

  /** Adds what keeps the next message of its group from finishing. */
  private static LongestWait withCause(Handle handle, UnfinishedMessage oldest, Coverage coverage) {
    if (oldest.group().isEmpty()) {
      return new LongestWait(Optional.of(oldest), OptionalLong.empty(), coverage);
    }
    GroupKey key = oldest.group().get();
    Optional<String> error = oldest.lastError();
    OptionalLong missing = OptionalLong.empty();
    if (oldest.place() == Place.DEFERRED) {
      error = new DeferredMessages().errorOfFirst(handle, key);
    } else if (oldest.place() == Place.HELD) {
      long last = new MessageGroups().read(handle, key).map(MessageGroup::lastSequence).orElse(0L);
      Optional<HeldRow> next = new HeldMessages().next(handle, key, last);
      error = next.flatMap(row -> row.message().lastError());
      missing = next.isEmpty() ? OptionalLong.of(last + 1) : OptionalLong.empty();
    }
    return new LongestWait(
        Optional.of(oldest.withLastError(error.map(ErrorText::brief))), missing, coverage);
  }

  /**
   * Returns the age, which is zero if no message waits. It is empty if missing reports would make
   * it look good.
   */
  public Optional<Duration> age() {
    Optional<Duration> known = message.map(oldest -> oldest.age().truncatedTo(ChronoUnit.SECONDS));
    return switch (coverage) {
      case BACKLOG, RECEIVED -> Optional.of(known.orElse(Duration.ZERO));
      case INCOMPLETE, NO_WORKER -> known;
    };
  }

  public boolean isLate() {
    return message.filter(UnfinishedMessage::isLate).isPresent();
  }

  /** Returns the group of the message, if that is deferred. */
  public Optional<GroupKey> deferredGroup() {
    return message
        .filter(oldest -> oldest.place() == Place.DEFERRED)
        .flatMap(UnfinishedMessage::group);
  }

  Optional<Condition> condition() {
    return message
        .filter(UnfinishedMessage::isLate)
        .map(late -> new Condition(Condition.Kind.LATE, "Messages are late", describe(late)));
  }

  /** The error comes last, because the console may cut it where a service's response begins. */
  private String describe(UnfinishedMessage late) {
    String subject =
        switch (late.place()) {
          case BROKER -> "In the broker, a message";
          case DEFERRED -> "A deferred message";
          case UNORDERED -> "An unordered message";
          case HELD -> "A held message";
        };
    return subject
        + late.group().map(key -> " of group " + key.name()).orElse("")
        + " has waited for "
        + DurationText.of(late.age())
        + (missingSequence.isPresent()
            ? ", because sequence number " + missingSequence.getAsLong() + " is missing"
            : "")
        + ". See ops/README.md#"
        + runbook(late)
        + "."
        + late.lastError().map(error -> " Last error: " + error).orElse("");
  }

  private String runbook(UnfinishedMessage late) {
    if (late.place() == Place.UNORDERED) {
      return "deliveries-are-not-ordered";
    }
    return missingSequence.isPresent()
        ? "a-message-waits-for-its-predecessor"
        : "messages-are-late";
  }
}
