package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.queue.QueuePositions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;

/**
 * A task that periodically checks whether the database has lost commits, even while the consumer
 * group is paused. If this {@link Audit} finds no loss, the task advances the {@link Checkpoints}:
 * the offsets below which the database has the results of all messages. Otherwise it records the
 * loss and pauses the consumer group. After the loss is resolved, it releases the {@link
 * LossGuard}, which blocks processing until then. One thread runs the task every {@link
 * #POLL_INTERVAL}.
 */
public final class LossWatch implements Runnable {

  public static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** The name that is recorded as the author of the pause and of an automatic rewind. */
  public static final String AUTHOR = ConsumerPause.WORKERS;

  static final Duration AUDIT_INTERVAL = Duration.ofSeconds(3);

  /**
   * The interval while nothing is processed. No message depends on it, because the {@link
   * LossGuard} makes up for a skipped audit before the next message.
   */
  private static final Duration IDLE_AUDIT_INTERVAL = Duration.ofSeconds(12);

  private final Jdbi jdbi;
  private final LossGuard guard;
  private final LossSettings settings;
  private final CheckpointWriter writer;
  private final BooleanSupplier isDrained;
  private final BooleanSupplier auditsWhenIdle;
  private final Supplier<Map<String, Long>> firstOffsets;
  private final ConsumerListener listener;
  private final LongSupplier nanoTime;
  private final Queue<Report> truncations = new ConcurrentLinkedQueue<>();
  private boolean reported;
  private long lastAudit;
  private long lastIdleRound;
  private long auditedChanges;

  private record Report(Truncation truncation, Map<String, Long> recent) {}

  /**
   * Creates the task.
   *
   * @param isDrained whether the worker has paused and has no messages in memory
   * @param auditsWhenIdle asked once in each idle interval, because idle consumers take turns
   * @param firstOffsets reads the first offset that the broker still has in each queue; returns no
   *     queue if the broker cannot be asked
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public LossWatch(
      Jdbi jdbi,
      LossGuard guard,
      BooleanSupplier isDrained,
      BooleanSupplier auditsWhenIdle,
      Supplier<Map<String, Long>> firstOffsets,
      ConsumerListener listener,
      LongSupplier nanoTime) {
    this.jdbi = jdbi;
    this.guard = guard;
    this.settings = guard.settings();
    this.writer = new CheckpointWriter(settings);
    this.isDrained = isDrained;
    this.auditsWhenIdle = auditsWhenIdle;
    this.firstOffsets = firstOffsets;
    this.listener = listener;
    this.nanoTime = nanoTime;
  }

  /**
   * Installs the {@link LossGuard} in Jdbi and runs the first audit. Call this before the worker
   * receives.
   */
  public void start() {
    Optional<Checkpoints.TopicState> state = jdbi.withHandle(settings.checkpoints()::state);
    state.ifPresent(known -> guard.release(known.resolvedAt()));
    guard.installIn(jdbi);
    try {
      update(false);
    } catch (JdbiException failure) {
      // A frozen worker can keep the checkpoints locked. That must not prevent its replacement
      // from starting: the guard audits before the first transaction, without that lock.
      if (state.isEmpty()
          || new FailureClassifier().classify(failure) != FailureClassifier.Kind.ENVIRONMENT) {
        throw failure;
      }
    }
  }

  /**
   * Makes the next run pause the consumer group for a truncation. Any thread may call this.
   *
   * @param recent the first offset that each queue has stored in the {@link Truncation#period}
   */
  public void truncated(Truncation truncation, Map<String, Long> recent) {
    truncations.add(new Report(truncation, recent));
  }

  @Override
  public void run() {
    boolean isUrgent =
        !truncations.isEmpty()
            || (guard.isBlocked() ? !reported : guard.expectations().hasNewQueue());
    boolean isIdle =
        guard.expectations().changes() == auditedChanges
            && !guard.isBlocked()
            && !isDrained.getAsBoolean();
    long elapsed = nanoTime.getAsLong() - lastAudit;
    if (isUrgent || (isIdle ? isIdleAuditDue() : elapsed >= AUDIT_INTERVAL.toNanos())) {
      update(false);
    } else if (elapsed >= AUDIT_INTERVAL.toNanos()) {
      guard.requestAudit();
    }
  }

  private boolean isIdleAuditDue() {
    long now = nanoTime.getAsLong();
    if (now - lastIdleRound < IDLE_AUDIT_INTERVAL.toNanos()) {
      return false;
    }
    lastIdleRound = now;
    return auditsWhenIdle.getAsBoolean();
  }

