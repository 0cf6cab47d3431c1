package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.admin.OffsetReset;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.restore.Checkpoints;
import dev.lanekeeper.core.restore.InboxStart;
import dev.lanekeeper.core.restore.QueueStarts;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.KnownBroker;
import dev.lanekeeper.core.store.consumer.KnownBrokers;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.retention.DigestOwner;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Resets broker offsets, so that a database that has lost commits receives their messages again.
 * The inbox skips duplicates. A queue's checkpoint is the offset up to which the database has
 * recorded its messages. Unless it is forced, a rewind stops at the {@link InboxStart}. Not
 * thread-safe.
 */
public final class Rewind {

  private final Jdbi jdbi;
  private final boolean pulls;
  private final OffsetReset broker;
  private final String topic;
  private final String consumerGroup;
  private final Checkpoints checkpoints;
  private final QueueStarts starts;

  public Rewind(Jdbi jdbi, NameServers nameServers, String topic, String consumerGroup) {
    this.jdbi = jdbi;
    this.pulls =
        jdbi.withHandle(handle -> new WorkerRows().list(handle, consumerGroup)).stream()
            .max(Comparator.comparing(WorkerRow::heartbeatAt))
            .map(worker -> worker.identity().pulls())
            .orElse(!nameServers.namespace().isEmpty());
    // Only the classic client writes the namespace into the names.
    NameServers servers = pulls ? nameServers : nameServers.withNamespace("");
    this.broker = new OffsetReset(servers, topic, ConsumerNames.groupOf(consumerGroup));
    this.topic = topic;
    this.consumerGroup = consumerGroup;
    this.checkpoints = new Checkpoints(consumerGroup, topic);
    this.starts = new QueueStarts(consumerGroup, topic);
  }

  /**
   * The planned reset of one queue. Immutable.
   *
   * @param next the current offset
   * @param first the offset of the oldest message that the broker still has
   * @param target the offset after the reset
   * @param deleted the number of messages after the checkpoint that the broker no longer has
   * @param beforeInbox the number of requested messages that do not come again, because they
   *     precede the start of the inbox
   */
  public record Step(
      String queue, long next, long first, long target, long deleted, long beforeInbox) {

    /** Returns the number of messages that will be redelivered. */
    public long redeliveries() {
      return Math.max(0, next - target);
    }
  }

  /**
   * The planned reset of all queues. Immutable.
   *
   * @param retentionWarning present if retention may have deleted the digests of messages that will
   *     be redelivered
   */
  public record Plan(List<Step> steps, Optional<String> retentionWarning) {

    public long redeliveries() {
      return steps.stream().mapToLong(Step::redeliveries).sum();
    }

    public long deleted() {
      return steps.stream().mapToLong(Step::deleted).sum();
    }

    Stream<String> queues() {
      return steps.stream().map(Step::queue);
    }

    public long beforeInbox() {
      return steps.stream().mapToLong(Step::beforeInbox).sum();
    }
  }

  /**
   * Waits until all live workers have confirmed the pause. Call this before planning, because the
   * offsets move until then.
   *
   * @throws NotPossibleException if workers run without a pause, or one does not confirm it in time
   */
  public void awaitPause(Deadline deadline) throws InterruptedException {
    new ConsumerOperations(jdbi)
        .awaitPauses(List.of(consumerGroup), deadline)
        .forEach(ConsumerStatus::requirePaused);
  }

  /**
   * Plans the redelivery of all messages that the broker has stored since the given time.
   *
   * @param force whether the plan may go back further than the start of the inbox
   * @throws IOException if a broker no longer serves the topic, is unavailable or refuses a request
   */
  public Plan planToTime(Instant time, boolean force) throws IOException {
    List<OffsetReset.Position> positions = positions(time);
    Map<String, Long> limits = force ? Map.of() : inboxStarts();
    List<Step> steps =
        positions.stream()
            .map(position ->
                step(position, position.atTime(), limits.getOrDefault(position.name(), 0L)))
            .toList();
    return new Plan(steps, retentionStart().filter(time::isBefore).map(Rewind::retentionWarning));
  }

