package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.process.ProcessListener;
import dev.lanekeeper.engine.internal.process.effect.EffectOutcome;
import dev.lanekeeper.engine.internal.process.failure.FailureClassifier;
import dev.lanekeeper.engine.internal.receive.Acknowledgement;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.receive.ReceiveListener;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.Reason;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The worker's counters, gauges and timers. No label contains a message group, an id or an error
 * text, so the number of series does not depend on the messages. Thread-safe.
 */
public final class WorkerMetrics implements ProcessListener, ReceiveListener {
  private static final Set<Reason> PARKING_REASONS =
      EnumSet.of(
          Reason.ATTEMPTS,
          Reason.REJECTED,
          Reason.CONFLICT,
          Reason.MISROUTED,
          Reason.REORDERED,
          Reason.GAP,
          Reason.PARTLY_APPLIED,
          Reason.UNKNOWN_EFFECT);

  private final Clock clock;
  private final Activity activity;
  private final Counters<Fate> messages;
  private final Counters<FailureClassifier.Kind> failedAttempts;
  private final Counters<Reason> parkings;
  private final Counters<EffectOutcome> effects;
  private final Counters<Acknowledgement> acknowledgements;
  private final Counter early;
  private final Counter resent;
  private final Counter reordered;
  private final Counter groupFull;
  private final Counter duplicateCallbackFailed;
  private final Counter attempts;
  private final Counter received;
  private final Counter receiveFailures;
  private final Counter leasesLost;
  private final Counter extended;
  private final Counter refusedExtensions;
  private final Counter handedBack;
  private final Counter shared;
  private final Counter sharedRollbacks;
  private final Timer handlerTime;
  private final Timer endToEndTime;
  private final AtomicLong lagMillis = new AtomicLong();

  /**
   * Registers the metrics.
   *
   * @param clock the wall clock, which is compared with the sender's timestamp to get a message's
   *     age
   * @param nanoTime a monotonic clock
   */
  public WorkerMetrics(MeterRegistry registry, Clock clock, LongSupplier nanoTime) {
    this.clock = clock;
    this.activity = new Activity(nanoTime);
    this.messages =
        new Counters<>(registry, Metric.MESSAGES, EnumSet.allOf(Fate.class), Fate::label);
    this.failedAttempts =
        new Counters<>(
            registry,
            Metric.ATTEMPTS_FAILED,
            EnumSet.allOf(FailureClassifier.Kind.class),
            WorkerMetrics::lower);
    this.parkings = new Counters<>(registry, Metric.PARKINGS, PARKING_REASONS, Reason::label);
    this.effects =
        new Counters<>(
            registry, Metric.EFFECTS, EnumSet.allOf(EffectOutcome.class), EffectOutcome::label);
    this.acknowledgements =
        new Counters<>(
            registry,
            Metric.ACKNOWLEDGEMENTS,
            EnumSet.allOf(Acknowledgement.class),
            WorkerMetrics::lower);
    this.resent = Metric.RESENT.counter(registry);
    this.reordered = Metric.REORDERED.counter(registry);
    this.early = Metric.EARLY_ARRIVALS.counter(registry);
    this.groupFull = Metric.GROUP_FULL.counter(registry);
    this.duplicateCallbackFailed = Metric.DUPLICATE_CALLBACK_FAILURES.counter(registry);
    this.attempts = Metric.ATTEMPTS.counter(registry);
    this.received = Metric.RECEIVED.counter(registry);
    this.receiveFailures = Metric.RECEIVE_FAILURES.counter(registry);
    this.leasesLost = Metric.LEASES_LOST.counter(registry);
    // This counter stays at zero. It is registered only because existing dashboards use it.
    Metric.CLIENT_REBUILT.counter(registry);
    this.extended = Metric.LEASE_EXTENSIONS.counter(registry, "accepted");
    this.refusedExtensions = Metric.LEASE_EXTENSIONS.counter(registry, "refused");
    this.handedBack = Metric.HANDED_BACK.counter(registry);
    this.shared = Metric.SHARED_TRANSACTIONS.counter(registry, "committed");
    this.sharedRollbacks = Metric.SHARED_TRANSACTIONS.counter(registry, "undone");
    this.handlerTime = Metric.HANDLER.timer(registry);
    this.endToEndTime = Metric.END_TO_END.timer(registry);
    Metric.LAG.gauge(registry, () -> lagMillis.doubleValue() / 1000);
    Metric.RECEIVE_IDLE.gauge(registry, () -> activity.sinceReceive() / 1e9);
  }

