package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.BrokerView;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.consumer.RunningHandlers;
import dev.lanekeeper.core.store.consumer.WaitReport;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.deferred.DeferredGroup;
import dev.lanekeeper.engine.internal.store.UnattendedMessages;
import dev.lanekeeper.outbox.OutboxBacklog;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a consumer group, from its workers' heartbeats and its tables. The state is
 * summarized as conditions, such as a pause or parked groups. Commands and the web console show the
 * most urgent condition as their headline. Immutable.
 *
 * @param workers the workers that have not stopped cleanly, latest heartbeat first
 * @param parked the number of parked groups
 * @param pausedGroups the number of paused message groups
 * @param deferred the groups with deferred messages, longest waiting first
 * @param longestWait the oldest unfinished message, which decides whether messages are late
 * @param unattended the messages in the database; empty if a worker is alive
 * @param now the database's time
 */
public record ConsumerStatus(
    String consumerGroup,
    Optional<ConsumerPause> pause,
    List<WorkerRow> workers,
    List<CommitLoss> losses,
    long parked,
    long pausedGroups,
    List<DeferredGroup> deferred,
    LongestWait longestWait,
    Optional<UnattendedMessages> unattended,
    Instant now) {

  /** Orders consumer groups by their most urgent condition. */
  public static final Comparator<ConsumerStatus> WORST_FIRST =
      Comparator.comparing((ConsumerStatus status) -> status.headline().kind())
          .thenComparing(ConsumerStatus::parked, Comparator.reverseOrder())
          .thenComparing(ConsumerStatus::consumerGroup);

  /** The maximum age of a heartbeat that counts as recent. Allows for two missed heartbeats. */
  private static final Duration MAX_HEARTBEAT_AGE = Duration.ofSeconds(20);

  private static final int MAX_HOT_GROUPS = 5;

  private static final String UNKNOWN = "The state is unknown";

  /** Returns the live workers that have not confirmed the current pause; all if there is none. */
  public List<WorkerRow> unpausedWorkers() {
    return workers.stream()
        .filter(worker -> worker.isAlive() && pause.filter(worker::confirms).isEmpty())
        .toList();
  }

  /** Returns why the consumer group may still process messages, and what to do about that. */
  public Optional<String> whyNotPaused() {
    List<WorkerRow> unpaused = unpausedWorkers();
    if (unpaused.isEmpty()) {
      return Optional.empty();
    }
    if (pause.isEmpty()) {
      return Optional.of(
          "workers of consumer group "
              + consumerGroup
              + " are running; pause them first with 'worker.jar pause'");
    }
    return Optional.of(
        "the pause of consumer group "
            + consumerGroup
            + " is not confirmed by the worker on "
            + unpaused.stream()
                .map(WorkerRow::identity)
                .map(worker -> worker.host() + " (process " + worker.processId() + ")")
                .collect(Collectors.joining(" and on "))
            + ". A worker confirms when its messages and its calls to the broker have ended, so try"
            + " again. A worker of version 1.2.0 or older never confirms: stop it");
  }

  /** Throws {@link NotPossibleException} unless all live workers have confirmed a pause. */
  public void requirePaused() {
    whyNotPaused()
        .ifPresent(reason -> {
          throw new NotPossibleException(reason);
        });
  }

  /** Returns the workers whose last heartbeat is recent enough to describe the present. */
  public List<WorkerRow> workersWithRecentHeartbeat() {
    return withRecentHeartbeat(workers, now);
  }

  public static List<WorkerRow> withRecentHeartbeat(List<WorkerRow> workers, Instant now) {
    Instant oldest = now.minus(MAX_HEARTBEAT_AGE);
    return workers.stream()
        .filter(worker -> worker.isAlive() && worker.heartbeatAt().isAfter(oldest))
        .toList();
  }

  public long deferredMessages() {
    return deferred.stream().mapToLong(DeferredGroup::messages).sum();
  }

  /** Returns the groups with the most deferred messages, in descending order. */
  public List<DeferredGroup> hotGroups() {
    return hotGroups(_ -> false);
  }

  /** Like {@link #hotGroups()}, but failing groups come first, however few messages they have. */
  public List<DeferredGroup> hotGroups(Predicate<GroupKey> isFailing) {
    return deferred.stream()
        .sorted(
            Comparator.comparing((DeferredGroup group) -> isFailing.test(group.key()))
                .thenComparingInt(DeferredGroup::messages)
                .reversed())
        .limit(MAX_HOT_GROUPS)
        .toList();
  }

  /** Returns the most urgent condition. */
  public Condition headline() {
    return conditions().getFirst();
  }

  /** Returns one condition of each kind that applies, the most urgent first. Never empty. */
  public List<Condition> conditions() {
    return conditions(List.of());
  }

  /** Returns the conditions, including that of the outbox, which all consumer groups share. */
  public List<Condition> conditions(List<OutboxBacklog> outbox) {
    Map<Condition.Kind, Condition> byKind = new EnumMap<>(Condition.Kind.class);
    Stream.of(
            workersWithRecentHeartbeat().stream().flatMap(ConsumerStatus::reportedBy),
            losses.stream().map(CommitLoss::condition),
            missingWorkers().stream(),
            parkedGroups().stream(),
            RunningHandlers.of(workersWithRecentHeartbeat()).condition().stream(),
            stuckOutbox(outbox).stream(),
            pause.map(_ -> paused()).stream(),
            longestWait.condition().filter(_ -> pause.isEmpty()).stream())
        .flatMap(Function.identity())
        .forEach(condition -> byKind.putIfAbsent(condition.kind(), condition));
    return byKind.isEmpty() ? List.of(withoutFindings()) : List.copyOf(byKind.values());
  }

  /** A failure to read the backlog must not look good, but must not hide a known problem either. */
  private Condition withoutFindings() {
    return backlog().isEmpty() && anyWorkerHas(view -> view == BrokerView.FAILING)
        ? new Condition(
            Condition.Kind.UNKNOWN,
            "The backlog is unknown",
            "No worker can read it, so messages may be stuck in the broker. The workers' logs have"
                + " the reason. See ops/README.md#the-backlog-is-unknown.")
        : new Condition(Condition.Kind.OK, "Nothing is stuck", "");
  }

  /** Returns whether a worker is known to watch the broker, even if it currently cannot. */
  public boolean isBrokerWatched() {
    return anyWorkerHas(view -> view != BrokerView.NONE);
  }

  private boolean anyWorkerHas(Predicate<BrokerView> view) {
    return workersWithRecentHeartbeat().stream()
        .flatMap(worker -> worker.health().flatMap(WorkerHealth::waits).stream())
        .map(WaitReport::view)
        .anyMatch(view);
  }

  /** Returns the latest reported number of unacknowledged messages in the broker. */
  public OptionalLong backlog() {
    return workersWithRecentHeartbeat().stream()
        .flatMap(worker -> worker.health().stream())
        .flatMapToLong(health -> health.backlog().stream())
        .findFirst();
  }

  private static Stream<Condition> reportedBy(WorkerRow worker) {
    return worker.health().stream().flatMap(health -> health.conditions().stream());
  }

  private Optional<Condition> missingWorkers() {
    if (pause.isPresent() || !workersWithRecentHeartbeat().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        workers.stream()
            .filter(worker -> worker.state() != WorkerState.LOST)
            .findFirst()
            .map(ConsumerStatus::staleHeartbeat)
            .orElseGet(() ->
                new Condition(
                    Condition.Kind.NO_WORKER,
                    "No worker is running",
                    "Messages wait in the broker until a worker starts." + inDatabase())));
  }

  private static Condition staleHeartbeat(WorkerRow worker) {
    return new Condition(
        Condition.Kind.UNKNOWN,
        UNKNOWN,
        "The last heartbeat came from "
            + worker.identity().host()
            + " at "
            + worker.heartbeatAt().truncatedTo(ChronoUnit.SECONDS)
            + ". The workers have crashed, or cannot reach the database.");
  }

  private Optional<Condition> parkedGroups() {
    String summary = CountText.of(parked, "group") + (parked == 1 ? " is parked" : " are parked");
    return parked == 0
        ? Optional.empty()
        : Optional.of(new Condition(Condition.Kind.PARKED, summary, ""));
  }

  private static Optional<Condition> stuckOutbox(List<OutboxBacklog> outbox) {
    return outbox.stream()
        .filter(OutboxBacklog::isStuck)
        .findFirst()
        .map(backlog ->
            new Condition(
                Condition.Kind.OUTBOX_STUCK,
                "The outbox is stuck",
                cause(backlog) + " See ops/README.md#the-outbox-is-stuck."));
  }

  private static String cause(OutboxBacklog backlog) {
    if (!backlog.relay().isRunning()) {
      return "No relay runs for topic " + backlog.topic() + ".";
    }
    return backlog.failedSends() > 0
        ? "Sending to topic " + backlog.topic() + " fails."
        : "No send to topic " + backlog.topic() + " has failed.";
  }

  private String inDatabase() {
    return unattended
        .filter(stored -> stored.total() > 0)
        .map(stored ->
            String.format(
                Locale.ROOT,
                " The database has %d more: %d deferred, %d unordered, %d held.",
                stored.total(),
                stored.deferred(),
                stored.unordered(),
                stored.held()))
        .orElse("");
  }

  private Condition paused() {
    return new Condition(
        Condition.Kind.PAUSED,
        "Processing is paused",
        "Messages wait in the broker." + inDatabase());
  }
}