  /**
   * Plans a reset to the checkpoints. A queue without a checkpoint is reset to its first message.
   *
   * @param force whether such a queue may go back further than the start of the inbox
   * @throws NotPossibleException if the database has no checkpoint
   * @throws IOException if a broker no longer serves the topic, is unavailable or refuses a request
   */
  public Plan planToCheckpoints(boolean force) throws IOException {
    Map<String, Long> known = jdbi.inTransaction(checkpoints::recoveryPoint);
    NotPossibleException.unless(
        jdbi.withHandle(this::hasCheckpointOrStart),
        "the database has no checkpoint of consumer group "
            + consumerGroup
            + " in topic "
            + topic
            + ". Check "
            + CommandOption.GROUP
            + " and "
            + CommandOption.TOPIC
            + ", or use "
            + CommandOption.TO
            + " with the time at which the oldest message"
            + " that is missing was sent. If the backup is from before the group's first start, add "
            + CommandOption.FORCE);
    Optional<Instant> retentionStart = retentionStart();
    List<OffsetReset.Position> positions = positions(retentionStart.orElse(Instant.EPOCH));
    boolean exceedsRetention =
        positions.stream()
            .filter(position -> !known.containsKey(position.name()))
            .anyMatch(position -> position.first() < Math.min(position.atTime(), position.next()));
    Map<String, QueueStarts.Required> required =
        jdbi.withHandle(
            handle -> required(handle, positions.stream().map(OffsetReset.Position::name)));
    boolean knowsAll = positions.stream().allMatch(position -> known.containsKey(position.name()));
    Map<String, Long> limits = force || knowsAll ? Map.of() : inboxStarts();
    List<Step> steps = new ArrayList<>();
    for (OffsetReset.Position position : positions) {
      String queue = position.name();
      steps.add(
          known.containsKey(queue)
              ? step(position, known.get(queue), 0)
              : step(
                  position,
                  start(required.get(queue), position.first()),
                  limits.getOrDefault(queue, 0L)));
    }
    return new Plan(
        steps, retentionStart.filter(_ -> exceedsRetention).map(Rewind::retentionWarning));
  }

  private boolean hasCheckpointOrStart(Handle handle) {
    return !checkpoints.recoveryPoint(handle).isEmpty()
        || checkpoints.state(handle).flatMap(Checkpoints.TopicState::start).isPresent();
  }

  private static Step step(OffsetReset.Position position, long offset, long inboxStart) {
    long wanted = Math.min(offset, position.next());
    long allowed = Math.clamp(inboxStart, wanted, position.next());
    // The broker does not move a consumer group's offset when it deletes the messages after it.
    long target = Math.max(allowed, position.first());
    return new Step(
        position.name(),
        position.next(),
        position.first(),
        target,
        target - allowed,
        target - Math.max(wanted, position.first()));
  }

  /** Returns the offset at which the inbox begins in each queue. */
  private Map<String, Long> inboxStarts() throws IOException {
    InboxStart start = jdbi.inTransaction(handle -> new InboxStart(handle, consumerGroup, topic));
    return broker.positions(start.oldestRecord()).stream()
        .collect(
            Collectors.toMap(
                OffsetReset.Position::name,
                position -> start.offset(position.name(), position.atTime())));
  }

  /** Returns those of the queues that have no checkpoint, and must begin at their first message. */
  private Map<String, QueueStarts.Required> required(Handle handle, Stream<String> queues) {
    Set<String> known = checkpoints.recoveryPoint(handle).keySet();
    return starts.required(handle, queues.filter(queue -> !known.contains(queue)).toList());
  }

  /**
   * Returns the offset from which a queue without a checkpoint is needed. The expired messages of
   * an added queue are lost, unlike those before a consumer group's start.
   */
  private static long start(QueueStarts.@Nullable Required required, long first) {
    return required != null && required.cause() == LossCause.ADDED_QUEUE ? 0 : first;
  }

  /** Includes the queues that no worker has asked yet, if they could skip their first messages. */
  private List<OffsetReset.Position> positions(Instant time) throws IOException {
    List<OffsetReset.Position> positions =
        broker.positions(
            time,
            queue -> !jdbi.withHandle(handle -> required(handle, Stream.of(queue))).isEmpty());
    Set<String> missing = new TreeSet<>(jdbi.inTransaction(this::knownBrokers));
    missing.removeAll(broker.brokers());
    if (!missing.isEmpty()) {
      throw new IOException(
          "broker "
              + String.join(" and broker ", missing)
              + " is missing; start it, or run 'worker.jar brokers retire' if it is gone for good");
    }
    return positions;
  }

