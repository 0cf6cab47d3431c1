package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.admin.OffsetReset;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.restore.Checkpoints;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.KnownBroker;
import dev.lanekeeper.core.store.consumer.KnownBrokers;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.queue.AddedQueues;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.core.store.sql.Dialect;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Resets broker offsets, so that a database that has lost commits receives their messages again.
 * The inbox skips duplicates. A queue's checkpoint is the offset up to which the database has
 * recorded its messages. Not thread-safe.
 */
public final class Rewind {

  private final Jdbi jdbi;
  private final boolean pulls;
  private final OffsetReset broker;
  private final String topic;
  private final String consumerGroup;
  private final Checkpoints checkpoints;
  private final AddedQueues addedQueues;

  public Rewind(Jdbi jdbi, NameServers nameServers, String topic, String consumerGroup) {
    this.jdbi = jdbi;
    this.pulls =
        jdbi.withHandle(handle -> new WorkerRows().list(handle, consumerGroup)).stream()
            .max(Comparator.comparing(WorkerRow::heartbeatAt))
            .map(worker -> worker.identity().pulls())
            .orElse(!nameServers.namespace().isEmpty());
    // Only the classic client writes the namespace into the names.
    this.broker =
        new OffsetReset(
            pulls ? nameServers : nameServers.withNamespace(""),
            topic,
            ConsumerNames.groupOf(consumerGroup));
    this.topic = topic;
    this.consumerGroup = consumerGroup;
    this.checkpoints = new Checkpoints(consumerGroup, topic);
    this.addedQueues = new AddedQueues(consumerGroup, topic);
  }

  /**
   * The planned reset of one queue. Immutable.
   *
   * @param next the current offset
   * @param first the offset of the oldest message that the broker still has
   * @param target the offset after the reset
   * @param deleted the number of messages after the checkpoint that the broker no longer has
   */
  public record Step(String queue, long next, long first, long target, long deleted) {

    /** Returns the number of messages that will be redelivered. */
    public long redeliveries() {
      return Math.max(0, next - target);
    }

    /** Returns whether the queue goes back to the oldest message that the broker still has. */
    public boolean goesBackToFirst() {
      return redeliveries() > 0 && target == first;
    }

    /** Returns whether the reset asks for all messages that the queue has ever had. */
    boolean isToStart() {
      return target == deleted;
    }
  }

  /**
   * The planned reset of all queues. Immutable.
   *
   * @param retentionWarning present if retention may have deleted the inbox rows of messages that
   *     will be redelivered
   */
  public record Plan(List<Step> steps, Optional<String> retentionWarning) {

    public long redeliveries() {
      return steps.stream().mapToLong(Step::redeliveries).sum();
    }

    public long deleted() {
      return steps.stream().mapToLong(Step::deleted).sum();
    }
  }

  /**
   * Plans the redelivery of all messages that the broker has stored since the given time.
   *
   * @throws IOException if a broker no longer serves the topic, is unavailable or refuses a request
   */
  public Plan planToTime(Instant time) throws IOException {
    List<Step> steps =
        positions(time).stream().map(position -> step(position, position.atTime())).toList();
    return new Plan(steps, retentionStart().filter(time::isBefore).map(Rewind::retentionWarning));
  }

  /**
   * Plans a reset to the checkpoints. A queue without a checkpoint is reset to its first message.
   *
   * @throws NotPossibleException if the database has no checkpoint
   * @throws IOException if a broker no longer serves the topic, is unavailable or refuses a request
   */
  public Plan planToCheckpoints() throws IOException {
    return planTo(jdbi.inTransaction(checkpoints::recoveryPoint));
  }