  private static String lower(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Registers the gauges for the numbers of lanes and busy lanes. */
  public void registerLaneGauges(MeterRegistry registry, IntSupplier lanes, IntSupplier busy) {
    Metric.LANES.gauge(registry, lanes::getAsInt);
    Metric.LANES_BUSY.gauge(registry, busy::getAsInt);
  }

  /** Registers a gauge that shows whether an outage is in progress. */
  public void registerOutageGauge(
      MeterRegistry registry, CircuitBreaker.Side side, BooleanSupplier isOutage) {
    Metric.OUTAGE.gauge(registry, () -> isOutage.getAsBoolean() ? 1 : 0, lower(side));
  }

  /** Registers a gauge that shows whether an operator has paused the consumer group. */
  public void registerPauseGauge(MeterRegistry registry, BooleanSupplier isPaused) {
    Metric.PAUSED.gauge(registry, () -> isPaused.getAsBoolean() ? 1 : 0);
  }

  /** Returns the totals since the worker started. */
  public Summary summary() {
    return new Summary(messages.counts(), (long) attempts.count(), activity.busy());
  }

  /** Resets the time since the last delivery and the time since the last receive call to zero. */
  public void receivingStarted() {
    activity.receivingStarted();
  }

  /** Returns the nanoseconds since a message was last delivered or had its outcome committed. */
  public long sinceDelivery() {
    return activity.sinceDelivery();
  }

  @Override
  public void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {
    activity.settled();
    messages.count(outcome.fate());
    if (outcome instanceof Outcome.Held held && held.reason() == Reason.EARLY) {
      early.increment();
    }
    Duration age = Duration.between(raw.bornAt(), Instant.now(clock));
    lagMillis.set(Math.max(0, age.toMillis()));
    endToEndTime.record(age.isNegative() ? Duration.ZERO : age);
  }

  @Override
  public void groupChanged(GroupKey key, GroupState from, GroupState to, Optional<String> reason) {
    if (to == GroupState.PARKED) {
      parkings.count(Reason.ofLabel(reason.orElse(Reason.BEHIND.label())));
    }
  }

  @Override
  public void groupFull(GroupKey key) {
    groupFull.increment();
  }

  @Override
  public void failed(FailureClassifier.Kind kind, Throwable cause) {
    failedAttempts.count(kind);
  }

  @Override
  public void reordered(Message message, String explanation) {
    reordered.increment();
  }

  @Override
  public void resent(Message message) {
    resent.increment();
  }

  @Override
  public void duplicateCallbackFailed(Message message, Throwable cause) {
    duplicateCallbackFailed.increment();
  }

  @Override
  public void effect(Message message, EffectOutcome outcome) {
    effects.count(outcome);
  }

  @Override
  public void shared(boolean committed) {
    (committed ? shared : sharedRollbacks).increment();
  }

  @Override
  public void handlerStarted() {
    attempts.increment();
  }

  @Override
  public void handlerEnded(Duration duration) {
    handlerTime.record(duration);
  }

  @Override
  public void received(int count) {
    activity.received(count);
    received.increment(count);
  }

  @Override
  public void acknowledged(Acknowledgement answer) {
    acknowledgements.count(answer);
  }

  @Override
  public void leaseLost() {
    leasesLost.increment();
  }

  @Override
  public void extended(boolean accepted) {
    (accepted ? extended : refusedExtensions).increment();
  }

  @Override
  public void handedBack() {
    handedBack.increment();
  }

  @Override
  public void receiveFailed(Throwable failure) {
    receiveFailures.increment();
  }
}