  /**
   * Returns the names of the brokers that have served the topic. A backup from an earlier
   * Lanekeeper version has no list of brokers. The names are then taken from the checkpoints' queue
   * names, {@code BROKER/QUEUE}.
   */
  private List<String> knownBrokers(Handle handle) {
    List<KnownBroker> known = new KnownBrokers().list(handle, consumerGroup, topic);
    return known.isEmpty()
        ? checkpoints.recoveryPoint(handle).keySet().stream()
            .map(queue -> queue.substring(0, queue.lastIndexOf('/')))
            .toList()
        : known.stream().map(KnownBroker::name).toList();
  }

  /** Returns the time before which events may be forgotten; empty if all are remembered. */
  private Optional<Instant> retentionStart() {
    return jdbi.inTransaction(handle -> DigestOwner.find(handle, consumerGroup))
        .flatMap(DigestOwner::forgottenBefore);
  }

  private static String retentionWarning(Instant start) {
    return "the inbox remembers only messages since "
        + start.truncatedTo(ChronoUnit.SECONDS)
        + " ("
        + CoreSettings.ID_RETENTION
        + ", or the retention of version 1.2.0 or older), so earlier ones without a sequence number"
        + " are applied twice";
  }

  /**
   * Resets the offsets as planned. If every queue is reset to its checkpoint or earlier, a recorded
   * loss of commits is marked as resolved.
   *
   * @param force whether the plan may go back further than the inbox remembers
   * @param confirmation how long live workers may still take to confirm the pause
   * @throws NotPossibleException if a live worker does not confirm a pause, or the plan goes back
   *     further, and {@code force} is false
   * @throws IOException if a broker is unavailable or refuses the call; the reset can safely be
   *     repeated
   */
  public void run(Plan plan, Operator operator, boolean force, Deadline confirmation)
      throws IOException, InterruptedException {
    awaitPause(confirmation); // A worker may have started or reconnected since the plan was made.
    reset(plan, operator, force, _ -> {});
  }

  /**
   * Resets the offsets, and runs further statements in the transaction that records the reset. The
   * caller must have checked the pause.
   */
  void reset(Plan plan, Operator operator, boolean force, Consumer<Handle> finish)
      throws IOException {
    plan.retentionWarning()
        .ifPresent(warning ->
            NotPossibleException.unless(
                force,
                warning
                    + "; use "
                    + CommandOption.TO
                    + " with a later time, or add "
                    + CommandOption.FORCE));
    broker.reset(plan.steps().stream().collect(Collectors.toMap(Step::queue, Step::target)), pulls);
    jdbi.useTransaction(handle -> {
      if (isComplete(handle, plan)) {
        resolveLoss(handle, plan);
      }
      new OperatorActions()
          .record(
              handle,
              new GroupKey(consumerGroup, topic, ""),
              Action.REWIND,
              operator,
              (int) Math.min(plan.redeliveries(), Integer.MAX_VALUE));
      finish.accept(handle);
    });
  }

  /** Returns whether a plan fetches every message that the database may lack. */
  boolean isComplete(Plan plan) {
    return jdbi.withHandle(handle -> isComplete(handle, plan));
  }

  private boolean isComplete(Handle handle, Plan plan) {
    // In a backup from before the first start, the inbox seems to begin after the lost commits.
    if (plan.beforeInbox() > 0
        && !hasCheckpointOrStart(handle)
        && new CommitLosses(consumerGroup)
            .find(handle, topic)
            .filter(loss -> loss.cause() == LossCause.RESTORE)
            .isPresent()) {
      return false;
    }
    Map<String, Long> needed = new HashMap<>(checkpoints.recoveryPoint(handle));
    Map<String, QueueStarts.Required> required = required(handle, plan.queues());
    plan.steps().stream()
        .filter(step -> required.containsKey(step.queue()))
        .forEach(step -> needed.put(step.queue(), start(required.get(step.queue()), step.first())));
    return plan.steps().stream()
        .allMatch(step -> step.target() <= needed.getOrDefault(step.queue(), Long.MAX_VALUE));
  }

  private void resolveLoss(Handle handle, Plan plan) {
    checkpoints.resolveLoss(handle);
    Set<String> required = required(handle, plan.queues()).keySet();
    starts.rewound(
        handle,
        plan.steps().stream()
            .filter(step -> required.contains(step.queue()) && step.target() > 0)
            .collect(
                Collectors.toMap(
                    Step::queue, step -> new QueueStarts.First(step.target(), Instant.EPOCH))));
  }

  /**
   * Returns whether the database has lost commits and the loss has been neither resolved by a reset
   * nor accepted by an operator.
   */
  public boolean hasOpenLoss() {
    return jdbi.inTransaction(handle -> new CommitLosses(consumerGroup).find(handle, topic))
        .isPresent();
  }
}