  /** Returns whether a loss has caused the pause, so that an automatic rewind may end it. */
  public static boolean isOwn(ConsumerPause pause) {
    return pause.author().equals(AUTHOR)
        && Stream.of(LossCause.values())
            .filter(cause -> cause != LossCause.DEAD_LETTERS)
            .anyMatch(
                cause -> pause.reason().endsWith(ConsumerPause.SEE_RUNBOOK + cause.runbook()));
  }

  /** Ends a pause that a loss has caused, unless a loss remains. */
  public static void endOwnPause(Handle handle, String consumerGroup) {
    ConsumerPauses pauses = new ConsumerPauses();
    if (pauses.current(handle, consumerGroup).filter(LossWatch::isOwn).isPresent()
        && new CommitLosses(consumerGroup).list(handle).isEmpty()) {
      pauses.end(handle, consumerGroup);
    }
  }

  /** Writes the last checkpoints of a worker that stops. */
  public void finish() {
    update(true);
  }

  private void update(boolean last) {
    lastAudit = nanoTime.getAsLong();
    lastIdleRound = lastAudit;
    long changes = guard.expectations().changes();
    Audit first = jdbi.inTransaction(handle -> auditAndRecord(handle, last, Optional.empty()));
    // The broker is asked between two transactions, because it may not answer.
    Optional<Map<String, Long>> offsets = first.gap().map(_ -> firstOffsets.get());
    Audit audit =
        offsets.isEmpty()
            ? first
            : jdbi.inTransaction(handle -> auditAndRecord(handle, last, offsets));
    auditedChanges = changes;
    Optional<CommitLoss> loss =
        audit.gap().map(_ -> audit.diagnose(offsets.orElse(Map.of()))).or(guard::loss);
    if (loss.isPresent() != reported) {
      reported = loss.isPresent();
      loss.ifPresentOrElse(listener::commitsLost, listener::lossResolved);
    }
    if (guard.isBlocked() && loss.isEmpty() && isDrained.getAsBoolean()) {
      writer.clear();
      guard.release(audit.resolvedAt());
    }
  }

  /**
   * Runs an audit, and records its result.
   *
   * @param offsets the broker's first offsets. A gap is recorded only if the broker was asked for
   *     them
   */
  private Audit auditAndRecord(Handle handle, boolean last, Optional<Map<String, Long>> offsets) {
    Checkpoints checkpoints = settings.checkpoints();
    while (!checkpoints.lock(handle)) {
      checkpoints.create(handle, settings.inboxRetention());
    }
    for (Report report : truncations) {
      report.truncation().record(handle, settings, report.recent(), nanoTime.getAsLong());
      handle.afterCommit(() -> truncations.remove(report));
    }
    Audit audit = guard.audit(handle);
    if (audit.gap().isPresent()) {
      offsets.ifPresent(known -> recordAndPause(handle, settings, audit.diagnose(known)));
    } else if (guard.isBlocked()) {
      guard.loss().ifPresent(loss -> recordAndPause(handle, settings, loss));
    } else if (!audit.recreatedBrokers().isEmpty()) {
      audit.recreatedBrokers().forEach(broker -> restart(handle, audit, broker));
    } else {
      Map<String, Checkpoints.Checkpoint> written = writer.write(handle, audit, last);
      handle.afterCommit(() -> guard.expectations().checkpointed(audit, written));
    }
    return audit;
  }

  /** Forgets the offsets of a deleted topic. Each worker discards its own in its next audit. */
  private void restart(Handle handle, Audit audit, String broker) {
    settings
        .checkpoints()
        .restart(
            handle,
            // A queue without a checkpoint can have recorded offsets too.
            Stream.concat(
                    audit.checkpoints().keySet().stream(),
                    audit.settledOffsetRows().stream().map(QueueOffset::queue))
                .distinct()
                .filter(queue -> Audit.broker(queue).equals(broker))
                .toList());
    new QueuePositions(settings.consumerGroup(), settings.topic()).restart(handle, broker);
    handle.afterCommit(() -> listener.topicRecreated(broker));
  }

  /**
   * Records the loss, and pauses the consumer group unless it is already paused. An operator's
   * pause is not replaced, because an automatic rewind would then end it.
   */
  static void recordAndPause(Handle handle, LossSettings settings, CommitLoss loss) {
    new CommitLosses(settings.consumerGroup()).add(handle, loss);
    ConsumerPauses pauses = new ConsumerPauses();
    if (pauses.current(handle, settings.consumerGroup()).isEmpty()) {
      pauses.begin(
          handle,
          settings.consumerGroup(),
          AUTHOR,
          loss.cause().clause() + ConsumerPause.SEE_RUNBOOK + loss.cause().runbook(),
          Optional.empty());
    }
  }
}