  /**
   * Plans like {@link #planToCheckpoints}, but also fetches the skipped first messages of added
   * queues, as long as the inbox still knows their successors. They come out of order, so this
   * needs an operator.
   */
  public Plan planToMissingMessages() throws IOException {
    Instant retained = retentionStart().orElse(Instant.EPOCH);
    Map<String, Long> targets = new HashMap<>(jdbi.inTransaction(checkpoints::recoveryPoint));
    jdbi.useTransaction(handle ->
        targets.replaceAll((queue, checkpoint) ->
            addedQueues.isSkippedSince(handle, queue, retained) ? 0L : checkpoint));
    return planTo(targets);
  }

  private Plan planTo(Map<String, Long> known) throws IOException {
    NotPossibleException.unless(
        !known.isEmpty(),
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
            + " that is missing was sent");
    Optional<Instant> retentionStart = retentionStart();
    List<OffsetReset.Position> positions = positions(retentionStart.orElse(Instant.EPOCH));
    boolean exceedsRetention =
        positions.stream()
            .filter(position -> !known.containsKey(position.name()))
            .anyMatch(position -> position.first() < Math.min(position.atTime(), position.next()));
    return new Plan(
        positions.stream()
            .map(position -> step(position, known.getOrDefault(position.name(), position.first())))
            .toList(),
        retentionStart.filter(_ -> exceedsRetention).map(Rewind::retentionWarning));
  }

  private static Step step(OffsetReset.Position position, long offset) {
    long wanted = Math.min(offset, position.next());
    // The broker does not move a consumer group's offset when it deletes the messages after it.
    long target = Math.max(wanted, position.first());
    return new Step(position.name(), position.next(), position.first(), target, target - wanted);
  }

  private List<OffsetReset.Position> positions(Instant time) throws IOException {
    List<OffsetReset.Position> positions = broker.positions(time);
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

  /** Returns the time before which workers delete inbox rows; empty if they delete none. */
  private Optional<Instant> retentionStart() {
    return jdbi.inTransaction(handle ->
        checkpoints
            .state(handle)
            .map(Checkpoints.TopicState::inboxRetention)
            .orElse(Optional.of(Retention.DEFAULT_INBOX))
            .map(Dialect.of(handle).now(handle)::minus));
  }

  private static String retentionWarning(Instant start) {
    return "the inbox keeps only messages since "
        + start.truncatedTo(ChronoUnit.SECONDS)
        + " ("
        + CoreSettings.INBOX_RETENTION
        + "), so earlier ones without a sequence number are applied twice";
  }

  /**
   * Resets the offsets as planned. If every queue is reset to its checkpoint or earlier, a recorded
   * loss of commits is marked as resolved.
   *
   * @param force whether the plan may go back further than the inbox retention
   * @throws NotPossibleException if a worker is still processing messages, or the plan exceeds the
   *     inbox retention and {@code force} is false
   * @throws IOException if a broker is unavailable or refuses the call; the reset can safely be
   *     repeated
   */
  public void run(Plan plan, Operator operator, boolean force) throws IOException {
    run(plan, operator, force, _ -> {});
  }

  /** Resets the offsets, and runs further statements in the transaction that records the reset. */
  void run(Plan plan, Operator operator, boolean force, Consumer<Handle> finish)
      throws IOException {
    NotPossibleException.unless(
        new ConsumerOperations(jdbi).status(consumerGroup).unpausedWorkers().isEmpty(),
        "workers of consumer group "
            + consumerGroup
            + " are running; pause them first with 'worker.jar pause'");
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
      Map<String, Long> known = checkpoints.recoveryPoint(handle);
      if (plan.steps().stream()
          .allMatch(step -> step.target() <= known.getOrDefault(step.queue(), Long.MAX_VALUE))) {
        checkpoints.resolveLoss(handle);
      }
      plan.steps().stream()
          .filter(Step::isToStart)
          .forEach(step -> addedQueues.markRewound(handle, step.queue()));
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

  /**
   * Returns whether the database has lost commits and the loss has been neither resolved by a reset
   * nor accepted by an operator.
   */
  public boolean hasOpenLoss() {
    return jdbi.inTransaction(handle -> new CommitLosses(consumerGroup).find(handle, topic))
        .isPresent();
  }
}
